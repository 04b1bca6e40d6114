// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/order_call.h"

#include <algorithm>

#include "service/actions/approvals.h"
#include "service/actions/earlier_actions.h"
#include "service/actions/order_steps.h"
#include "service/actions/remarks.h"
#include "service/convert/convert.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

namespace {

using grpc::Status;

// "...; somebody was first: Mara delivered it 0.4 s before you"
std::string with_first(const std::string& text, const ActionSerializer::Act& first, std::int64_t came_ns) {
    constexpr std::int64_t tenth_ns = 100'000'000;
    const std::int64_t tenths = std::max(came_ns - first.came_ns, std::int64_t{0}) / tenth_ns;
    const std::string time = std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s";
    switch (first.action) {
        case Action::abort:
            return text + "; somebody was first: " + first.by + " aborted it " + time + " before you";
        case Action::force_commit:
            return text + "; somebody was first: " + first.by + " resolved it to COMMIT " + time + " before you";
        case Action::force_rollback:
            return text + "; somebody was first: " + first.by + " resolved it to ROLLBACK " + time + " before you";
        case Action::forget:
            return text + "; somebody was first: " + first.by + " had it forgotten " + time + " before you";
        case Action::retry:
            return text + "; somebody was first: " + first.by + " had it sent again " + time + " before you";
        case Action::refuse:
            return text + "; somebody was first: " + first.by + " had it refused " + time + " before you";
        case Action::compensate:
            return text + "; somebody was first: " + first.by + " compensated it " + time + " before you";
        default:
            return text + "; somebody was first: " + first.by + " delivered it " + time + " before you";
    }
}

// Nothing is left for the second order after the first: it is the same one, or the branch is forced already, whichever way.
bool leaves_nothing(Action done, Action wanted) {
    const auto forces = [](Action one) { return one == Action::force_commit || one == Action::force_rollback; };
    return done == wanted || (forces(done) && forces(wanted));
}

// Somebody else has done each of these steps. Unless it has to be `exactly` the same, what leaves nothing of a step to do counts, too.
bool did_all(const ActionSerializer::Act& first, const std::vector<OrderStep>& steps, bool exactly) {
    return std::all_of(steps.begin(), steps.end(), [&](const OrderStep& step) {
        return std::any_of(first.steps.begin(), first.steps.end(), [&](const OrderStep& one) {
            return one.node == step.node && (exactly ? one.kind == step.kind : leaves_nothing(one.kind, step.kind));
        });
    });
}

// The same where no plan came of the order: perhaps because of what the first has done.
bool left_nothing(const ActionSerializer::Act& first, Action action, std::optional<NodeId> branch) {
    return leaves_nothing(first.action, action) &&
           (!branch || std::any_of(first.steps.begin(), first.steps.end(), [&](const OrderStep& one) { return one.node == *branch; }));
}

// Somebody else has ordered the same so lately that whoever orders it now cannot have known, and the view may not know either.
std::optional<base::Error> done_just_now(const std::optional<ActionSerializer::Act>& first, const std::string& actor, std::int64_t came_ns,
                                         const OrderPlan& plan) {
    constexpr std::int64_t at_once_ns = 2'000'000'000;
    if (!first || first->by == actor || came_ns - first->ended_ns > at_once_ns || !did_all(*first, plan.steps, true)) return std::nullopt;
    const std::string done_already("it is done already");
    return base::failed_precondition(with_first(done_already, *first, came_ns));
}

// Two people at once: whoever comes second learns what the first has done. `first`: that act; null: it left something to do.
base::Error with_last_order(base::Error error, const view::Transaction& payment, const std::string& actor,
                            const ActionSerializer::Act* first, std::int64_t came_ns) {
    constexpr std::int64_t a_minute_ns = 60'000'000'000;
    if (error.code == base::ErrorCode::failed_precondition && first && first->by != actor && came_ns - first->ended_ns < a_minute_ns)
        return {error.code, with_first(error.message, *first, came_ns), error.reason};
    const auto& last = payment.order;
    if (error.code != base::ErrorCode::failed_precondition || !last || last->actor.empty() || last->actor == actor) return error;
    if (last->action.empty() || last->action == events::word(Action::note) || last->action == events::word(Action::claim)) return error;
    return {error.code, error.message + "; the last order for it was \"" + last->action + "\" by " + last->actor, error.reason};
}

}  // namespace

