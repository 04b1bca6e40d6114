// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/summarise.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "events/alert_names.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/xa.h"
#include "view/queries/payment_status.h"
#include "view/queries/waited.h"
#include "view/summary/action_lines.h"
#include "view/summary/alerts.h"
#include "view/summary/breaks_by_time.h"
#include "view/summary/flow.h"
#include "view/summary/forced.h"
#include "view/summary/steps.h"
#include "view/summary/wait_reasons.h"

namespace indoubt::summary {

namespace {

constexpr std::int64_t ordinary_ns = base::limits::stuck_after_ms * 1'000'000;  // the longest that an ordinary payment takes
constexpr std::int64_t around_ns = 60 * ns_per_second;                          // read first on each side of the range
constexpr std::int64_t near_edge_ns = 30 * ns_per_second;  // a cause this close to the edge of what was read may continue beyond it
constexpr std::int64_t catch_up_ns = 60 * ns_per_second;   // after a repair; a longer wait has another cause as well
constexpr int around_most = 7;                             // each step reads twice as much: two hours
constexpr std::size_t payments_listed = 25, transactions_listed = 100, causes_listed = 1000, retried_keys_most = 200'000;

// Open damage, other forced payments, open ones, then by begin.
auto payment_rank(const view::Transaction& t) { return std::tuple(!t.damage_open(), !was_forced(t), !t.open(), t.begun_hlc, t.xid); }
auto transaction_rank(const view::Transaction& t) { return std::tuple(!t.open(), t.begun_hlc, t.xid); }

template <class Rank>
void keep_first(std::vector<view::Transaction>& first, const view::Transaction& payment, std::size_t most, Rank rank) {
    if (first.size() == most && rank(first.back()) < rank(payment)) return;
    first.insert(std::ranges::upper_bound(first, rank(payment), {}, rank), payment);
    if (first.size() > most) first.pop_back();
}

class PaymentPass {
  public:
    PaymentPass(Source& source, const Cluster& cluster, Span span, std::int64_t now_hlc, Options options, RangeSummary& result,
                std::vector<Submitter>& submitters)
        : m_source(source),
          m_nodes(cluster.nodes),
          m_span(span),
          m_now_hlc(now_hlc),
          m_options(options),
          m_result(result),
          m_submitters(submitters),
          m_breaks(cluster.breaks),
          m_by_time(m_breaks),
          m_flow(span) {}

    base::Result<> run() {
        const VisitPayment each = [this](const view::TransactionPtr& payment) { take(payment); };
        const auto each_tally = [this](std::int64_t from_hlc, const Tally& tally) {
            m_flow.close_before(from_hlc);
            m_flow.add(tally);
            add_totals(tally);
            add_aborted(tally);
        };
        if (auto read = m_source.notable({0, m_span.until_hlc}, m_span.from_hlc, each); !read) return read;
        if (auto read = m_source.ordinary({m_span.from_hlc - ordinary_ns, m_span.from_hlc - 1}, each); !read) return read;
        if (auto read = m_source.tallies(m_span, each_tally); !read) return read;
        for (const auto& [key, amount] : m_waited_keys)
            if (amount) m_result.impact.aborted.add(Figure{1, amount->currency.empty() ? Sums{} : Sums{{amount->currency, amount->minor}}});
        if (auto read = look_around(); !read) return read;
        if (auto read = m_source.rejections(m_span, [this](const events::Event& event) { add_rejected(event); }); !read) return read;
        // Only its alert shows a slow node for which no payment waited long.
        auto alerts = alerts_in(m_source, m_span, [](const events::Alert& alert) {
            return !events::repeats_a_cause(alert) || alert.rule.starts_with("no-answer.") || alert.rule.starts_with("not-known.");
        });
        if (!alerts) return alerts.error();
        if (auto read = m_options.of_incident ? list_failed_at_once(*alerts) : base::Ok{}; !read) return read;
        add_causes(std::move(*alerts));
        for (const auto& [key, state] : m_states)
            m_result.waited.push_back({state_of(*state.sample, sums_text(state.damage)), state.figure});
        m_result.flow = m_flow.flow();
        m_result.flow.unbooked = m_unbooked;
        m_result.pause = m_flow.pause(m_result.lasting > 0);
        return base::Ok{};
    }

