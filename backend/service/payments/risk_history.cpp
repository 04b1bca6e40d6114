// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/risk_history.h"

#include <utility>

#include "base/time_zone.h"
#include "service/history/past.h"
#include "storage/read_model/actions.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::seconds risk_load_wait{3}, risk_load_retry{1}, flight_check_interval{1};

// Adds the marks that correct the labels of rejected reviews.
Result<> read_review_labels(HistoryReading& reading, std::int64_t after_ns, std::vector<risk::Observation>& labels) {
    if (!reading.file()) return base::Ok{};
    const auto take = [&](const events::Event& event) {
        const events::OperatorNote& note = *event.record()->order;
        const auto row = reading.view().scheduled(note.evidence.english());
        if (auto seen = row && row->scheduled_hlc < event.hlc ? risk::observe(*row) : std::nullopt) {
            seen->label = note.facts.label;
            seen->labelled_ns = event.hlc;
            seen->label_only = true;
            labels.push_back(std::move(*seen));
        }
        return true;
    };
    return reading.checked(
        read_model::scan_actions(*reading.file(), {.from_hlc = after_ns, .topic = read_model::ActionTopic::review_label}, take));
}

using RiskVisitor = std::function<void(risk::Observation, const events::Payment&)>;

// Visits the payments, newest first and up to the limit, and then the separate labels after `after_ns`. Earlier payments matter only
// for `payer.idle`. Returns the time after which none was left out.
Result<std::int64_t> scan_for_risk(HistoryReading& reading, std::int64_t after_ns, const RiskVisitor& visit) {
    std::vector<risk::Observation> labels;
    std::int64_t complete_after_ns = risk::before_all_ns;
    std::size_t count = 0;
    view::PaymentQuery query{{}, {&reading.view(), reading.now_hlc(), base::business_offset, {}}, {view::SortField::begun, true}};
    const auto take = [&](const view::TransactionPtr& row) {
        const bool beyond_limit = count >= risk::history_payments_max;
        if (beyond_limit && row->begun_hlc <= after_ns) return false;
        auto seen = risk::observe(*row, false);
        if (!seen || (beyond_limit && (row->begun_hlc > complete_after_ns || seen->label == events::FraudLabel::none))) return true;
        seen->label_only = seen->label_only || beyond_limit;
        if (seen->label_only)
            labels.push_back(std::move(*seen));
        else
            visit(std::move(*seen), *row->payment);
        if (++count != risk::history_payments_max) return true;
        complete_after_ns = row->begun_hlc;
        return false;
    };
    auto scanned = reading.scan(query, read_model::no_limit, take);
    if (scanned && count == risk::history_payments_max) {  // The labels of older payments still count.
        query.filter = view::Filter::parse("by:* or type:return").value();
        scanned = reading.scan(query, read_model::no_limit, take);
    }
    if (scanned) scanned = read_review_labels(reading, after_ns, labels);
    if (!scanned) return scanned.error();
    for (const view::ScheduledRow& row : reading.view().scheduled())
        if (auto seen = risk::observe(row)) visit(std::move(*seen), *row.payment());
    for (risk::Observation& seen : labels) visit(std::move(seen), {});
    return complete_after_ns;
}

// A scheduled payment that the rules have accepted or a reviewer has released.
std::optional<risk::Observation> observe_accepted(const events::Record& scheduled) {
    const auto& assessed = scheduled.payment->assessment;
    const bool released = scheduled.order && scheduled.order->facts.action_kind == events::ActionKind::release_review;
    return assessed && (released || assessed->verdict == events::RiskVerdict::accept) ? risk::observe(*scheduled.payment, assessed->at_ns)
                                                                                      : std::nullopt;
}

Text risk_limit_text(std::int64_t complete_after_ns) {
    return msg("only the latest %1 payments are used, which go back to %2", risk::history_payments_max,
               view::time_text(complete_after_ns, base::business_offset));
}

}  // namespace

RiskHistory::RiskHistory(Host& host)
    : m_host(host),
      m_problem(msg("the past payments are still being read")),
      m_loader(host.clock(), "risk-history", base::PeriodicTask::on_request, [this] { load(); }),
      m_flight_checker(host.clock(), "risk-flights", flight_check_interval, [this] { check_flights(); }) {
    std::set<NodeId> all;
    for (const auto& member : host.facts().shape.members) all.insert(member.node);
    m_history.set_hidden_banks(std::move(all));
    m_history.set_complete_after(risk::after_all_ns);
    host.hub().set_record_observer([this](const view::View& view, const events::Event& event) { follow(view, event); });
    m_loader.wake();
    m_flight_checker.start();
}

