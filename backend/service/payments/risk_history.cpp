// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/risk_history.h"

#include <utility>

#include "storage/read_model/actions.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::seconds risk_load_wait{3}, risk_load_retry{1};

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

// Visits the payments after `after_ns`, up to the limit, and then the separate labels. Returns the time after which none was left out.
Result<std::int64_t> scan_for_risk(HistoryReading& reading, std::int64_t after_ns, const std::function<void(risk::Observation)>& visit) {
    std::vector<risk::Observation> labels;
    std::int64_t complete_after_ns = risk::before_all_ns;
    std::size_t count = 0;
    view::PaymentQuery query{{}, {&reading.view(), reading.now_hlc(), view::local_zone, {}}, {view::SortField::begun, true}};
    const auto take = [&](const view::TransactionPtr& row) {
        if (row->begun_hlc <= after_ns) return false;
        auto seen = risk::observe(*row, false);
        const bool beyond_limit = count >= risk::history_payments_max;
        if (!seen || (beyond_limit && (row->begun_hlc > complete_after_ns || seen->label == events::FraudLabel::none))) return true;
        seen->label_only = seen->label_only || beyond_limit;
        if (seen->label_only)
            labels.push_back(std::move(*seen));
        else
            visit(std::move(*seen));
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
        if (auto seen = risk::observe(row)) visit(std::move(*seen));
    for (risk::Observation& seen : labels) visit(std::move(seen));
    return complete_after_ns;
}

Text risk_limit_text(std::int64_t complete_after_ns) {
    return msg("only the latest %1 payments are used, which go back to %2", risk::history_payments_max,
               view::time_text(complete_after_ns, view::local_zone));
}

}  // namespace

RiskHistory::RiskHistory(Host& host)
    : m_host(host),
      m_problem(msg("the past payments are still being read")),
      m_loader(host.clock(), "risk-history", base::PeriodicTask::on_request, [this] { load(); }) {
    m_history.set_complete_after(risk::after_all_ns);
    host.hub().set_record_observer([this](const view::View& view, const events::Event& event) { follow(view, event); });
    m_loader.wake();
}

void RiskHistory::stop() {
    if (const std::lock_guard lock(m_mutex); std::exchange(m_stopped, true)) return;
    m_changed.notify_all();
    m_host.hub().set_record_observer({});
    m_loader.stop();
}

// After a failover, a coordinator's log may be unavailable for long. The known payments and labels are used in the meantime, but nothing
// is concluded from the absence of a payment.
Result<> RiskHistory::read_past() {
    auto reading = m_host.history().read(PaymentHistory::Needs::actions, [this] { return m_loader.stopping(); });
    if (!reading) return reading.error();
    const bool complete = reading->has_every_payment();
    if (complete || (reading->caught_up() && !m_usable)) {
        const auto after_ns =
            scan_for_risk(*reading, m_host.now_ns() - risk::history_ns, [this](risk::Observation seen) { add(std::move(seen)); });
        if (!after_ns) return after_ns.error();
        const std::lock_guard lock(m_mutex);
        m_history.set_complete_after(complete ? *after_ns : reading->now_hlc());
        m_usable = true;
    }
    return complete ? Result<>(base::Ok{}) : base::unavailable(view::cause_text(reading->complete_until()));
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
    } else if (record.kind == events::RecordKind::scheduled_over && record.order) {
        auto row = view.scheduled(record.idempotency_key);
        if (!row) return;
        row->over = std::make_shared<const events::Record>(record);
        row->over_hlc = event.hlc;
        add(risk::observe(*row));
    }
}

events::Assessment RiskHistory::assess(const risk::RuleSet& rules, const risk::Observation& payment) {
    const std::lock_guard lock(m_mutex);
    events::Assessment assessment = rules.assess(payment, m_history);
    m_history.add(payment);
    return assessment;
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
    const auto complete_after_ns = scan_for_risk(*reading, std::max<std::int64_t>(from_ns, 0) - risk::history_ns,
                                                 [&](risk::Observation seen) { payments.push_back(std::move(seen)); });
    if (!complete_after_ns) return complete_after_ns.error();
    risk::Backtest result = risk::backtest(rules, std::move(payments), std::max(from_ns, *complete_after_ns), *complete_after_ns);
    result.incomplete = view::cause_text(reading->complete_until());
    if (result.incomplete.empty() && *complete_after_ns != risk::before_all_ns) result.incomplete = risk_limit_text(*complete_after_ns);
    return result;
}

}  // namespace indoubt::operators
