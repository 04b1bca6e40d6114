// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/scheduled_actions.h"

#include <algorithm>
#include <chrono>

#include "base/text.h"
#include "events/references.h"
#include "service/host/barrier.h"

namespace indoubt::operators {
namespace {

constexpr auto leader_pause = std::chrono::milliseconds(50);

// Prefers a payment that is still scheduled, and otherwise the one that left the schedule last.
Result<view::ScheduledRow> scheduled_named(const view::View& view, const std::string& name) {
    if (name.empty()) return base::invalid_argument(msg("payment: specify an idempotency key or a reference"));
    if (auto row = view.scheduled(name)) return *row;
    std::vector<view::ScheduledRow> waiting, over;
    for (auto& row : view.scheduled())
        if (events::is_named(row.payment()->refs, name)) (row.over ? over : waiting).push_back(std::move(row));
    if (waiting.size() > 1) {
        std::vector<Text> keys;
        for (std::size_t i = 0; i < std::min<std::size_t>(waiting.size(), 4); ++i) keys.push_back(base::verbatim(waiting[i].key()));
        return base::failed_precondition(msg("'%1' matches %2 scheduled payments; specify one by its key: %3", name, waiting.size(),
                                             base::join(keys) + (waiting.size() > 4 ? " ..." : "")));
    }
    if (!waiting.empty()) return waiting.front();
    if (over.empty()) return base::not_found(msg("no scheduled payment matches '%1'", name));
    return *std::max_element(over.begin(), over.end(), [](const auto& a, const auto& b) { return a.over_hlc < b.over_hlc; });
}

// The node that holds the schedule may not know that the payment has begun: an earlier incarnation may have started it, and another
// node may have finished it since.
view::TransactionPtr begun_as(const view::View& view, const std::string& key) {
    using view::PaymentState;
    for (std::size_t i = view.size(); i-- > 0;) {
        const view::Transaction& one = view.at(i);
        const bool aborts = one.state == PaymentState::aborting || one.state == PaymentState::aborted;
        if (!aborts && one.payment && one.payment->idempotency_key == key) return view.find(one.xid);
    }
    return nullptr;
}

base::Error paid_already(const Xid& xid) {
    return base::failed_precondition(
        msg("the scheduled payment was already executed as %1; only a reverse payment can return the money", xid.short_text()));
}

}  // namespace

Result<WithdrawnPayment> withdraw_scheduled(Host& host, const Requester& by, const std::string& name) {
    if (by.actor.empty()) return actor_missing();
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required to cancel a scheduled payment"));
    const auto note = note_of(by, msg("withdraw parked"));
    if (!note) return note.error();
    if (const auto current = await_barrier(host); !current) return current.error();
    auto row = host.hub().with_view([&](const view::View& view) { return scheduled_named(view, name); });
    if (!row)  // An unreachable coordinator may have it.
        if (const auto heard = require_reachable(host, &view::NodeRow::coordinator); !heard) return heard.error();
    if (!row) return row.error();
    if (row->end() == events::ParkedEnd::started) return paid_already(row->xid());
    const view::View payments = host.hub().snapshot();
    if (const auto begun = begun_as(payments, row->key())) {
        if (begun->state == view::PaymentState::committing || begun->state == view::PaymentState::committed)
            return paid_already(begun->xid);
        return base::failed_precondition(msg("the scheduled payment is being executed now; `indoubtctl tx abort` may still stop it"));
    }
    const auto until = host.clock().now() + order_answer_most;
    for (;;) {
        auto first = first_answer();
        if (auto sent = host.withdraw_scheduled(row->key(), *note, std::move(first.callback)); !sent) return sent.error();
        if (first.future.wait_for(until - host.clock().now()) != std::future_status::ready)
            return base::Error{base::ErrorCode::deadline_exceeded,
                               msg("the action was accepted but has not completed yet; check the result before retrying")};
        const auto answer = first.future.get();
        if (answer.code == base::ErrorCode::ok) break;
        const bool no_leader = answer.refusal == events::Refusal::not_leader || answer.refusal == events::Refusal::deposed;
        if (!no_leader || host.clock().now() + leader_pause > until) return base::Error{answer.code, answer.text};
        host.clock().sleep_for(leader_pause);
    }
    const std::string key = row->key();
    host.hub().catch_up();
    const auto now = host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    return WithdrawnPayment{now ? *now : *row, row->node};
}

}  // namespace indoubt::operators