  private:
    struct State {
        view::TransactionPtr sample;
        Figure figure;
        Sums damage;
    };

    // It began in the range, or was open at its start.
    bool in_range(const view::Transaction& payment) const {
        return payment.begun_hlc <= m_span.until_hlc && (payment.begun_hlc >= m_span.from_hlc || end_of(payment) > m_span.from_hlc);
    }

    Text state_of(const view::Transaction& payment, const std::string& damage) const {
        return m_options.statuses ? status_text(payment, damage, m_now_hlc) : state_text(payment, damage);
    }

    bool forced_in_range(const view::Transaction& payment) const {
        return std::ranges::any_of(payment.branches, [this](const view::Branch& branch) {
            return branch.heuristic != events::Heuristic::none && branch.decided_hlc >= m_span.from_hlc &&
                   branch.decided_hlc <= m_span.until_hlc;
        });
    }

    void list_if_failed(const view::Transaction& payment, bool also_declined = false) {
        const bool failed =
            payment.stored ? payment.stored->outage : view::ended_unpaid(payment) && (also_declined || view::is_failure(payment.refusal));
        if (m_options.of_incident && failed && in_range(payment) &&
            std::ranges::count(m_result.first, payment.xid, &view::Transaction::xid) == 0)
            keep_first(m_result.first, payment, payments_listed, payment_rank);
    }

    // A short outage or a frozen account ends payments before any has waited. They are found among the ordinary ones, so only the
    // beginning of each cause is read.
    base::Result<> list_failed_at_once(const std::vector<CauseTotal>& alerts) {
        constexpr std::int64_t read_ns = 5 * ns_per_second;
        std::vector<CauseTotal> causes(m_breaks.begin(), m_breaks.end());
        std::ranges::copy_if(alerts, std::back_inserter(causes),
                             [](const CauseTotal& one) { return one.alert.starts_with("failing-commits."); });
        int most = 10;
        for (const CauseTotal& one : causes) {
            if (!one.meets(m_span.from_hlc, m_span.until_hlc)) continue;
            if (m_result.first.size() == payments_listed || most-- == 0) break;
            const bool is_alert = !one.alert.empty();
            const VisitPayment each = [&](const view::TransactionPtr& payment) { list_if_failed(*payment, is_alert); };
            const std::int64_t from = std::max(one.since_hlc, m_span.from_hlc);
            const Span begun{is_alert ? from : from - ordinary_ns,
                             std::min(from + read_ns, one.until_hlc == 0 ? m_span.until_hlc : one.until_hlc)};
            if (is_alert || m_result.impact.aborted.count > 0)
                if (auto read = m_source.ordinary(begun, each); !read) return read;
            if (m_result.impact.rejected.count > 0)
                if (auto read = m_source.requests({from, begun.until_hlc}, each); !read) return read;
        }
        return base::Ok{};
    }

