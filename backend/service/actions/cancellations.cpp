// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/cancellations.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>

#include "events/loan.h"
#include "events/notes.h"
#include "events/series.h"
#include "service/access/permissions.h"
#include "service/actions/cancelled_schedule.h"
#include "service/actions/scheduled_actions.h"
#include "service/history/payment_history.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "service/host/operator_notes.h"
#include "view/advice/cancellation.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_rows.h"
#include "view/queries/payment_status.h"
#include "view/queries/request_rows.h"

namespace indoubt::operators {
namespace {

// Finds payments by their keys in one state of the history.
class KeyedPayments {
  public:
    static Result<KeyedPayments> read(Host& host) {
        if (const auto current = await_barrier(host); !current) return current.error();
        auto reading = host.history().read(PaymentHistory::Needs::actions);
        if (const auto grouped = reading ? reading->group() : reading.error(); !grouped) return grouped.error();
        return KeyedPayments(std::move(reading).value());
    }

    Result<view::TransactionPtr> find(const std::string& key) {
        auto rows = m_reading.related(key);
        if (!rows) return rows.error();
        // The view has a stored payment even while the history is being rebuilt.
        if (const auto stored = m_reading.caught_up() ? std::nullopt : m_reading.view().scheduled(key))
            if (auto row = view::request_row(*stored); std::ranges::count(*rows, row->xid, &view::Transaction::xid) == 0)
                rows->push_back(std::move(row));
        if (view::TransactionPtr meant = view::meant_payment(view::payments_with_key(*rows, key))) return meant;
        const Text unknown = msg("no payment has the idempotency key \"%1\"", base::beginning(key, base::limits::text_bytes_max));
        if (m_reading.has_every_payment()) return base::not_found(unknown);
        return base::unavailable(msg("%1, but %2; try again in a few seconds", unknown, view::cause_text(m_reading.complete_until())));
    }

    Result<view::TransactionPtr> to_cancel(const std::string& key, view::CancelExtent extent) {
        auto row = find(key);
        if (row && (*row)->payment->recurrence && extent == view::CancelExtent::series)
            if (const auto current = waiting_keys().find(events::series_key(key)); current != waiting_keys().end())
                row = find(current->second);
        if (!row) return row;
        const Text why = advice::why_not_cancellable(**row, extent);
        if (why.empty()) return row;
        const bool lacks_extent = extent == view::CancelExtent::unspecified && advice::needs_extent(*(*row)->payment);
        return base::Error{lacks_extent ? base::ErrorCode::invalid_argument : base::ErrorCode::failed_precondition,
                           msg("\"%1\" cannot be cancelled, because %2; nothing was done", key, why)};
    }

  private:
    explicit KeyedPayments(HistoryReading reading) : m_reading(std::move(reading)) {}

    // The latest payment of each series that waits or was cancelled, by the key of the series.
    const std::map<std::string, std::string, std::less<>>& waiting_keys() {
        if (m_waiting) return *m_waiting;
        m_waiting.emplace();
        for (const view::ScheduledRow& row : m_reading.view().scheduled())
            if (row.payment()->recurrence && (!row.over || row.end() == events::ParkedEnd::withdrawn))
                m_waiting->insert_or_assign(std::string(events::series_key(row.key())), row.key());
        return *m_waiting;
    }

