// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/remarks.h"

#include <algorithm>

#include "events/hand_over.h"
#include "service/actions/earlier_actions.h"
#include "service/actions/order_steps.h"
#include "service/convert/convert.h"
#include "service/host/act_parts.h"
#include "service/host/coverage.h"
#include "service/host/operator_notes.h"
#include "view/fold/awaited.h"

namespace indoubt::operators {

namespace {

using grpc::Status;

// Somebody else has claimed it so lately that whoever claims it now cannot have known. The first has it; who still wants it asks again.
std::optional<base::Error> claimed_just_now(const ActionContext& action_context, const view::Transaction& transaction,
                                            const std::string& actor) {
    constexpr std::int64_t just_now_ns = 2'000'000'000;
    if (transaction.claimed_by.empty() || transaction.claimed_by == actor) return std::nullopt;
    std::int64_t since_hlc = action_context.payments.claimed_ns(transaction.xid);
    for (const auto& event : action_context.host.hub().events_of(transaction.xid)) {
        const auto* record = event.record();
        if (record && record->kind == events::RecordKind::order && record->order && record->order->action == events::word(Action::claim))
            since_hlc = std::max(since_hlc, event.hlc);
    }
    if (action_context.host.now_ns() - since_hlc > just_now_ns) return std::nullopt;
    return base::failed_precondition(transaction.claimed_by + " has claimed it just now; to take it over, claim it again in a moment");
}

// Only who has a payment lets it go: of whoever has it since, they are told.
Result<> may_release(const view::Transaction& transaction, const std::string& actor) {
    const std::string& owner = transaction.claimed_by;
    if (owner == actor) return base::Ok{};
    if (owner.empty()) return base::failed_precondition("nobody has claimed it: there is nothing to release");
    return base::failed_precondition(owner + " has claimed it, and releases it; to take it over, claim it");
}

// As a claim or a release stands in the log: whoever had the payment before reads there who has it now, and why.
Result<events::OperatorNote> handed_over(const ActionContext& action_context, const view::Transaction& transaction,
                                         events::OperatorNote note) {
    if (note.action == events::word(events::OrderKind::release_claim)) {
        if (auto may = may_release(transaction, note.actor); !may) return may.error();
        return events::release_as_written(std::move(note));
    }
    if (const auto taken = claimed_just_now(action_context, transaction, note.actor)) return *taken;
    if (transaction.claimed_by != note.actor) note.reason = events::text(events::TakeOver{transaction.claimed_by, note.reason});
    return note;
}

}  // namespace

// Who, when and why, in the log of one node that is up: the coordinator, or a branch of the payment. No machine hears of it.
grpc::Status remark(const ActionContext& action_context, const v1::OrderRequest& request, const events::OperatorNote& by,
                    v1::OrderReply& reply) {
    Host& host = action_context.host;
    const bool pays_file = request.action() == v1::ORDER_ACTION_NOTE && request.pays_file();
    const bool of_payment = request.action() != v1::ORDER_ACTION_UNMASK && !pays_file;
    if (request.look_again_ns() != 0 && (!of_payment || request.look_again_ns() < events::OperatorNote::look_no_more))
        return to_status(base::invalid_argument("look_again_ns: a time at which somebody should look at a payment again"));
    if (request.action() == v1::ORDER_ACTION_NOTE && request.reason().empty() && request.look_again_ns() == 0)
        return to_status(base::invalid_argument("reason: a note needs words"));
    Xid xid;
    view::TransactionPtr transaction;
    std::optional<Turns::Turn> turn;
    if (of_payment) {
        auto named = own_xid(host, request.xid());
        if (!named) return to_status(named.error());
        xid = *named;
        if (request.action() == v1::ORDER_ACTION_CLAIM || request.action() == v1::ORDER_ACTION_RELEASE)
            turn.emplace(action_context.payments.turns, xid, order_answer_most);
        auto known = known_payment(action_context, xid);
        if (!known) return to_status(known.error());
        transaction = std::move(known).value();
    }
    std::optional note(by);
    note->look_again_ns = request.look_again_ns();
    note->action = pays_file ? "pay file" : events::word(static_cast<Action>(request.action()));
    const auto before = of_payment ? written_before(host, *note, xid) : Result<std::optional<NodeId>>(std::nullopt);
    if (!before) return to_status(before.error());
    if (*before) {
        reply.set_text("done: written down at " + (*before)->name());
        cover(host, **before, *reply.mutable_coverage());
        return Status::OK;
    }
    if (note->look_again_ns > 0 && note->look_again_ns <= host.now_ns())
        return to_status(base::invalid_argument("look_again_ns: that time is over; name one that is ahead"));
    if (note->look_again_ns > 0 && !transaction->open() && !transaction->forced_open() && !view::waits_for_a_person(*transaction))
        return to_status(
            base::failed_precondition("the payment is over, and in no list of what waits: nobody would be told to look at it again"));
    if (turn) {
        auto written = handed_over(action_context, *transaction, *note);
        if (!written) return to_status(written.error());
        *note = std::move(*written);
    }
    const auto node = write_down(host, xid, transaction.get(), *note);
    if (!node) return to_status(node.error());
    if (turn) action_context.payments.wrote(host, *transaction, *note);
    reply.set_text("done: written down at " + node->name());
    host.hub().catch_up();
    cover(host, *node, *reply.mutable_coverage());
    return Status::OK;
}

}  // namespace indoubt::operators