    void take(const view::TransactionPtr& pointer) {
        const view::Transaction& payment = *pointer;
        const bool older_case = !m_options.of_incident && (payment.forced_open() || payment.last_hlc >= m_span.from_hlc);
        const bool may_stand = was_forced(payment) && (in_range(payment) || forced_in_range(payment) || older_case);
        const bool forced = may_stand && m_forced.add(payment, m_source.records_of(payment.xid), m_span, m_now_hlc);
        const bool waited = view::had_to_wait(payment, m_span.from_hlc, m_span.until_hlc, m_now_hlc);
        if (forced || waited) add_waited(pointer);
        if (!in_range(payment)) return;
        list_if_failed(payment);

        Tally tally;
        tally.add(payment);
        m_flow.add(tally);
        if (payment.begun_hlc >= m_span.from_hlc) add_totals(tally);
        if (!waited || !add_attempt(payment)) add_aborted(tally);
        if (payment.stuck(m_now_hlc)) m_result.impact.stuck.add(payment);
        if (waited && view::ended_paid(payment)) m_result.impact.delayed.add(payment);
        const std::int64_t commit = committed_hlc(payment);
        if (payment.open() && commit != 0 && commit >= m_span.from_hlc && commit <= m_span.until_hlc) ++m_unbooked;

        const std::vector<std::size_t> outages = waited ? held_up_by(payment) : std::vector<std::size_t>();
        for (const std::size_t place : outages) m_breaks[place].waited.add(payment);
        if (outages.size() > 1) ++m_result.for_several;
        if (unexplained(payment)) m_kept.add(pointer, m_now_hlc, waited, outages.size() == 1);
    }

    void add_rejected(const events::Event& event) {
        const std::uint64_t payments = view::turned_away(event);
        if (payments == 0) return;
        m_flow.add_rejected(payments, event.hlc);
        Figure& rejected = m_result.impact.rejected;
        rejected.count += payments;
        if (const events::Amount& sum = event.note()->amount; !sum.currency.empty()) add(rejected.money, sum.currency, sum.minor);
    }

    // The schedule and most clients retry a payment that has timed out, under the same key. Returns false if the attempt counts by itself.
    bool add_attempt(const view::Transaction& attempt) {
        if (!attempt.payment || attempt.payment->idempotency_key.empty()) return false;
        const std::string& key = attempt.payment->idempotency_key;
        if (m_waited_keys.size() == retried_keys_most && !m_waited_keys.contains(key)) return false;
        if (!view::ended_unpaid(attempt)) {
            m_waited_keys[key].reset();
            return true;
        }
        if (view::is_failure(attempt.refusal)) m_waited_keys.try_emplace(key, attempt.payment->amount);
        return true;
    }

    void add_aborted(const Tally& tally) {
        for (const Total& total : tally.totals)
            if (total.outcome == events::Outcome::abort && view::is_failure(total.refusal)) m_result.impact.aborted.add(total.figure);
    }

    void add_totals(const Tally& tally) {
        for (const Total& total : tally.totals) figure_in(m_result.totals, total).add(total.figure);
        for (const Submitter& submitter : tally.submitters) add_submitter(m_submitters, submitter);
        for (const auto& [status, volumes] : tally.payments) {
            auto place = std::ranges::lower_bound(m_result.payments, status, {}, &StatusTotal::status);
            if (place == m_result.payments.end() || place->status != status) place = m_result.payments.insert(place, StatusTotal{status});
            place->figure.add(figure_of(volumes));
        }
    }

    void add_waited(const view::TransactionPtr& payment) {
        State& state = m_states[state_of(*payment, {})];
        state.sample = payment;
        state.figure.add(*payment);
        if (payment->damage)
            for (const auto& [currency, minor] : payment->damages()) add(state.damage, currency, minor);
        if (was_forced(*payment)) add_forced(m_result.forced, *payment);
        keep_first(m_result.first, *payment, payments_listed, payment_rank);
    }

    // It was delayed by something that the journal does not record.
    bool unexplained(const view::Transaction& payment) const {
        return view::had_to_wait(payment, 0, unending, m_now_hlc) && !explained(payment);
    }

    bool explained(const view::Transaction& payment) const {
        const std::int64_t end = payment.begun_hlc + payment.age_ns(m_now_hlc);
        const std::int64_t late_hlc = late_since(payment, m_now_hlc);
        return !m_by_time.each(payment.begun_hlc, end, [&](std::size_t place) {
            const PastCause& one = m_breaks[place];
            return one.since_hlc >= late_hlc || (one.until_hlc != 0 && end - one.until_hlc > catch_up_ns) ||
                   !waited_for(payment, one, m_now_hlc);
        });
    }

