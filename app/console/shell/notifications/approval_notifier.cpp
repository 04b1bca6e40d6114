// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/approval_notifier.h"

#include <QSettings>
#include <algorithm>
#include <optional>

#include "client/api/payment_calls.h"
#include "events/note_facts.h"
#include "feed/actions/may_order.h"
#include "feed/actions/support_requests.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/request_box.h"
#include "shell/notifications/notifications.h"
#include "shell/notifications/open_look.h"
#include "shell/notifications/taken_over.h"
#include "ui/widgets/alert_bar.h"
#include "view/fold/outcomes/force_request.h"

namespace indoubt::console::shell {

using feed::qs;

namespace {

constexpr std::size_t asked_most = 1000;
constexpr std::int64_t requestsBack = std::int64_t{7} * 24 * 3600 * 1'000'000'000;  // at the first start
constexpr int requestsAgainLooks = 60;                                              // retry interval if a log could not be queried

QString newestKey(const QString& asked) { return QStringLiteral("newest-") + asked; }
QString metKey(const QString& asked) { return QStringLiteral("met-") + asked; }

template <class Requests>
void keepRequests(const QString& key, const Requests& requests) {
    QStringList kept;
    for (const auto& [xid, hlc] : requests) kept << qs(xid.text()) + u'\t' + QString::number(hlc);
    QSettings().setValue(key, kept);
}

template <class Requests>
Requests keptRequests(const QString& key) {
    Requests requests;
    const QStringList kept = QSettings().value(key).toStringList();
    for (const QString& one : kept)
        if (const auto xid = base::Xid::parse(one.section(u'\t', 0, 0).toStdString()); xid.ok())
            requests.emplace(*xid, one.section(u'\t', 1).toLongLong());
    return requests;
}

// The payment holds only its last request, and a new one may have been made since.
std::optional<view::ForceRequest> answeredRequest(const feed::Feed& feed, const view::Transaction& payment, std::int64_t asked) {
    using End = view::ForceRequest::End;
    if (payment.request && payment.request->asked_hlc == asked)
        return payment.request->end == End::none ? std::nullopt : std::optional(*payment.request);
    for (const auto& request : view::requests_in(feed.eventsOf(payment.xid)))
        if (request.asked_hlc == asked && request.end != End::none) return request;
    return std::nullopt;
}

}  // namespace

ApprovalNotifier::ApprovalNotifier(const feed::Context& context, Notifications* news)
    : QObject(news), m_context(context), m_notifications(news) {
    connect(OpenLook::of(context.feed), &OpenLook::looked, this, [this](const Payments&, const Payments& toApprove) {
        showAwaited(toApprove);
        followMine(toApprove);
    });
    connect(context.selection, &feed::Selection::storyOutdated, this, [this] { m_poller.replace(); });
}

void ApprovalNotifier::showAwaited(const Payments& toApprove) {
    const view::View& now = m_context.feed->newest();
    // Opening a payment marks its request as read. If the payment was already open when the request arrived, the user may not have seen it.
    const auto* box = m_notifications->notice()->window()->findChild<desk::RequestBox*>();
    const base::Xid open = box && box->parentWidget()->isVisible() ? m_context.selection->xid() : base::Xid();
    const bool opened = std::exchange(m_open, open) != open && m_notifications->notice()->window()->isActiveWindow();
    std::vector<Notifications::Line> lines;
    if (m_context.session->whyNot(&view::Person::approve).isEmpty())
        for (const auto& payment : toApprove) {
            if (desk::askedMyself(*m_context.session, *payment->request)) continue;
            const view::ForceRequest& request = *payment->request;
            if (opened && open == payment->xid) m_notifications->setRead(payment->xid, request.asked_hlc);
            lines.push_back({request.asked_hlc,
                             {payment->xid},
                             tr("%1 requests your approval to %2 for %3. Reason: %4")
                                 .arg(qs(request.asked_by), desk::wantedText(now, request), feed::referenceText(*payment),
                                      qs(request.reason).simplified())});
        }
    m_poller.poll();
    for (const view::OpenRequest& request : m_supportRequests)
        if (feed::whyNoAnswerTo(m_context, request.note, true).isEmpty())
            lines.push_back({request.note.hlc,
                             {request.payment->xid},
                             tr("%1: %2").arg(feed::referenceText(*request.payment), feed::requestText(request.note).simplified())});
    m_notifications->setAwaited(std::move(lines));
}

void ApprovalNotifier::askForSupportRequests() {
    if (!feed::whyNoOrder(m_context, &view::Person::approve).isEmpty()) return;
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client::open_requests(client); },
        m_poller.call([this](const base::Result<view::OpenRequests>& open) {
            if (open) m_supportRequests = open->requests;
        }));
}

