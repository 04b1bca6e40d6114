// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/rule_trial.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "alerts/rules/gauge.h"
#include "alerts/rules/payments.h"
#include "base/time_text.h"
#include "base/time_zone.h"
#include "service/history/journal.h"
#include "service/history/payment_history.h"
#include "view/filter/written_limit.h"
#include "view/fold/causes/rejections.h"

namespace indoubt::operators {
namespace {

constexpr std::int64_t trial_second_ns = 1'000'000'000, trial_hour_ns = 3600 * trial_second_ns, week_ns = 7 * 24 * trial_hour_ns;
constexpr std::int64_t delivered_late_ns = trial_second_ns;  // as in the live evaluation

// The payments that can count from `begin_ns` on. Terms whose answer changes are left to the gauge, which sees the earlier states too.
view::Filter trial_rows(const view::Filter& filter, std::int64_t begin_ns, std::int64_t until_ns) {
    const auto second = [](std::int64_t ns) { return base::utc_text(std::max(ns, trial_second_ns), base::iso_second); };
    view::Filter rows = view::Filter::parse("is:open or ended:" + second(begin_ns) + ".." + second(until_ns + trial_hour_ns)).value();
    for (const view::Filter& term : filter.conjuncts())
        if (!view::answers_change(term)) rows = rows.with(term);
    return rows;
}

// Takes the payments in the order in which they began. Everything that ended before a payment began has then been taken.
class Trial {
  public:
    Trial(Host& host, const rules::Rule& rule, const view::Filter& filter, std::int64_t from_ns, std::int64_t until_ns,
          std::size_t alerts_max)
        : m_host(host),
          m_gauge(rule, from_ns),
          m_limit(rules::read_limit(rule.when).value()),
          m_filter_changes(view::answers_change(filter)),
          m_alerts_max(alerts_max),
          m_until_ns(until_ns),
          m_rejections_until(from_ns - rule.within_s * trial_second_ns - 1) {}

    void take(const view::TransactionPtr& row) {
        advance(row->begun_hlc);
        if (needs_earlier_states(*row) && replay(*row)) return;
        if (is_too_old(*row)) m_gauge.open(*row);
        if (!row->open()) m_gauge.over(*row);
    }

    Result<RuleTrial> finish(const view::CompleteUntil& bound) {
        advance(m_until_ns);
        if (m_error) return *m_error;
        m_trial.payments = m_gauge.counted();
        if (!m_trial.alerts.empty() && !m_gauge.worst().empty()) m_trial.alerts.back().text = m_gauge.worst();  // still firing
        m_trial.complete_until = view::earlier_of(m_trial.complete_until, bound);
        m_trial.missing = view::incomplete_text(m_trial.complete_until, base::business_offset);
        if (m_unfiltered != 0) {
            const Text left_out =
                msg("payments that were rejected before they began are excluded, because only their count is stored: %1", m_unfiltered);
            m_trial.missing = m_trial.missing.empty() ? left_out : msg("%1 %2", m_trial.missing, left_out);
        }
        return std::move(m_trial);
    }

  private:
    using News = rules::PaymentEnds::News;

    // Only such a payment can make an age rule fire.
    bool is_too_old(const view::Transaction& row) const {
        return m_limit.measure == rules::Measure::age && (row.open() || row.age_ns(row.ended_hlc) > m_limit.more_than);
    }

    // A row holds the last state. The live rule saw the states in which the payment was open, and the one in which it first ended.
    bool needs_earlier_states(const view::Transaction& row) const {
        const auto second = [](std::int64_t hlc) { return hlc / trial_second_ns; };
        const auto voted_late = [&](const view::Branch& branch) { return branch.prepared_hlc > row.decided_hlc; };
        const bool ended_twice = row.decision == events::Outcome::abort && std::ranges::any_of(row.branches, voted_late);
        if (ended_twice && second(row.ended_hlc) != second(row.decided_hlc)) return true;
        if (row.heuristic != events::Heuristic::none) return true;  // Its result may have been pending when it ended.
        if (!m_filter_changes) return false;
        const auto acted_late = [&](const view::Branch& branch) { return second(branch.decided_hlc) > second(row.ended_hlc); };
        return is_too_old(row) || row.order || (!row.open() && std::ranges::any_of(row.branches, acted_late));
    }

