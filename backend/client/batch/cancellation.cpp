// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/cancellation.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "client/api/operator_client.h"
#include "events/likeness.h"
#include "events/series.h"
#include "view/advice/cancellation.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"

namespace indoubt::batch {

base::Result<client::TransactionList> payments_matching(client::OperatorClient& client, const std::string& filter,
                                                        const std::string& actor) {
    std::vector<view::TransactionPtr> rows;
    auto found = client.export_payments({.filter = filter, .actor = actor, .scope = view::Scope::payments}, [&rows](const auto& page) {
        rows.append_range(page);
        return true;
    });
    if (found) found->transactions = std::move(rows);
    return found;
}

std::string day_to_pay(const view::Transaction& row) {
    if (row.payment && !row.payment->execution_date.empty()) return row.payment->execution_date;
    return events::date_text(events::day_of_ns(view::submitted_hlc(row)));
}

void CancelPlan::Total::add(const events::Payment& payment) {
    ++payments;
    events::add(money, payment.amount.currency, payment.amount.minor);
}

// Of a whole series, the latest row counts, and the earlier ones are left out.
CancelPlan plan_cancellation(const std::vector<view::TransactionPtr>& rows, view::CancelExtent extent) {
    static const events::Payment unknown;
    std::vector<view::TransactionPtr> newest_first = rows;
    std::ranges::stable_sort(newest_first, std::greater(), [](const view::TransactionPtr& row) { return view::submitted_hlc(*row); });
    CancelPlan plan;
    std::set<std::string_view> seen;
    for (const view::TransactionPtr& row : newest_first) {
        const events::Payment& payment = row->payment ? *row->payment : unknown;
        const bool is_series = payment.recurrence && extent == view::CancelExtent::series;
        const bool is_paid = (view::is_paid(*row) || view::is_dismissed(*row)) && !is_series;
        const Text why = is_paid ? msg("it is already paid") : advice::why_not_cancellable(*row, extent);
        if (!is_series && view::cancel_state_of(*row) == view::CancelState::cancelled) {
            plan.already_cancelled.add(payment);
        } else if (!why.empty()) {
            plan.skipped[why.english()].add(payment);
            plan.lacks_extent =
                plan.lacks_extent || (!is_paid && extent == view::CancelExtent::unspecified && advice::needs_extent(payment));
        } else if (seen.insert(is_series ? events::series_key(payment.idempotency_key) : payment.idempotency_key).second) {
            plan.keys.push_back(payment.idempotency_key);
            plan.total.add(payment);
            plan.by_day_and_status[{day_to_pay(*row), view::status_of(*row, 0)}].add(payment);
        }
    }
    return plan;
}

std::size_t Cancelled::count(view::CancelState state) const {
    return static_cast<std::size_t>(std::ranges::count(results, state, &view::CancelResult::state));
}

// Each call has a new idempotency key, because cancelling a payment twice changes nothing.
Cancelled run_cancellation(client::OperatorClient& client, const std::vector<std::string>& keys, view::CancelExtent extent,
                           const Intent& intent, const std::function<bool(std::size_t)>& go_on) {
    Cancelled done;
    for (const auto part : std::views::chunk(keys, view::cancelled_at_once_max)) {
        const auto reply =
            go_on(done.results.size())
                ? client::cancel_payments(client, {{std::from_range, part}, extent, intent.actor, intent.reason, intent.ticket})
                : base::unavailable(msg("it was interrupted"));
        if (!reply) return {std::move(done.results), reply.error()};
        done.results.append_range(reply->results);
    }
    return done;
}

}  // namespace indoubt::batch
