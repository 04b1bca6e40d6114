// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/problem_banner.h"

#include <algorithm>

#include "alerts/rules/built_in.h"
#include "feed/filter/cause_filter.h"
#include "feed/queries/request_reader.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "places/watch/causes_pane.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/outcomes/booked_result.h"

namespace indoubt::console::watch {

namespace {

using Kind = view::Cause::Kind;

bool onlyAwaitsClosing(const view::View& view, const view::Cause& cause) {
    const auto agrees = [&view](const base::Xid& xid) {
        const auto payment = view.find(xid);
        return payment && !payment->open() && payment->decision_durable && view::booked_result(*payment) == view::BookedResult::as_decided;
    };
    return cause.over() || (cause.kind == Kind::heuristic && std::ranges::all_of(cause.payments, agrees));
}

}  // namespace

ProblemBanner::ProblemBanner(const feed::Context& context, const feed::RequestReader& reader, QWidget* parent)
    : Banner(context, reader, parent), m_acknowledgements(context, this) {
    for (const auto signal : {&feed::Feed::secondPassed, &feed::Feed::counted, &feed::Feed::timeChanged})
        connect(context.feed, signal, this, &ProblemBanner::showAlert);
    connect(&reader, &feed::RequestReader::changed, this, &ProblemBanner::showAlert);
    connect(&m_acknowledgements, &Acknowledgements::changed, this, &ProblemBanner::showAlert);
    connect(this, &AlertBar::acknowledged, this, [this, context] {
        for (const view::Cause& cause : context.feed->newestCauses())
            if (feed::keyOf(cause) == m_alerted) m_acknowledgements.add(cause);
        context.feed->countAnew();
    });
    connect(this, &AlertBar::opened, this, [this, context] {
        if (openPageOfAlert(context, context.feed->newestCauses(), m_alerted)) return;
        if (context.feed->isPast() && feed::paymentsOf(context, m_alerted).empty()) context.feed->setLive();
        emit paymentsWanted(feed::filterOf(context, m_alerted));
    });
}

void ProblemBanner::showAlert() {
    refresh(showProblem());
    emit causeNamed(m_alerted);
}

QString ProblemBanner::ofNow(const QString& words) const { return context().feed->isPast() ? tr("Now: %1").arg(words) : words; }

bool ProblemBanner::showProblem() {
    const feed::Feed& feed = *context().feed;
    const view::View& view = feed.newest();
    std::vector<view::Cause> open;
    int acknowledged = 0;
    for (const view::Cause& cause : feed.newestCauses()) {
        if (!m_acknowledgements.has(cause))
            open.push_back(cause);
        else if (!cause.over())
            ++acknowledged;
    }
    if (open.empty()) {
        showCalm(acknowledged);
        return false;
    }
    const view::Cause& cause = open.front();
    const auto words = feed::headOf(view, cause, feed.liveHlc(), *context().session);
    if (words.key != m_alerted) leaveButtons();
    m_alerted = words.key;
    setNamesCause(!view::reports_failed_requests(cause));
    const auto showQuietly = [this](const QString& calm, theme::Glyph glyph) {
        setCalm(ofNow(feed::withSentenceSpacing(calm.trimmed())), glyph);
        return false;
    };
    if (cause.over()) return showQuietly(QStringList{words.sentence, words.best, words.remark}.join(u' '), words.glyph);
    if (std::ranges::all_of(open, [&view](const view::Cause& one) { return onlyAwaitsClosing(view, one); }))
        return showQuietly(tr("Every forced outcome agrees with its decision. The cases only need to be closed."), theme::Glyph::Check);

    // Amounts and due times would not fit. The cause's card shows them.
    const auto count = cause.payments.size();
    QString detail = feed::counted(count, tr("1 payment waiting"), tr("%1 payments waiting"));
    if (cause.kind == Kind::damage || cause.kind == Kind::heuristic) detail = feed::counted(count, tr("1 payment"), tr("%1 payments"));
    if (count == 0) detail = cause.said.empty() ? feed::capitalized(words.size) : words.best;
    detail = feed::ended(cause.kind == Kind::rule ? words.best : detail);
    // The bar cuts off what has no room, so the continuing harm comes first.
    if (count > 0 && view::turns_payments_away(view, cause)) detail = tr("New payments are rejected.") + u' ' + detail;
    for (const view::NodeFacts& node : feed.hostedNodes())
        if (cause.kind == Kind::node_down && node.node == cause.node && !node.problem.empty())
            detail += u' ' + tr("Reason: %1.").arg(feed::localized(node.problem));
    // The Problems pane names the others.
    std::uint64_t causes = 0, alerts = 0;
    for (auto other = open.begin() + 1; other != open.end(); ++other)
        if (!other->over()) ++(other->kind == Kind::rule ? alerts : causes);
    QStringList others;
    if (causes > 0) others << feed::counted(causes, tr("1 other cause"), tr("%1 other causes"));
    if (alerts > 0) others << feed::counted(alerts, tr("1 alert"), tr("%1 alerts"));
    if (!others.isEmpty()) detail += u' ' + tr("Also: %1.").arg(feed::listed(others));
    const QString time = feed::timeText(feed.liveHlc(), context().session->zone(), feed::Precision::Seconds);
    setText(feed.outOfTouch() ? tr("As of %1: %2").arg(time, words.sentence) : ofNow(words.sentence),
            feed::withSentenceSpacing(detail.simplified()), {}, words.glyph == theme::Glyph::Crash ? theme::Glyph::Blocked : words.glyph);
    const rules::BuiltInRule* rule = rules::built_in_name(rules::alert_name(cause)).rule;
    return cause.kind != Kind::heuristic && (count > 0 || rule == nullptr || rule->effect != rules::Effect::none);
}

// The bar keeps its room, so that nothing moves when an alert ends. It has a tick only if all is known to be well.
void ProblemBanner::showCalm(int acknowledged) {
    const feed::Feed& feed = *context().feed;
    m_alerted.clear();
    if (feed.reading()) return setCalm(feed.notKnown(), theme::Glyph::Undetermined);
    if (feed.newest().last_hlc() == 0 || feed.outOfTouch()) return setCalm({});
    QString words = acknowledged == 0   ? tr("No alerts.")
                    : acknowledged == 1 ? tr("No new alerts. 1 acknowledged alert is still active.")
                                        : tr("No new alerts. %1 acknowledged alerts are still active.").arg(acknowledged);
    if (const QStringList names = m_acknowledgements.names(); !names.isEmpty())
        words += u' ' + tr("Acknowledged by %1.").arg(feed::listed(names));
    if (const auto causes = feed.isPast() ? feed.causes() : std::vector<view::Cause>(); !causes.empty()) {
        const QString at = feed::timeText(feed.nowHlc(), context().session->zone(), feed::Precision::Seconds);
        const QString title = feed::headOf(feed.view(), causes.front(), feed.nowHlc(), *context().session).title;
        const QString more = feed::countText(causes.size() - 1);
        words += u' ' + (causes.size() == 1 ? tr("At %1: %2.").arg(at, title) : tr("At %1: %2, and %3 more.").arg(at, title, more));
    }
    const bool stuck = feed.newest().counters(feed.liveHlc()).stuck > 0;
    setCalm(ofNow(feed::withSentenceSpacing(words)), stuck ? theme::Glyph::Blocked : theme::Glyph::Check);
}

}  // namespace indoubt::console::watch
