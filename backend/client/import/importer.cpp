// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/importer.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <set>
#include <thread>

#include "base/encoding.h"
#include "base/hash.h"
#include "events/iso_status.h"
#include "events/likeness.h"
#include "view/queries/iso_status.h"
#include "client/import/account_places.h"
#include "payments/files/execution_time.h"
#include "client/import/forecast.h"
#include "client/import/import_plan.h"
#include "client/api/retrying_session.h"
#include "payments/files/text.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::workload {

namespace {

using events::LegKind;
using events::Payment;

constexpr std::size_t kOpenBatch = 1000;
constexpr int kJoinedAbortsMost = 3;  // a key may join an abort under way once or twice; then it runs as its own
constexpr std::int64_t kBookedMostMs = 2000;  // how long a row waits until the rows that it depends on are booked
constexpr std::int64_t kFailoverMs = 60000;   // to notice that a gateway has failed, and to continue on another one

struct Answer {
    std::size_t index;
    int attempt;
    base::Result<client::SubmitReply> reply;
};

// Answers come on the session's thread and are taken on the caller's.
class Answers {
  public:
    void put(Answer answer) {
        const std::lock_guard lock(m_mutex);
        m_queue.push_back(std::move(answer));
        m_came.notify_one();
    }
    std::optional<Answer> take(std::int64_t patience_ms) {
        std::unique_lock lock(m_mutex);
        if (!m_came.wait_for(lock, std::chrono::milliseconds(patience_ms), [this] { return !m_queue.empty(); })) return std::nullopt;
        Answer answer = std::move(m_queue.front());
        m_queue.pop_front();
        return answer;
    }

  private:
    std::mutex m_mutex;
    std::condition_variable m_came;
    std::deque<Answer> m_queue;
};

class Import {
  public:
    Import(client::OperatorClient& client, const PaymentFile& file, const ImportOptions& options, Plan plan)
        : m_client(client), m_file(file), m_options(options), m_plan(std::move(plan)) {
        m_report.results.resize(file.orders.size());
        for (auto& payment : m_plan.payments)
            if (payment) payment->by = signer();
    }

    base::Result<ImportReport> run() {
        for (const auto& [node, lines] : m_plan.to_open)
            if (auto opened = open_all(node, lines); !opened) return opened.error();
        for (std::size_t i = 0; i < m_plan.payments.size(); ++i)
            if (!m_plan.payments[i]) settle(i, std::move(m_plan.results[i]));
        if (auto done = pay(); !done) return done.error();
        wait_for_branches();
        for (const OrderResult& result : m_report.results) count(result);
        return std::move(m_report);
    }

  private:
    base::Result<> open_all(base::NodeId node, const std::map<std::string, events::AccountLine>& all) {
        std::vector<events::AccountLine> lines;
        for (auto next = all.begin(); next != all.end();) {
            lines.push_back(next->second);
            if (++next != all.end() && lines.size() < kOpenBatch) continue;
            if (auto opened = open(node, lines); !opened) return opened;
            lines.clear();
        }
        return base::Ok{};
    }

    // All or none, says the participant; one account that is there in another currency is found by halving. It is left as it is, and
    // the payment that named it so is refused by the participant like any other.
    base::Result<> open(base::NodeId node, const std::vector<events::AccountLine>& lines) {
        auto opened = m_client.open_accounts(node, lines, m_options.actor);
        if (opened) {
            m_report.accounts_opened += *opened;
            return base::Ok{};
        }
        if (opened.error().code != base::ErrorCode::failed_precondition)
            return base::Error{opened.error().code, msg("cannot open accounts at %1: %2", node.name(), opened.error().message)};
        if (lines.size() == 1) return base::Ok{};
        const auto middle = lines.begin() + static_cast<std::ptrdiff_t>(lines.size() / 2);
        if (auto first = open(node, {lines.begin(), middle}); !first) return first;
        return open(node, {middle, lines.end()});
    }