    HistoryReading m_reading;
    std::optional<std::map<std::string, std::string, std::less<>>> m_waiting;
};

bool is_too_late(const view::Transaction& row) { return view::is_paid(row) || view::is_dismissed(row); }

// The history is read again, so that the answer is what GetPayment says. If it cannot tell, nothing is promised.
view::CancelResults results_of(Host& host, const std::vector<view::TransactionPtr>& before) {
    auto payments = KeyedPayments::read(host);
    view::CancelResults all;
    for (const view::TransactionPtr& known : before) {
        const auto now = payments ? payments->find(known->payment->idempotency_key) : payments.error();
        const view::TransactionPtr& row = now ? *now : known;
        const view::CancelState logged = now ? view::cancel_state_of(*row) : view::CancelState::none;
        const view::CancelState state = is_too_late(*row)                   ? view::CancelState::too_late
                                        : logged == view::CancelState::none ? view::CancelState::cancelling
                                                                            : logged;
        Text text = advice::cancellation_text(*row, state);
        if (advice::needs_extent(*row->payment) && !events::is_instalment(*row->payment))
            text = is_series_cancelled(host, row->payment->idempotency_key) ? msg("%1 No later payment of the series will be made.", text)
                                                                            : msg("%1 The later payments are not cancelled.", text);
        all.results.push_back({row, state, std::move(text)});
    }
    return all;
}

}  // namespace

Result<> authorise_cancellation(const Users& users, const Caller& caller, const view::Transaction& row) {
    const bool is_loan = events::is_of_loan(*row.payment);
    return authorise(users, caller, {row.open() && !is_loan ? Right::submit | Right::resolve : unsigned{Right::submit}, is_loan});
}

Result<> audit_and_cancel(Host& host, const events::OperatorNote& by, const std::vector<view::TransactionPtr>& rows,
                          std::vector<std::string> series) {
    const Text reason = by.facts.comment.empty() ? by.reason : by.facts.comment;
    const auto audit = [&](const view::Transaction* attempt, const Text& action) {
        const events::OperatorNote note = events::with_facts({by.actor, {}, by.ticket, cut_to(action, base::limits::text_bytes_max), {}},
                                                             {.kind = events::NoteKind::cancellation, .comment = reason});
        const bool has_writer = attempt && writer_of(host, attempt);
        return write_down(host, has_writer ? attempt->xid : Xid(), has_writer ? attempt : nullptr, note);
    };
    std::vector<std::string> keys;
    std::vector<std::string_view> stored;  // They share one record, because the rows of a payroll would bury all other actions.
    for (const view::TransactionPtr& row : rows) {
        const std::string& key = row->payment->idempotency_key;
        if (!is_too_late(*row)) keys.push_back(key);
        if (row->stored)
            stored.push_back(key);
        else if (const auto written = audit(row.get(), msg("cancel %1", key)); !written)
            return written.error();
    }
    if (!stored.empty())
        if (const auto written =
                audit(nullptr, stored.size() == 1 ? msg("cancel %1", stored[0]) : msg("cancel %1 payments", stored.size()));
            !written)
            return written.error();
    return log_cancellation(host, {by.actor, reason, by.ticket}, std::move(keys), std::move(series));
}

Result<view::TransactionPtr> row_to_cancel(Host& host, const std::string& key, view::CancelExtent extent) {
    auto payments = KeyedPayments::read(host);
    return payments ? payments->to_cancel(key, extent) : payments.error();
}

static Result<std::vector<view::TransactionPtr>> rows_to_cancel(Host& host, const Users& users, const Caller& caller,
                                                                const CancelOrder& order) {
    if (order.by.reason.empty()) return base::invalid_argument(msg("reason: required to cancel a payment"));
    if (order.keys.empty() || order.keys.size() > view::cancelled_at_once_max)
        return base::invalid_argument(msg("payments: specify between 1 and %1 idempotency keys", view::cancelled_at_once_max));
    auto payments = KeyedPayments::read(host);
    if (!payments) return payments.error();
    std::vector<view::TransactionPtr> rows;
    for (const std::string& key : order.keys) {
        auto row = payments->to_cancel(key, order.extent);
        if (!row) return row.error();
        const bool is_repeated = cancellation_of(host, (*row)->payment->idempotency_key) && !(*row)->payment->recurrence;
        if (const auto allowed = is_repeated ? base::Ok{} : authorise_cancellation(users, caller, **row); !allowed) return allowed.error();
        rows.push_back(std::move(row).value());
    }
    return rows;
}

Result<view::CancelResults> cancel_payments(Host& host, const Users& users, ActionPipeline& actions, const Caller& caller,
                                            const CancelOrder& order) {
    const auto note = signed_note_of(order.by, {});
    const auto rows = note ? rows_to_cancel(host, users, caller, order) : note.error();
    if (!rows) return rows.error();

    std::vector<view::TransactionPtr> fresh;
    std::vector<std::string> series;
    std::set<std::string_view> seen;
    for (const view::TransactionPtr& row : *rows) {
        const events::Payment& payment = *row->payment;
        const std::string& key = payment.idempotency_key;
        if (!seen.insert(key).second) continue;
        if (events::is_instalment(payment)) {                         // Its interest is written off.
            const bool is_repeated = is_series_cancelled(host, key);  // A crash may have interrupted the write-off.
            if (const auto ended = cancel_loan(host, users, caller, order.by, key); !ended && !is_repeated) return ended.error();
            continue;
        }
        const bool ends_series = payment.recurrence && order.extent == view::CancelExtent::series && !is_series_cancelled(host, key);
        if (ends_series) series.emplace_back(events::series_key(key));
        if (ends_series || (!is_too_late(*row) && view::cancel_state_of(*row) == view::CancelState::none)) fresh.push_back(row);
    }
    if (const auto logged = fresh.empty() ? base::Ok{} : audit_and_cancel(host, *note, fresh, std::move(series)); !logged)
        return logged.error();

    // What is not done by then continues in the background.
    const auto until = host.clock().now() + std::chrono::seconds(10);
    host.hub().refresh();
    for (const view::TransactionPtr& row : *rows)
        if (row->open() && host.clock().now() < until) actions.finish_intent(row->xid);
    (void)withdraw_cancelled(host, seen);
    return results_of(host, *rows);
}

}  // namespace indoubt::operators