// Restores the requests that were pending at the end of this user's last session.
void ApprovalNotifier::recallMine() {
    const feed::Feed& feed = *m_context.feed;
    if (const QString key = personKey(QStringLiteral("asked"), feed.newest().shape()->tag(), m_context.session->actor()); key != m_key) {
        m_key = key;
        m_asked = keptRequests<Asked>(m_key);
        m_met = keptRequests<Met>(metKey(m_key));
        m_met.insert(m_asked.begin(), m_asked.end());
        m_from = std::max<std::int64_t>(QSettings().value(newestKey(m_key)).toLongLong(), feed.liveHlc() - requestsBack) + 1;
        m_heardAll = false;
        m_looksToAsk = 1;
    }
    if (m_looksToAsk > 0 && --m_looksToAsk == 0) askForOlder();
}

void ApprovalNotifier::askForOlder() {
    client::OrderQuestion question;
    question.filter = "ask to force";
    question.from_hlc = m_from;
    question.limit = asked_most;
    m_context.executor->run(
        this, {}, [question](client::OperatorClient& client) { return client.orders(question); },
        [this, key = m_key](const base::Result<client::OrderList>& answer) {
            if (key != m_key) return;
            m_heardAll = answer.ok() && answer->complete_until.exact();
            if (!m_heardAll) m_looksToAsk = requestsAgainLooks;
            if (answer.ok()) takeOlder(*answer);
        });
}

// Treats older requests as pending. The next check finds out which still are, and reports the answers to the others.
void ApprovalNotifier::takeOlder(const client::OrderList& answer) {
    const std::size_t before = m_met.size();
    for (const view::GivenOrder& order : answer.orders) {
        const bool mine = qs(order.actor).compare(m_context.session->person(), Qt::CaseInsensitive) == 0;
        if (!mine || order.xid.empty() || order.facts.kind != events::NoteKind::request || !m_met.emplace(order.xid, order.hlc).second)
            continue;
        // the payment already has another request
        if (!m_asked.try_emplace(order.xid, order.hlc).second) tellAnswerOf(order.xid, order.hlc);
    }
    if (m_met.size() != before) keepMine();
}

void ApprovalNotifier::keepMine() const {
    keepRequests(m_key, m_asked);
    // An older request may still appear until every log has answered, so until then each request is stored individually.
    std::int64_t newest = QSettings().value(newestKey(m_key)).toLongLong();
    for (const auto& [xid, hlc] : m_met) newest = std::max(newest, hlc);
    if (m_heardAll) QSettings().setValue(newestKey(m_key), qlonglong(newest));
    keepRequests(metKey(m_key), m_heardAll ? Met{} : m_met);
}

void ApprovalNotifier::followMine(const Payments& toApprove) {
    recallMine();
    Asked asked;
    for (const auto& payment : toApprove)
        if (asked.size() < asked_most && desk::askedMyself(*m_context.session, *payment->request))
            asked[payment->xid] = payment->request->asked_hlc;
    for (const auto& one : asked) m_met.insert(one);
    if (asked == m_asked) return;
    const Asked before = std::exchange(m_asked, asked);
    keepMine();
    for (const auto& [xid, hlc] : before)
        if (const auto same = m_asked.find(xid); same == m_asked.end() || same->second != hlc) tellAnswerOf(xid, hlc);
}

// The payment may have finished and been evicted from the view, but the cluster still has it.
void ApprovalNotifier::tellAnswerOf(const base::Xid& xid, std::int64_t asked) {
    if (const auto payment = m_context.feed->newest().find(xid)) return tellAnswer(*payment, asked);
    m_context.executor->run(
        this, {}, [xid](client::OperatorClient& client) { return client.show(xid); },
        [this, asked](const base::Result<view::TransactionPtr>& payment) {
            if (payment.ok() && *payment) tellAnswer(**payment, asked);
        });
}

void ApprovalNotifier::tellAnswer(const view::Transaction& payment, std::int64_t asked) {
    const QString reference = feed::referenceText(payment);
    const auto answer = answeredRequest(*m_context.feed, payment, asked);
    if (answer && answer->ended_by == m_context.session->actor()) return;  // withdrawn
    if (answer) {
        const QString by = qs(answer->ended_by), why = feed::localized(answer->ended_reason);
        const QString text = answer->end == view::ForceRequest::End::approved
                                 ? (why.isEmpty() ? tr("%1 approved your request for %2.").arg(by, reference)
                                                  : tr("%1 approved your request for %2: %3").arg(by, reference, why))
                                 : tr("%1 declined your request for %2: %3").arg(by, reference, why);
        return m_context.navigator->tell(text, payment.xid, answer->ended_hlc);
    }
    const auto& request = payment.request;
    if (!request || request->asked_hlc != asked || request->changed.empty()) return;
    m_context.navigator->tell(tr("Your request to %1 for %2 has expired because the evidence changed: %3")
                                  .arg(desk::wantedText(m_context.feed->newest(), *request), reference, feed::localized(request->changed)),
                              payment.xid, request->changed_hlc);
}

}  // namespace indoubt::console::shell