    base::Result<> pay() {
        client::Patience patience;  // it ends before ours: a payment that only waits is no lost answer
        patience.end_ms = std::min(patience.end_ms, m_options.patience_ms / 2);
        const auto session = client::patient(m_client.submit_session(), patience);
        const auto info = m_client.info();
        const std::int64_t timeout_ms = m_options.patience_ms + (info && !info->hosts.empty() ? kFailoverMs : 0);
        begin(ImportStage::comparing);
        const auto answered = compare_with_paid(m_client, *session, m_file, m_options, m_plan);
        if (!answered) return answered.error();
        for (const std::size_t i : *answered) settle(i, std::move(m_plan.results[i]));
        const std::vector<Forecast> forecasts = forecast_rows(m_client, m_plan, date_of_ns(m_options.now_ns));
        for (std::size_t i = 0; i < forecasts.size(); ++i) {
            if (!forecasts[i].skipped) continue;
            m_plan.payments[i].reset();
            settle(i, rejection_of(m_file.orders[i], events::iso_reason(forecasts[i].refusal), forecasts[i].reason));
        }
        // Those that are not allowed have their answer.
        if (m_options.answered.contains(base::DoubtKind::duplicate) || !m_plan.allowed.empty()) session->allow(base::DoubtKind::duplicate);
        if (std::ranges::any_of(m_plan.doubts, [](const auto& one) { return one.second.kind == base::DoubtKind::cancelled; }))
            session->allow(base::DoubtKind::cancelled);
        begin(ImportStage::paying);
        sign_file();
        std::vector<int> attempts(m_plan.payments.size(), 0);
        const auto send = [&](std::size_t index) {
            session->submit(*m_plan.payments[index], forecasts[index].ordered ? client::Wait::applied : client::Wait::decided,
                            [answers = m_answers, index, attempt = ++attempts[index]](const base::Result<client::SubmitReply>& reply) {
                                answers->put({index, attempt, reply});
                            });
        };
        std::size_t next = 0, flying = 0;
        std::vector<bool> open(m_plan.payments.size(), false);
        std::set<std::size_t> unfinished;  // ordered rows that were sent and are neither booked nor rejected
        for (;;) {
            for (; next < m_plan.payments.size() && flying < m_options.in_flight_max && !m_options.stop.stop_requested(); ++next) {
                if (!m_plan.payments[next]) continue;
                if (forecasts[next].waits && !unfinished.empty()) break;
                if (forecasts[next].ordered) unfinished.insert(next);
                open[next] = true;
                ++flying;
                send(next);
            }
            if (flying == 0 && (next == m_plan.payments.size() || m_options.stop.stop_requested())) break;
            auto answer = m_answers->take(flying == 0 ? kBookedMostMs : timeout_ms);
            if (!answer && flying > 0) break;
            if (!answer) {
                unfinished.clear();
                continue;
            }
            if (answer->attempt != attempts[answer->index]) continue;
            // The same payment was being aborted for an earlier import: nothing moved, so it may run now.
            if (open[answer->index] && answer->reply && answer->reply->duplicate && answer->reply->outcome == events::Outcome::abort &&
                answer->attempt <= kJoinedAbortsMost) {
                send(answer->index);
                continue;
            }
            if (!answer->reply || answer->reply->applied || answer->reply->outcome != events::Outcome::commit) unfinished.erase(answer->index);
            if (!open[answer->index]) continue;  // decided twice told: the first was taken
            open[answer->index] = false;
            --flying;
            settle(answer->index, result_of(*m_plan.payments[answer->index], m_file.orders[answer->index].position, answer->reply));
        }
        for (std::size_t i = 0; i < m_plan.payments.size(); ++i) {
            if (!m_plan.payments[i] || (i < next && !open[i])) continue;
            OrderResult result;
            result.position = m_file.orders[i].position;
            if (i >= next && m_options.stop.stop_requested()) {
                result = rejection_of(m_file.orders[i], events::iso_reason(events::Refusal::operator_order), msg("the import was stopped before this row; import the file again to pay it"));
                result.not_begun = true;
            } else {
                result.reason = msg("no response for %1 s; importing the file again is safe", timeout_ms / 1000);
            }
            settle(i, std::move(result));
        }
        return base::Ok{};
    }

    // A name that is too long for an order refuses no payment.
    std::string signer() const { return fitted(m_options.actor, base::limits::text_bytes_max); }