void RiskHistory::stop() {
    if (const std::lock_guard lock(m_mutex); std::exchange(m_stopped, true)) return;
    m_changed.notify_all();
    m_host.hub().set_record_observer({});
    m_loader.stop();
    m_flight_checker.stop();
}

// After a failover, a coordinator's log may be unavailable for long. The log of a bank shows all payments of its accounts, so only the
// banks that are unavailable too stay hidden. A bank that fails later is not hidden, because its payments have passed through here.
Result<> RiskHistory::read_past() {
    auto reading = m_host.history().read(PaymentHistory::Needs::actions, [this] { return m_loader.stopping(); });
    if (!reading) return reading.error();
    const bool complete = reading->has_every_payment();
    std::set<NodeId> hidden = m_history.hidden_banks();  // Only this thread changes it.
    const bool has_more = std::erase_if(hidden, [&](NodeId node) { return !reading->incomplete_nodes().contains(node); }) > 0;
    if (complete || (reading->caught_up() && has_more)) {
        const auto after_ns = scan_for_risk(*reading, m_host.now_ns() - risk::history_ns,
                                            [this](risk::Observation seen, const events::Payment&) { add(std::move(seen)); });
        if (!after_ns) return after_ns.error();
        resume_flights();
        const std::lock_guard lock(m_mutex);
        m_history.set_complete_after(*after_ns);
        m_history.set_hidden_banks(std::move(hidden));
        m_usable = true;
    }
    return complete ? Result<>(base::Ok{}) : base::unavailable(view::cause_text(reading->complete_until()));
}

bool RiskHistory::resume(const std::optional<risk::Observation>& payment) {
    if (!payment || m_history.is_in_flight(payment->key)) return false;
    m_history.add(*payment);
    m_history.start(*payment);
    return true;
}

// Finds the payments that were accepted before this history existed, and have not finished.
void RiskHistory::resume_flights() {
    m_host.hub().with_view([this](const view::View& view) {
        const std::lock_guard lock(m_mutex);
        for (std::size_t i = 0; i < view.size(); ++i) {
            const view::Transaction& one = view.at(i);
            if (view::is_final(one)) continue;
            if (one.heuristic != events::Heuristic::none) watch_forced(one);
            if (const auto seen = risk::observe(one, false); resume(seen)) m_watched.push_back({seen->key, seen->at_ns, one.xid});
        }
        for (const view::ScheduledRow& row : view.scheduled()) {
            if (row.over) continue;
            resume(observe_accepted(*row.scheduled));
            await_history(*row.scheduled, row.scheduled_hlc);
        }
    });
}

void RiskHistory::await_history(const events::Record& scheduled, std::int64_t hlc) {
    const auto& assessment = scheduled.payment->assessment;
    if (assessment && assessment->awaits_history && scheduled.parking->reason == events::ParkingReason::review)
        m_awaiting.emplace(scheduled.idempotency_key, hlc);
}

std::vector<std::string> RiskHistory::awaiting() {
    const std::lock_guard lock(m_mutex);
    std::vector<std::string> keys;
    keys.reserve(m_awaiting.size());
    for (const auto& [key, hlc] : m_awaiting) keys.push_back(key);
    std::ranges::sort(keys, {}, [this](const std::string& key) { return m_awaiting.at(key); });
    return keys;
}

bool RiskHistory::hides(const risk::Observation& payment) {
    const std::lock_guard lock(m_mutex);
    const auto hidden = [this](const auto& part) { return m_history.hides(part.payer) || m_history.hides(part.payee); };
    return hidden(payment) || std::ranges::any_of(payment.other_currencies, hidden);
}

void RiskHistory::stop_awaiting(const std::string& key) {
    const std::lock_guard lock(m_mutex);
    m_awaiting.erase(key);
}

void RiskHistory::load() {
    const Result<> read = read_past();
    if (!read) m_loader.wake(risk_load_retry);
    const std::lock_guard lock(m_mutex);
    if (read)
        m_problem.clear();
    else if (!read.error().message.empty())
        m_problem = read.error().message;
    m_changed.notify_all();
}