    // Each outage of the range that it waited for, by its place in m_breaks.
    std::vector<std::size_t> held_up_by(const view::Transaction& payment) const {
        const std::int64_t end = payment.begun_hlc + payment.age_ns(m_now_hlc);
        std::vector<std::size_t> places;
        m_by_time.each(payment.begun_hlc, end, [&](std::size_t place) {
            const PastCause& one = m_breaks[place];
            // It ended before the repair or within a minute of it, so nothing else delayed it.
            const bool caught_up = one.until_hlc == 0 || end - one.until_hlc <= catch_up_ns;
            const bool meets = one.since_hlc <= m_span.until_hlc && (caught_up ? end : one.until_hlc) >= m_span.from_hlc;
            if (meets && waited_for(payment, one, m_now_hlc)) places.push_back(place);
            return true;
        });
        return places;
    }

    // A cause that only payments reveal may have begun before the range or continued after it. The payments around the range show that.
    base::Result<> look_around() {
        const VisitPayment each = [this](const view::TransactionPtr& payment) {
            if (!in_range(*payment) && unexplained(*payment)) m_kept.add(payment, m_now_hlc, false, false);
        };
        std::int64_t from = m_span.from_hlc, until = m_span.until_hlc, step = around_ns;
        bool before = true, after = until < m_now_hlc;
        for (int i = 0; i < around_most && (before || after); ++i, step *= 2) {
            if (before) {
                if (auto read = m_source.notable({from - step, from - 1}, 0, each); !read) return read;
                from -= step;
            }
            if (after) {
                if (auto read = m_source.notable({until + 1, until + step}, 0, each); !read) return read;
                until += step;
            }
            const std::vector<KeptWaiting::Found> found = m_kept.causes(m_nodes);
            const auto any = [&](const auto& reaches) {
                return std::ranges::any_of(
                    found, [&](const auto& one) { return one.cause.meets(m_span.from_hlc, m_span.until_hlc) && reaches(one.cause); });
            };
            before = before && any([&](const CauseTotal& one) { return one.since_hlc - from < near_edge_ns; });
            after = after && until < m_now_hlc &&
                    any([&](const CauseTotal& one) { return one.until_hlc == 0 || until - one.until_hlc < near_edge_ns; });
        }
        return base::Ok{};
    }

    void add_causes(std::vector<CauseTotal> alerts) {
        std::vector<CauseTotal> causes(m_breaks.begin(), m_breaks.end());
        m_kept.ask_who_was_slow([this](const base::Xid& xid) { return m_source.trace_of(xid); });
        for (KeptWaiting::Found& one : m_kept.causes(m_nodes)) {
            if (one.cause.since_hlc > m_span.until_hlc) continue;
            m_result.for_several += one.with_one_outage;
            causes.push_back(std::move(one.cause));
        }
        for (CauseTotal& one : m_forced.causes(m_nodes)) causes.push_back(std::move(one));
        for (CauseTotal& one : alerts) causes.push_back(std::move(one));
        // Waiting payments are retried a few seconds after a repair, so a time range that begins then still reports the cause.
        std::erase_if(causes,
                      [&](const CauseTotal& one) { return one.waited.count == 0 && !one.meets(m_span.from_hlc, m_span.until_hlc); });
        m_result.cause_count = causes.size();
        for (const CauseTotal& one : causes) m_result.lasting += one.meets(m_span.until_hlc, m_span.until_hlc) ? 1 : 0;
        m_result.causes = weightiest(std::move(causes), causes_listed);
    }