    // Each payment names who handed in its file; where people look for what was done, one line stands for all.
    // The file is paid even if that line cannot be written.
    void sign_file() {
        const bool pays = std::any_of(m_plan.payments.begin(), m_plan.payments.end(), [](const auto& payment) { return payment.has_value(); });
        if (!pays || m_options.stop.stop_requested()) return;
        client::OrderRequest line;
        line.action = client::Action::note;
        line.pays_file = true;
        line.actor = signer();
        line.reason = fitted(m_file.name, base::limits::text_bytes_max);
        (void)m_client.order(line);
    }

    // Decided is not booked: a branch that is down does it when it is back, and one that was forced otherwise perhaps never. Each payment
    // is looked at once, and those that are still open again until the time is over.
    void wait_for_branches() {
        if (m_options.booked_ms > 0) begin(ImportStage::booking);
        using Clock = std::chrono::steady_clock;
        const auto until = Clock::now() + std::chrono::milliseconds(m_options.booked_ms);
        std::vector<OrderResult*> open;
        for (OrderResult& result : m_report.results)
            if (result.outcome == OrderOutcome::committed) open.push_back(&result);
        for (bool reached = m_options.booked_ms > 0; reached && !open.empty();) {
            std::erase_if(open, [&](OrderResult* result) {
                const auto transaction = reached ? m_client.show(result->xid) : base::unavailable({});
                reached = reached && (transaction.ok() || transaction.error().code != base::ErrorCode::unavailable);
                if (!transaction.ok() || !*transaction) return false;
                result->decided_ns = (*transaction)->decided_hlc;
                return result->booked = view::ended_paid(**transaction);
            });
            if (open.empty() || Clock::now() >= until) return;
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
        }
    }

    void begin(ImportStage stage) const {
        const auto payments = std::count_if(m_plan.payments.begin(), m_plan.payments.end(), [](const auto& payment) { return payment.has_value(); });
        if (m_options.stage) m_options.stage(stage, static_cast<std::size_t>(payments));
    }

    void settle(std::size_t index, OrderResult result) {
        if (const auto allowed = m_plan.allowed.find(index); allowed != m_plan.allowed.end()) result.earlier = allowed->second.earlier;
        add_remarks(result.remark, m_plan, index);
        const auto can_be_opened = [this](const events::Leg& leg) { return !m_plan.mapping.is_external(leg.node) && !m_plan.account_of(leg); };
        if (const auto& payment = m_plan.payments[index]; payment && result.code == events::iso_reason(events::Refusal::unknown_account))
            m_report.strangers += std::ranges::any_of(payment->legs, can_be_opened);
        result.name_check = m_plan.names[index];
        m_report.results[index] = std::move(result);
        if (m_options.progress) m_options.progress(m_file.orders[index], m_report.results[index]);
    }

    void count(const OrderResult& result) {
        if (result.outcome == OrderOutcome::scheduled)
            ++m_report.scheduled;
        else if (result.duplicate)
            ++m_report.duplicates;
        else if (result.outcome == OrderOutcome::committed)
            ++m_report.committed;
        else if (result.outcome == OrderOutcome::rejected)
            ++m_report.rejected;
        else
            ++m_report.unknown;
        m_report.suspected += result.suspected;
        m_report.accepted += result.outcome != OrderOutcome::rejected;
    }

    client::OperatorClient& m_client;
    const PaymentFile& m_file;
    const ImportOptions& m_options;
    Plan m_plan;
    ImportReport m_report;
    // Shared: an answer may still come after patience ran out.
    std::shared_ptr<Answers> m_answers = std::make_shared<Answers>();
};

}  // namespace

std::string_view word(OrderOutcome outcome) {
    constexpr std::array words{"unknown", "committed", "rejected", "parked"};
    return words.at(static_cast<std::size_t>(outcome));
}

std::string idempotency_key_of(const PaymentOrder& order) {
    std::string all;
    const auto add = [&all](std::string_view part) { (all += std::to_string(part.size()) += ':') += part; };  // lengths keep parts apart
    const auto written = [](const std::string& before, const events::Party& party) { return before.empty() ? party.account : before; };
    for (const auto* part :
         {&order.refs.message_id, &order.refs.payment_information_id, &order.refs.end_to_end_id, &order.refs.instruction_id})
        add(*part);
    add(base::text(order.amount));
    add(written(order.debtor_written, order.debtor));
    add(written(order.creditor_written, order.creditor));
    add(std::to_string(order.position));
    const base::Digest128 digest = base::digest128(all);
    return "import-" + base::hex_number(digest.high) + base::hex_number(digest.low);
}