    // Folds the payment's records again, and queues its state at the end of each second in which it changed.
    bool replay(const view::Transaction& row) {
        Host::Past past = m_host.past_payment(row.xid, false);
        if (!past.complete && std::exchange(m_may_wait, false)) past = m_host.past_payment(row.xid, true);
        if (!past.complete) {
            const Text detail = msg("some records of payment %1 cannot be read", row.xid.short_text());
            m_trial.complete_until =
                view::earlier_of(m_trial.complete_until, {row.begun_hlc, view::CompleteUntil::Reason::unreadable_log, 0, detail});
        }
        if (!past.complete || past.events.empty()) return false;
        view::View alone;
        bool ended = false, was_open = false;
        for (auto event = past.events.begin(); event != past.events.end(); ++event) {
            event->durable = false;  // it is on disk, so it takes effect at once
            alone.fold(*event);
            const auto next = std::next(event);
            if (next != past.events.end() && next->hlc / trial_second_ns == event->hlc / trial_second_ns) continue;
            const view::TransactionPtr state = alone.find(row.xid);
            if (!state || (!state->open() && ended && !was_open)) continue;
            const News news = state->open() ? News::open : ended ? News::again : News::over;
            auto copy = std::make_shared<view::Transaction>(*state);
            copy->faulted = row.faulted;  // no record says when the fault was triggered
            m_states.emplace(event->hlc, std::pair(news, view::TransactionPtr(std::move(copy))));
            was_open = state->open();
            ended = ended || !was_open;
        }
        // An abort that is only presumed has no record.
        if (!row.open() && (was_open || !ended))
            m_states.emplace(std::max(row.ended_hlc, past.events.back().hlc),
                             std::pair(ended ? News::again : News::over, std::make_shared<const view::Transaction>(row)));
        else if (row.heuristic != events::Heuristic::none)  // Its case may have been closed since.
            m_states.emplace(past.events.back().hlc, std::pair(News::known, std::make_shared<const view::Transaction>(row)));
        return true;
    }

    void advance(std::int64_t now_ns) {
        for (; !m_states.empty() && m_states.begin()->first <= now_ns; m_states.erase(m_states.begin())) {
            const auto& [hlc, state] = *m_states.begin();
            evaluate(hlc);
            rules::tell(m_gauge, state.first, *state.second);
        }
        evaluate(now_ns);
    }

    // The rejections are read an hour at a time, because the gauge keeps each second until it has evaluated it.
    void evaluate(std::int64_t now_ns) {
        while (m_limit.measure == rules::Measure::refused && m_rejections_until < now_ns && !m_error) {
            evaluate_taken(m_rejections_until);
            const auto read = m_host.journal().rejections(m_rejections_until + 1, std::min(m_rejections_until + trial_hour_ns, m_until_ns),
                                                          [this](const events::Event& event) {
                                                              m_gauge.turned_away(event.hlc, view::turned_away(event));
                                                              if (m_gauge.asks_who_was_turned_away())
                                                                  m_unfiltered += view::turned_away(event);
                                                          });
            if (!read) m_error = read.error();
            m_rejections_until += trial_hour_ns;
        }
        evaluate_taken(now_ns);
    }

    void evaluate_taken(std::int64_t now_ns) {
        m_gauge.advance(now_ns - delivered_late_ns, [this](const rules::Gauge::Turn& turn) {
            if (turn.firing) {
                ++m_trial.count;
                m_trial.alerts.push_back({turn.since_ns, 0, turn.text});
                if (m_trial.alerts.size() > m_alerts_max) m_trial.alerts.erase(m_trial.alerts.begin());
            } else if (!m_trial.alerts.empty()) {
                m_trial.alerts.back().until_ns = turn.at_ns;
                m_trial.alerts.back().text = turn.worst;
            }
        });
    }