    Source& m_source;
    const view::View& m_nodes;
    const Span m_span;
    const std::int64_t m_now_hlc;
    const Options m_options;
    RangeSummary& m_result;
    std::vector<Submitter>& m_submitters;
    std::vector<PastCause> m_breaks;
    BreaksByTime m_by_time;
    FlowCounter m_flow;
    std::uint64_t m_unbooked = 0;
    std::map<Text, State> m_states;  // by their text without an amount
    // The payments that had to wait. The amount is set if their attempts aborted, and none counts as stuck or delayed.
    std::unordered_map<std::string, std::optional<events::Amount>> m_waited_keys;
    KeptWaiting m_kept;
    ForcedCauses m_forced;
};

// The XA transactions that were prepared before the range ended, and not resolved before it began.
base::Result<> add_transactions(RangeSummary& result, Source& source, const Cluster& cluster, Span span) {
    Tally tally;
    const VisitPayment each = [&](const view::TransactionPtr& transaction) {
        if (end_of(*transaction) < span.from_hlc) return;
        tally.add(*transaction);
        tally.seconds.clear();
        keep_first(result.first, *transaction, transactions_listed, transaction_rank);
    };
    if (auto read = source.notable({0, span.until_hlc}, span.from_hlc - 1, each); !read) return read;
    if (auto read = source.ordinary({span.from_hlc - ordinary_ns, span.until_hlc}, each); !read) return read;
    result.totals = std::move(tally.totals);
    std::vector<CauseTotal> outages(cluster.breaks.begin(), cluster.breaks.end());
    std::erase_if(outages, [&](const CauseTotal& one) { return !one.meets(span.from_hlc, span.until_hlc); });
    result.cause_count = outages.size();
    result.causes = weightiest(std::move(outages), causes_listed);
    return base::Ok{};
}

// Reading a submission also reads its payment. If there are many, each user gets one line from the tallies instead.
base::Result<> add_actions(RangeSummary& result, Source& source, Span span, const std::vector<Submitter>& submitters) {
    constexpr std::uint64_t submissions_read_most = 1000;
    std::uint64_t submissions = 0;
    for (const Submitter& submitter : submitters) submissions += submitter.payments();
    const bool few = submissions <= submissions_read_most;
    ActionLines lines;
    const auto records = source.actions(span, few, [&](const view::GivenOrder& action) { lines.add(action); });
    if (!records) return records.error();
    result.actions = few ? lines.result() : lines.result(submitters);
    result.actions.records = *records;
    return base::Ok{};
}

Text with_harm(const Text& state, const view::Transaction& payment, const std::string& damage) {
    const Text harm = view::compensated(payment) ? msg("heuristic damage compensated")
                      : payment.damage           ? msg("heuristic damage of %1", damage)
                                                 : view::forced_text(payment);
    return harm.empty() ? state : msg("%1, %2", state, harm);
}

}  // namespace

base::Result<RangeSummary> summarise(Source& source, const Cluster& cluster, Span span, std::int64_t now_hlc, Options options) {
    RangeSummary result;
    result.databases = cluster.nodes.shape() && view::has_databases(*cluster.nodes.shape());
    std::vector<Submitter> submitters;
    const auto counted = result.databases ? add_transactions(result, source, cluster, span)
                                          : PaymentPass(source, cluster, span, now_hlc, options, result, submitters).run();
    if (!counted) return counted.error();
    if (auto read = add_steps(result, source, cluster.marks, span); !read) return read.error();
    if (auto read = add_actions(result, source, span, submitters); !read) return read.error();
    return result;
}

Text state_text(const view::Transaction& payment, const std::string& damage) {
    if (view::was_kept(payment)) return view::is_paid(payment) ? msg("closed as paid") : msg("closed as unpaid");
    const Text state = payment.contradictory()                         ? msg("mixed outcome")
                       : payment.state == view::PaymentState::in_doubt ? msg("in doubt")
                       : payment.stored && payment.stored->outage      ? view::label(view::PaymentStatus::rejected)
                                                                       : base::term(view::word(payment.state));
    return with_harm(state, payment, damage);
}

Text status_text(const view::Transaction& payment, const std::string& damage, std::int64_t now_hlc) {
    if (view::is_xa(payment.xid)) return state_text(payment, damage);
    const Text status = view::label(view::status_of(payment, now_hlc));
    return view::was_kept(payment) ? msg("%1, forced outcome kept", status) : with_harm(status, payment, damage);
}

}  // namespace indoubt::summary