Status order(const ActionContext& action_context, const Caller& caller, const v1::OrderRequest& request, v1::OrderReply& reply) {
    Host& host = action_context.host;
    if (request.action() == v1::ORDER_ACTION_UNSPECIFIED || !v1::OrderAction_IsValid(request.action()))
        return to_status(base::invalid_argument("action: name what to do"));
    if (request.actor().empty()) return to_status(base::invalid_argument("actor: an order needs a name that stands for it"));
    auto note = note_of(requester_of(request), {});
    if (!note) return to_status(note.error());
    auto action = static_cast<Action>(request.action());
    if (events::is_remark(action)) return remark(action_context, request, *note, reply);
    if (request.look_again_ns() != 0) return to_status(base::invalid_argument("look_again_ns: goes with a note, a claim or a release"));
    auto xid = own_xid(host, request.xid());
    if (!xid) return to_status(xid.error());
    std::optional<NodeId> branch;
    if (!request.branch().empty()) {
        auto named = node_named(request.branch(), "branch");
        if (!named) return to_status(named.error());
        branch = *named;
    }
    const std::int64_t came_ns = host.now_ns();  // before it waits for whoever is at work on the payment
    const Turns::Turn turn(action_context.payments.turns, *xid, order_answer_most);
    if (action == events::OrderKind::approve_request && !host.hub().catch_up())  // an approval rests on the facts of now
        return to_status(base::unavailable("the cluster is busy, and what is known of the payment is seconds old; repeat it in a moment"));
    auto known = known_payment(action_context, *xid);
    if (!known) return to_status(known.error());
    const view::Transaction& transaction = **known;
    action = meant_by(action, branch, transaction);
    const Approvals second(action_context, caller, transaction, *note);
    if (action == events::OrderKind::approve_request || action == events::OrderKind::decline_request) {
        if (!turn.mine()) return to_status(base::unavailable("somebody else is at work on this payment; look again, and repeat it then"));
        return action == events::OrderKind::approve_request ? second.approve(request.asked_hlc(), reply)
                                                            : second.decline(request.asked_hlc(), reply);
    }
    const bool forces = action == Action::force_commit || action == Action::force_rollback;
    const events::Asked asked{action, branch.value_or(NodeId())};
    if (forces) {
        const auto before = asked_before(host, *note, asked, *xid);
        if (!before) return to_status(before.error());
        if (*before) return second.repeated(asked, reply);
    }
    const auto before = answered_before(host, *note, action, branch, transaction);
    if (!before) return to_status(before.error());
    if (*before) return tell(host, action, (*before)->done, {}, (*before)->missed, reply);
    const auto first = action_context.payments.last_act(*xid);
    const auto refused = [&](const base::Error& error, bool left_nothing_to_do) {
        return to_status(with_last_order(error, transaction, note->actor, left_nothing_to_do ? &*first : nullptr, came_ns));
    };
    auto plan = plan_order(action, branch, request.reason(), transaction, host.nodes());
    if (!plan) return refused(plan.error(), first && left_nothing(*first, action, branch));
    if (const auto done = done_just_now(first, note->actor, came_ns, *plan)) return to_status(*done);
    if (forces)
        if (const auto above = action_context.people.second_above(transaction)) return second.ask(asked, *above);
    const Status status = carry_out(host, action, *note, transaction, *plan, reply);
    if (!status.ok()) return refused(to_error(status), first && did_all(*first, plan->steps, false));
    note->action = events::word(action);
    action_context.payments.wrote(host, transaction, *note);
    std::erase_if(plan->steps, [&](const OrderStep& step) {
        return std::find(reply.missed().begin(), reply.missed().end(), step.node.name()) != reply.missed().end();
    });
    action_context.payments.acted(*xid, {note->actor, action, std::move(plan->steps), came_ns, host.now_ns()});
    return status;
}

}  // namespace indoubt::operators