    Host& m_host;
    rules::Gauge m_gauge;
    const rules::Limit m_limit;
    const bool m_filter_changes;
    const std::size_t m_alerts_max;
    const std::int64_t m_until_ns;
    std::int64_t m_rejections_until;                                              // the gauge has the rejections up to this time
    std::uint64_t m_unfiltered = 0;                                               // rejections that may or may not match the filter
    std::multimap<std::int64_t, std::pair<News, view::TransactionPtr>> m_states;  // of replayed payments, until their time comes
    bool m_may_wait = true;                                                       // once, for the indexes of the logs
    std::optional<base::Error> m_error;
    RuleTrial m_trial;
};

// Where the evaluation starts: at `asked_ns`, but not long before the first payment or rejection.
Result<std::int64_t> trial_start(Host& host, HistoryReading& reading, const view::PaymentQuery& all, std::int64_t asked_ns,
                                 std::int64_t until_ns) {
    std::int64_t first = until_ns;
    auto read = reading.scan(all, 1, [&](const view::TransactionPtr& row) {
        first = std::min(first, row->begun_hlc);
        return false;
    });
    if (read && asked_ns < first)
        read = host.journal().rejections(asked_ns, first, [&](const events::Event& event) { first = std::min(first, event.hlc); });
    if (!read) return read.error();
    return std::min(std::max(asked_ns, first - trial_second_ns), until_ns);
}

}  // namespace

Result<RuleTrial> try_rule(Host& host, const rules::Rule& rule, const TrialLimits& limits, const std::function<void(double)>& progress,
                           const std::atomic<bool>& gone) {
    const view::Filter filter = view::Filter::parse(rule.filter).value();
    const rules::Measure measure = rules::read_limit(rule.when).value().measure;
    if (const std::string term = view::unlogged_term(filter, measure == rules::Measure::age); !term.empty())
        return base::invalid_argument(
            msg("filter: \"%1\" is a temporary state that the history does not store. The rule can be added, but not tested against the "
                "history",
                term));
    host.journal().sync();
    const std::int64_t until = host.now_ns();
    auto reading = host.history().read(PaymentHistory::Needs::payments, [&gone] { return gone.load(); });
    if (!reading) return reading.error();
    view::PaymentQuery query{{}, {&reading->view(), reading->now_hlc(), base::business_offset, {}}, {view::SortField::begun, false}};
    const auto start = trial_start(host, *reading, query, limits.from_ns != 0 ? limits.from_ns : until - week_ns, until);
    if (!start) return start.error();
    const std::int64_t from = *start;
    const std::int64_t begin = from - rule.within_s * trial_second_ns;  // the first evaluation looks back so far

    Trial trial(host, rule, filter, from, until, limits.alerts);
    query.filter = trial_rows(filter, begin, until);
    std::int64_t reported = 0;
    const auto read = reading->scan(query, read_model::no_limit, [&](const view::TransactionPtr& row) {
        if (gone || row->begun_hlc > until) return false;
        trial.take(row);
        if (const std::int64_t percent = (row->begun_hlc - from) / ((until - from) / 100 + 1); percent > reported)
            progress(static_cast<double>(reported = percent) / 100);
        return true;
    });
    if (gone) return base::Error{base::ErrorCode::aborted, msg("the query was cancelled")};
    if (!read) return read.error();
    view::CompleteUntil bound = reading->complete_until();
    if (measure == rules::Measure::refused && !host.journal().missing(begin).empty())
        bound = view::earlier_of(bound, {0, view::CompleteUntil::Reason::unreadable_log, 0, host.journal().missing(begin)});
    auto done = trial.finish(bound);
    if (!done) return done;
    done->from_ns = from;
    done->until_ns = until;
    return done;
}

}  // namespace indoubt::operators