// The view applies a forced record only when it is synced, so the outcome is taken from the record itself.
void RiskHistory::follow(const view::View& view, const events::Event& event) {
    const events::Record& record = *event.record();
    if (record.kind == events::RecordKind::decision && !record.coordinator && record.outcome == events::Outcome::commit) {
        if (std::exchange(m_followed.at(record.xid.counter % m_followed.size()), record.xid) == record.xid) return;
        if (const auto transaction = view.find(record.xid)) add(risk::observe(*transaction, true));
    } else if (record.kind == events::RecordKind::heuristic) {
        const auto forced = view.find(record.xid);
        if (const std::lock_guard lock(m_mutex); forced) watch_forced(*forced);
    } else if (record.kind == events::RecordKind::scheduled && record.payment) {
        // After a crash, Raft writes the latest scheduled payments again only once it has a leader.
        const auto row = view.scheduled(record.idempotency_key);
        const std::lock_guard lock(m_mutex);
        if (!row || !row->over) resume(observe_accepted(record));
        await_history(record, event.hlc);
    } else if (record.kind == events::RecordKind::scheduled_over) {
        const std::uint64_t key = risk::key_hash(record.idempotency_key);
        if (const std::lock_guard lock(m_mutex); record.outcome == events::Outcome::commit)
            m_watched.push_back({key, risk::after_all_ns, record.parking->xid});
        else if (record.parking->reason != events::ParkingReason::risk && record.parking->reason != events::ParkingReason::review)
            finish(key, risk::before_all_ns, risk::after_all_ns);
        auto row = record.order ? view.scheduled(record.idempotency_key) : std::nullopt;
        if (!row) return;
        row->over = std::make_shared<const events::Record>(record);
        row->over_hlc = event.hlc;
        add(risk::observe(*row));
    }
}

events::Assessment RiskHistory::assess(const risk::RuleSet& rules, risk::Observation payment, ProgressCallback* answers, bool again) {
    const std::lock_guard lock(m_mutex);
    take_answers();
    if (!again) payment.at_ns = m_assessed_ns = std::max(payment.at_ns, m_assessed_ns + 1);  // The time identifies a submission.
    events::Assessment assessment = rules.assess(payment, m_history);
    m_history.add(payment);
    if (!answers || assessment.verdict != events::RiskVerdict::accept) return assessment;
    m_history.start(payment);
    *answers = [answered = m_answered, flight = Flight{payment.key, payment.at_ns}](const Progress& progress) mutable {
        if (!progress.xid.empty()) flight.xid = progress.xid;
        const bool scheduled = !progress.parked_until.empty() && !progress.duplicate;  // follow() sees its end.
        if (progress.stage == Progress::Stage::accepted || scheduled) return;
        if (progress.outcome == events::Outcome::abort || progress.duplicate) flight.xid = {};
        const std::lock_guard adding(answered->mutex);
        answered->flights.push_back(flight);
    };
    return assessment;
}

void RiskHistory::take_answers() {
    std::vector<Flight> flights;
    {
        const std::lock_guard lock(m_answered->mutex);
        flights.swap(m_answered->flights);
    }
    for (const Flight& flight : flights)
        if (flight.xid.empty())
            finish(flight.key, flight.at_ns, flight.at_ns);
        else
            m_watched.push_back(flight);
}

void RiskHistory::watch_forced(const view::Transaction& forced) {
    const auto seen = risk::observe(forced, false);
    if (!seen) return;
    m_forced.insert_or_assign(seen->key, ForcedAttempt{forced.xid, *seen});
    resume(seen);
}

// An answer or a decision does not end the flight of a forced attempt. Only its final result does.
void RiskHistory::finish(std::uint64_t key, std::int64_t from_ns, std::int64_t until_ns) {
    m_history.finish(key, from_ns, until_ns);
    if (const auto forced = m_forced.find(key); forced != m_forced.end()) resume(forced->second.seen);
}

