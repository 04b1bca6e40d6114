// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/taken_over.h"

#include <QSettings>
#include <vector>

#include "client/api/operator_client.h"
#include "events/note_facts.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/notifications/notification_groups.h"
#include "shell/notifications/open_look.h"
#include "view/filter/filter.h"
#include "view/filter/order_filter.h"

namespace indoubt::console::shell {

using feed::qs;

namespace {

constexpr std::size_t remembered_most = 1000;

struct LastClaim {
    QString why;
    std::int64_t hlc = 0;  // 0: not known
};

// The payment holds only its last action, which may be a note made after the claim.
LastClaim lastClaim(const feed::Feed& feed, const view::Transaction& payment) {
    constexpr auto claim = events::NoteKind::claim;
    LastClaim last;
    for (const auto& event : feed.eventsOf(payment.xid)) {
        const auto order = view::given_order(event);
        if (order && order->facts.kind == claim && order->actor == payment.claimed_by && event.hlc >= last.hlc)
            last = {feed::localized(order->facts.comment), event.hlc};
    }
    if (last.hlc == 0 && payment.order && payment.order->facts.kind == claim) last.why = feed::localized(payment.order->facts.comment);
    return last;
}

struct Claims {
    std::set<base::Xid> mine;
    std::vector<view::TransactionPtr> taken;
};

// Adds the finished payments to those of the view (`mine`), and looks up who now has each payment that the user had `before`.
base::Result<Claims> readClaims(client::OperatorClient& client, const std::string& me, std::set<base::Xid> mine,
                                const std::set<base::Xid>& before) {
    client::PageRequest request;
    request.filter = view::filter_naming("claimed:me is:to-tell", me);
    request.limit = remembered_most;
    request.wanted = client::PageRequest::Wanted::rows;
    const auto finished = client.page(request);
    if (!finished) return finished.error();
    Claims claims{std::move(mine), {}};
    for (const auto& payment : finished->transactions) claims.mine.insert(payment->xid);
    for (const auto& xid : before) {
        if (claims.mine.contains(xid)) continue;
        const auto shown = client.show(xid);
        if (!shown && shown.error().code == base::ErrorCode::not_found) continue;
        if (!shown) return shown.error();
        const view::Transaction& payment = **shown;
        if (payment.claimed_by != me && !payment.claimed_by.empty()) claims.taken.push_back(*shown);
        // The page may be incomplete, during a rebuild for example.
        if (payment.claimed_by == me && payment.to_tell() && !finished->complete_until.exact()) claims.mine.insert(xid);
    }
    return claims;
}

}  // namespace

QString personKey(const QString& what, std::uint32_t cluster, const std::string& person) {
    return QStringLiteral("%1/%2/%3")
        .arg(what)
        .arg(cluster, 8, 16, QLatin1Char('0'))
        .arg(QLatin1String(QByteArray::fromStdString(person).toHex()));
}

TakenOver::TakenOver(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(OpenLook::of(context.feed), &OpenLook::looked, this, &TakenOver::look);
}

void TakenOver::look(const std::vector<view::TransactionPtr>& claimed) {
    const view::View& now = m_context.feed->newest();
    const std::string me = m_context.session->actor();
    if (const QString key = personKey(QStringLiteral("claimed"), now.shape()->tag(), me); key != m_key) {
        m_key = key;
        m_mine.clear();
        const QStringList kept = QSettings().value(m_key).toStringList();
        for (const QString& one : kept)
            if (const auto xid = base::Xid::parse(one.toStdString()); xid.ok()) m_mine.insert(*xid);
    }
    std::set<base::Xid> mine;
    const auto take = [&](const view::TransactionPtr& payment) {
        if (payment && payment->claimed_by == me && mine.size() < remembered_most) mine.insert(payment->xid);
    };
    for (const auto& payment : claimed) take(payment);
    for (const auto& cause : m_context.feed->newestCauses())  // payments that the protocol has finished but that still need an operator
        if (cause.kind == view::Cause::Kind::damage || cause.kind == view::Cause::Kind::heuristic)
            for (const auto& xid : cause.payments) take(now.find(xid));
    m_inView = std::move(mine);
    m_poller.poll();
}

void TakenOver::ask() {
    m_context.executor->run(
        this, {},
        [me = m_context.session->actor(), mine = m_inView, before = m_mine](client::OperatorClient& client) {
            return readClaims(client, me, mine, before);
        },
        m_poller.call([this, key = m_key](const base::Result<Claims>& claims) {
            if (!claims || key != m_key || claims->mine == m_mine) return;
            remember(claims->mine);
            tell(claims->taken);
        }));
}

void TakenOver::remember(std::set<base::Xid> mine) {
    m_mine = std::move(mine);
    QStringList kept;
    for (const auto& xid : m_mine) kept << qs(xid.text());
    QSettings().setValue(m_key, kept);
}

void TakenOver::tell(const std::vector<view::TransactionPtr>& taken) {
    NotificationGroups news;
    for (const auto& payment : taken) {
        const LastClaim claim = lastClaim(*m_context.feed, *payment);
        news.add(payment->claimed_by, claim.why, payment->xid, feed::referenceText(*payment), claim.hlc);
    }
    const auto sentence = [](const QString& who, const QString& what, const QString& why) {
        return why.isEmpty() ? tr("%1 took over %2 from you, without a note.").arg(who, what)
                             : tr("%1 took over %2 from you: %3").arg(who, what, why);
    };
    for (const Notifications::Line& line : news.lines(sentence)) emit notified(line);
}

}  // namespace indoubt::console::shell