std::optional<Payment> payment_of(const PaymentOrder& order, const Mapping& mapping, std::int64_t now_ns, OrderResult& rejection) {
    rejection = {};
    rejection.position = order.position;
    const auto reject = [&](std::string_view code, Text reason) {
        rejection = rejection_of(order, code, std::move(reason));
        return std::nullopt;
    };
    if (!order.withheld.empty()) return reject("DS02", order.withheld);
    const std::string today = date_of_ns(now_ns);
    const auto debit_at = mapping.node_of(order.debtor), credit_at = mapping.node_of(order.creditor);
    if (!debit_at || !credit_at) {
        const events::Party& party = debit_at ? order.creditor : order.debtor;
        return reject("RC01", party.bic.empty() ? msg("no participant for an account without BIC; the mapping has default=refuse")
                                                : msg("no participant for BIC %1; the mapping has default=refuse", party.bic));
    }
    const auto leg = [&](base::NodeId node, LegKind kind, const events::Party& party, NumberKind number) {
        const Mapping::Place* known = mapping.placed(party);
        std::string account = known && !known->number.empty() ? known->number : party.account;
        if (const std::string& exact = kind == LegKind::debit ? order.debtor_exact : order.creditor_exact; !exact.empty() && mapping.is_external(node))
            account = exact;
        return events::Leg{node, kind, account, order.amount, known ? known->bank : bank_of(party, number)};
    };
    for (const events::Party* party : {&order.debtor, &order.creditor})
        if (const Mapping::Place* known = mapping.placed(*party); known && !known->refusal.empty())
            return reject("AC01", msg("no account %1: %2 (%3)", shown_account(party->account), known->refusal, order.where));
    const events::Leg debit = leg(*debit_at, LegKind::debit, order.debtor, order.debtor_number), credit = leg(*credit_at, LegKind::credit, order.creditor, order.creditor_number);
    if (debit.node == credit.node && debit.name() == credit.name())  // however its bank was spelt
        return reject("AC03", msg("debtor and creditor are the same account"));
    Payment payment;
    payment.idempotency_key = idempotency_key_of(order);
    payment.refs = order.refs;
    payment.source_row = order.source_row;
    payment.debtor = order.debtor;
    payment.creditor = order.creditor;
    // Earlier payments are stored, and so compared, under the account's number.
    for (events::Party* party : {&payment.debtor, &payment.creditor})
        if (const Mapping::Place* known = mapping.placed(*party); known && known->by_alias) party->account = known->number;
    if (mapping.is_external(debit.node)) payment.debtor.account = debit.account;
    if (mapping.is_external(credit.node)) payment.creditor.account = credit.account;
    payment.amount = order.amount;
    payment.execution_date = order.execution_date;
    payment.legs = {debit, credit};
    payment.remark = order.remark;
    if (!order.execution_date.empty() && order.execution_date < today)
        client::add_clause(payment.remark, msg("execution date %1 is past: paid today", order.execution_date));
    if (order.execution_date > today && !is_start_of_day(order.execution_time))
        client::add_clause(payment.remark, msg("paid when its day begins, not at %1", order.execution_time));
    if (order.execution_date >= today) payment.due_at_ns = end_of_day_ns(order.execution_date);
    rejection.remark = payment.remark;
    return events::with_date(payment);
}

base::Result<Mapping> mapping_of(client::OperatorClient& client) {
    const auto info = client.info();
    if (!info) return info.error();
    return Mapping(info->shape);
}

base::Result<ImportReport> import_payments(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping,
                                           const ImportOptions& options) {
    if (options.stage) options.stage(ImportStage::accounts, file.orders.size());
    auto plan = plan_of(client, file, mapping, options);
    if (!plan) return plan.error();
    return Import(client, file, options, std::move(*plan)).run();
}

}  // namespace indoubt::workload
