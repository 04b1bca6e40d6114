// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/handed_to.h"

#include <QRegularExpression>
#include <QSettings>
#include <algorithm>

#include "client/api/operator_client.h"
#include "events/order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/notifications/notification_groups.h"
#include "shell/notifications/taken_over.h"
#include "view/filter/order_filter.h"

namespace indoubt::console::shell {

using feed::qs;

namespace {

constexpr int releasesEverySeconds = 3;
constexpr int releasesAgainSeconds = 60;                                            // the retry interval after a log could not be queried
constexpr std::int64_t releasesBack = std::int64_t{7} * 24 * 3600 * 1'000'000'000;  // at the first start
constexpr std::size_t releasesMost = 5000;
// a node with a release in its log may become reachable this much later
constexpr std::int64_t releasesLate = std::int64_t{60} * 1'000'000'000;

// A Chinese name is not delimited by spaces.
bool standsIn(const QString& remark, const QString& name, QRegularExpression::PatternOptions options) {
    const QRegularExpression word(QStringLiteral("(?<![^\\W\\p{Han}])%1(?![^\\W\\p{Han}])").arg(QRegularExpression::escape(name)),
                                  options | QRegularExpression::UseUnicodePropertiesOption);
    return word.match(remark).hasMatch();
}

}  // namespace

// A first name must be capitalised or preceded by @, so that "will" does not match. A single letter never matches.
bool namesPerson(const QString& remark, const QString& person) {
    const QString first = person.section(u' ', 0, 0);
    const auto anyCase = QRegularExpression::CaseInsensitiveOption;
    if (first != person && standsIn(remark, person, anyCase)) return true;
    return first.size() > 1 && (standsIn(remark, u'@' + first, anyCase) ||
                                standsIn(remark, first.left(1).toUpper() + first.mid(1), QRegularExpression::NoPatternOption));
}

HandedTo::HandedTo(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        m_secondsToAll = std::max(0, m_secondsToAll - 1);
        if (--m_secondsToNewest <= 0) m_poller.request();
    });
}

void HandedTo::ask() {
    const auto& feed = *m_context.feed;
    if (!feed.connected() || feed.reading() || !feed.newest().shape() || !m_context.executor->hasClient()) return;
    const std::string me = m_context.session->actor();
    if (const QString key = personKey(QStringLiteral("handed"), feed.newest().shape()->tag(), me); key != m_key) {
        m_key = key;
        m_notified = std::max<std::int64_t>(QSettings().value(key).toLongLong(), feed.liveHlc() - releasesBack);
        m_from = m_newFrom = m_notified + 1;
        m_secondsToAll = 0;
        m_seen.clear();
    }
    client::OrderQuestion question;
    question.filter = events::word(events::OrderKind::release_claim);
    const bool all = m_secondsToAll == 0;
    question.from_hlc = all ? m_from : m_newFrom;
    question.limit = releasesMost;
    m_secondsToNewest = releasesEverySeconds;
    m_context.executor->run(
        this, {}, [question](client::OperatorClient& client) { return client.orders(question); },
        m_poller.call([this, all, key = m_key, asked = feed.liveHlc()](const base::Result<client::OrderList>& answer) {
            if (!answer.ok() || key != m_key) return;
            m_newFrom = std::max(m_newFrom, asked - releasesLate);
            if (answer->complete_until.exact()) {
                if (all) m_from = m_newFrom;
                m_secondsToAll = 0;
            } else if (all) {
                m_secondsToAll = releasesAgainSeconds;
            }
            take(*answer);
        }));
}

void HandedTo::take(const client::OrderList& answer) {
    const std::string me = m_context.session->actor();
    const Text* remark = nullptr;  // thousands of payments released together share one remark
    bool names = false;
    NotificationGroups news;
    std::int64_t newest = 0;
    for (const view::GivenOrder& order : answer.orders) {
        if (order.facts.kind != events::NoteKind::release || order.actor == me || order.xid.empty()) continue;
        if (!remark || *remark != order.reason) names = namesPerson(qs(order.reason.english()), qs(me));
        remark = &order.reason;
        if (!names) continue;
        if (order.hlc <= m_notified || !m_seen.emplace(order.node, order.lsn).second) continue;
        newest = std::max(newest, order.hlc);
        const auto payment = m_context.feed->newest().find(order.xid);
        if (payment && !payment->claimed_by.empty()) continue;  // it has been claimed since
        news.add(order.actor, feed::localized(order.reason), order.xid, qs(order.payment.empty() ? order.xid.short_text() : order.payment),
                 order.hlc);
    }
    if (newest == 0) return;
    QSettings().setValue(m_key, qlonglong(std::max<std::int64_t>(newest, QSettings().value(m_key).toLongLong())));
    const auto sentence = [](const QString& who, const QString& what, const QString& why) {
        return tr("%1 released %2 and mentioned you: %3").arg(who, what, why);
    };
    for (const Notifications::Line& line : news.lines(sentence)) emit notified(line);
}

}  // namespace indoubt::console::shell