void RiskHistory::check_forced() {
    std::unique_lock lock(m_mutex);
    const auto watched = m_forced;
    lock.unlock();
    if (watched.empty() || !m_host.hub().catch_up()) return;
    for (const auto& [key, attempt] : watched) {
        auto found = m_host.hub().find(attempt.xid);
        if (!found || !found->payment) found = find_payment(m_host, attempt.xid).transaction;
        if (!found || found->heuristic == events::Heuristic::none || !view::is_final(*found)) continue;
        const std::lock_guard ending(m_mutex);
        if (m_forced.at(key).xid == attempt.xid) m_forced.erase(key);
        if (const auto seen = risk::observe(*found, false)) m_history.add(*seen);
        finish(key, attempt.seen.at_ns, attempt.seen.at_ns);
    }
}

// An abort after a crash may have no record and no answer, so the view is asked.
void RiskHistory::check_flights() {
    check_forced();
    std::vector<Flight> watched;
    {
        const std::lock_guard lock(m_mutex);
        take_answers();
        watched.swap(m_watched);
        std::erase_if(watched, [this](const Flight& flight) { return !m_history.is_in_flight(flight.key); });
    }
    const bool current = !watched.empty() && m_host.hub().catch_up();
    for (const Flight& flight : watched) {
        const auto found = m_host.hub().with_view([&](const view::View& view) { return view.find(flight.xid); });
        const auto seen = found ? risk::observe(*found, false) : std::nullopt;
        const std::lock_guard lock(m_mutex);
        if (!m_history.is_in_flight(flight.key)) continue;
        if (seen && seen->committed_ns)
            m_history.add(*seen);
        else if (seen ? seen->aborted_ns.has_value() : current)
            finish(flight.key, risk::before_all_ns, flight.at_ns);
        else
            m_watched.push_back(flight);
    }
}

// A host may repeat its request after the payment has ended. The view's lock orders this check with follow().
void RiskHistory::start_stored(const events::Payment& payment) {
    const auto seen = risk::observe(payment, m_host.now_ns());
    m_host.hub().with_view([&](const view::View& view) {
        if (const auto row = view.scheduled(payment.idempotency_key); !seen || (row && row->over)) return;
        const std::lock_guard lock(m_mutex);
        m_history.finish(seen->key, risk::before_all_ns, risk::after_all_ns);
        m_history.start(*seen);
    });
}

void RiskHistory::stop_stored(const events::Payment& payment) {
    const std::lock_guard lock(m_mutex);
    finish(risk::key_hash(payment.idempotency_key), risk::before_all_ns, risk::after_all_ns);
}

risk::History RiskHistory::excerpt(std::span<const risk::Observation> payments) {
    const std::lock_guard lock(m_mutex);
    take_answers();
    return m_history.excerpt(payments);
}

void RiskHistory::add(const std::optional<risk::Observation>& payment) {
    if (!payment) return;
    const std::lock_guard lock(m_mutex);
    m_history.add(*payment);
}

void RiskHistory::await_loaded() {
    std::unique_lock lock(m_mutex);
    m_changed.wait_for(lock, risk_load_wait, [this] { return m_usable || m_stopped; });
}

Text RiskHistory::incomplete() {
    const std::int64_t needed_ns = m_host.now_ns() - risk::history_ns;
    const std::lock_guard lock(m_mutex);
    if (!m_problem.empty()) return m_problem;
    return m_history.complete_after() > needed_ns ? risk_limit_text(m_history.complete_after()) : Text();
}

Result<risk::Backtest> backtest_history(Host& host, const risk::RuleSet& rules, std::int64_t from_ns,
                                        const read_model::Cancelled& cancelled) {
    auto reading = host.history().read(PaymentHistory::Needs::actions, cancelled);
    if (!reading) return reading.error();
    std::vector<risk::Observation> payments;
    const auto take = [&, named = rules.names_accounts()](risk::Observation seen, const events::Payment& payment) {
        if (named) risk::add_names(seen, payment, reading->view(), host.facts().shape);
        payments.push_back(std::move(seen));
    };
    const std::int64_t needed_ns = std::max<std::int64_t>(from_ns, 0) - risk::history_ns;
    const auto complete_after_ns = scan_for_risk(*reading, needed_ns, take);
    if (!complete_after_ns) return complete_after_ns.error();
    risk::Backtest result = risk::backtest(rules, std::move(payments), std::max(from_ns, *complete_after_ns), *complete_after_ns);
    result.incomplete = view::cause_text(reading->complete_until());
    if (result.incomplete.empty() && *complete_after_ns > needed_ns) result.incomplete = risk_limit_text(*complete_after_ns);
    return result;
}

}  // namespace indoubt::operators
