// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/rule_trial.h"

#include <algorithm>
#include <map>

#include "alerts/rules/gauge.h"
#include "alerts/rules/payments.h"
#include "service/history/log_cursor.h"
#include "service/history/past.h"
#include "service/history/point_in_time.h"
#include "view/fold/rejections.h"

namespace indoubt::operators {
namespace {

constexpr std::int64_t trial_second_ns = 1'000'000'000, week_ns = 7 * 86400 * trial_second_ns;
constexpr std::int64_t delivered_late_ns = trial_second_ns;  // as the present is judged
constexpr std::uint64_t judged_every_records = 512;
constexpr std::size_t payments_kept = 4096;  // more than can end among so many records

std::uint64_t records_from(LogCursor& cursor, std::int64_t hlc) {
    cursor.go_behind(hlc);
    std::uint64_t count = 0;
    for (const auto& place : cursor.places())
        count += cursor.last_lsn(place.node) + 1 - std::min(place.lsn, cursor.last_lsn(place.node) + 1);
    return count;
}

// The first time from which on there are no more records than that.
std::int64_t time_of_last(LogCursor& cursor, std::uint64_t most, std::int64_t from, std::int64_t until) {
    while (until - from > trial_second_ns) {
        const std::int64_t middle = from + (until - from) / 2;
        (records_from(cursor, middle) > most ? from : until) = middle;
    }
    return until;
}

class Trial {
  public:
    Trial(const rules::Rule& rule, std::int64_t from_ns, std::size_t most) : m_gauge(rule, from_ns), m_most(most) {
        m_view.set_retained_max(payments_kept);
    }

    // A record from a log is on disk already, so it takes effect at once.
    void fold(events::Event event) {
        event.durable = false;
        m_view.fold(event);
        if (event.kind != events::EventKind::append) return;
        events::Event& sync = m_syncs[event.node];
        sync.kind = events::EventKind::durable;
        sync.node = event.node;
        sync.lsn = std::max(sync.lsn, event.lsn);
        sync.hlc = std::max(sync.hlc, event.hlc);
    }
    void turned_away(const events::Event& mark) {
        m_gauge.turned_away(mark.hlc, view::turned_away(mark));
        if (m_gauge.asks_who_was_turned_away()) m_not_asked += view::turned_away(mark);
    }
    std::uint64_t not_asked() const { return m_not_asked; }  // payments that the filter may mean, or not
    void judge(std::int64_t watermark_ns) {
        // The view keeps each record until a sync covers it, and logs contain no sync events.
        for (const auto& [node, sync] : m_syncs) m_view.fold(sync);
        m_syncs.clear();
        for (const auto& xid : m_view.take_changed()) {
            const auto payment = m_view.find(xid);
            if (!payment) continue;
            rules::tell(m_gauge, m_ends.look(*payment), *payment);
        }
        m_ends.advance(watermark_ns);
        m_gauge.advance(watermark_ns - delivered_late_ns, [this](const rules::Gauge::Turn& turn) {
            if (turn.firing) {
                ++m_trial.count;
                m_trial.alerts.push_back({turn.since_ns, 0, turn.text});
                if (m_trial.alerts.size() > m_most) m_trial.alerts.erase(m_trial.alerts.begin());
            } else if (!m_trial.alerts.empty()) {
                m_trial.alerts.back().until_ns = turn.at_ns;
                m_trial.alerts.back().text = turn.worst;
            }
        });
    }
    RuleTrial take() {
        m_trial.payments = m_gauge.counted();
        if (!m_trial.alerts.empty() && !m_gauge.worst().empty()) m_trial.alerts.back().text = m_gauge.worst();  // still firing
        return std::move(m_trial);
    }

  private:
    view::View m_view;
    std::map<NodeId, events::Event> m_syncs;  // per node, covers the records since the last judge()
    rules::PaymentEnds m_ends;
    rules::Gauge m_gauge;
    const std::size_t m_most;
    std::uint64_t m_not_asked = 0;
    RuleTrial m_trial;
};

}  // namespace

Result<RuleTrial> try_rule(Host& host, const Keyframes& keyframes, const rules::Rule& rule, const TrialLimits& limits,
                           const std::function<void(double)>& progress, const std::atomic<bool>& gone) {
    const std::int64_t until = host.now_ns();
    LogCursor cursor(host);
    std::int64_t from = limits.from_ns != 0 ? limits.from_ns : until - week_ns;
    Text missing;
    const auto miss = [&missing](const Text& sentence) { missing = missing.empty() ? sentence : msg("%1. %2", missing, sentence); };
    if (const auto* first = cursor.peek()) from = std::max(from, first->hlc - trial_second_ns);  // nothing was before
    from = std::min(from, until);
    const std::int64_t asked = from;
    if (records_from(cursor, from - rule.within_s * trial_second_ns) > limits.records) {
        from = time_of_last(cursor, limits.records, from, until) + rule.within_s * trial_second_ns;
        from = std::min(from, until);
        miss(msg("only the last %1 records were looked at, back to %2 and not to %3", limits.records, utc_second(from), utc_second(asked)));
    }

    // The span before it counts too; what was open then comes with the state.
    const std::int64_t begin = from - rule.within_s * trial_second_ns;
    Trial trial(rule, from, limits.alerts);
    auto before = moment_at(host, keyframes, begin, 2, gone);
    if (!before) return before.error();
    if (!before->missing.empty()) miss(before->missing);
    for (auto& event : before->state) trial.fold(std::move(event));
    for (const auto& mark : keyframes.marks(begin, until))
        if (view::turned_away(mark) != 0) trial.turned_away(mark);
    if (trial.not_asked() != 0)
        miss(msg("payments that were turned away before they began are left out, for the logs keep only their number: %1",
                 trial.not_asked()));
    std::int64_t watermark = begin;
    for (auto& event : before->events) {
        watermark = std::max(watermark, event.hlc);
        trial.fold(std::move(event));
    }
    const std::uint64_t all = std::max<std::uint64_t>(records_from(cursor, watermark), 1);  // and puts the cursor there
    for (std::uint64_t count = 1; auto event = cursor.next(); ++count) {
        if (event->hlc > until) break;
        // Time passes before this event: whatever is open now was open all the while.
        if (event->hlc / trial_second_ns > watermark / trial_second_ns || count % judged_every_records == 0) trial.judge(event->hlc);
        watermark = event->hlc;
        trial.fold(std::move(*event));
        if (count % judged_every_records != 0) continue;
        if (gone) return base::Error{base::ErrorCode::aborted, msg("nobody waits for this any more")};
        if (count % (64 * judged_every_records) == 0) progress(std::min(1.0, static_cast<double>(count) / static_cast<double>(all)));
    }
    trial.judge(until);
    if (const Text unread = cursor.missing(); !unread.empty()) miss(unread);
    RuleTrial done = trial.take();
    done.from_ns = from;
    done.until_ns = until;
    done.missing = missing;
    return done;
}

}  // namespace indoubt::operators
