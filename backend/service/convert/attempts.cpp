// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/convert/attempts.h"

#include <algorithm>

#include "base/utf8.h"
#include "engine/runtime/faults.h"
#include "events/closing.h"
#include "events/notes.h"
#include "indoubt/v1/feed.pb.h"
#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/payment.pb.h"
#include "service/convert/convert.h"

namespace indoubt::operators {
namespace {

using google::protobuf::Message;

// Null if the message has another type.
template <class Request>
const Request* request_as(const Message& request) {
    return request.GetDescriptor() == Request::descriptor() ? static_cast<const Request*>(&request) : nullptr;
}

// Admission rejects a loan that comes from a queue.
bool opens_loan(const Message& request) {
    const auto is_loan = [](const auto& item) { return item.payment().recurrence().loan().principal_minor() != 0; };
    if (const auto* single = request_as<v1::SubmitRequest>(request)) return is_loan(*single);
    const auto* batch = request_as<v1::PayRequest>(request);
    return batch && std::any_of(batch->items().begin(), batch->items().end(), is_loan);
}

Text node_action_name(NodeAction action, std::string_view node) {
    switch (action) {
        case NodeAction::start:
            return msg("start node %1", node);
        case NodeAction::stop:
            return msg("stop node %1", node);
        case NodeAction::crash:
            return msg("crash node %1", node);
        case NodeAction::restart:
            return msg("restart node %1", node);
        case NodeAction::pause:
            return msg("pause node %1", node);
        case NodeAction::resume:
            return msg("resume node %1", node);
        case NodeAction::drain:
            return msg("drain node %1", node);
        case NodeAction::kill_host:
            return msg("kill the host of node %1", node);
        default:
            return msg("%1 node %2", word_of(action), node);
    }
}

}  // namespace

Requirement requirement_of(const Message& request) {
    const rpcs::Policy* policy = rpcs::policy_of_request(request.GetDescriptor()->name());
    if (!policy) return {Right::administer};
    if (const auto* order = request_as<v1::OrderRequest>(request)) return requirement_of(from_message(order->action()), order->pays_file());
    if (const auto* control = request_as<v1::ControlNodeRequest>(request); control && control->action() == v1::NODE_ACTION_ACCEPT_LOSS)
        return {Right::administer};
    // A subscription has one reader at a time, so reading it affects its publisher.
    if (const auto* feed = request_as<v1::ReadFeedRequest>(request); feed && !feed->subscription().empty()) return {Right::publish};
    if (const auto* set = request_as<v1::SetSubscriptionRequest>(request);
        set && (!set->webhook_url().empty() || set->action() == v1::SUBSCRIPTION_ACTION_SET_WEBHOOK))
        return {Right::administer};
    return {policy->permission, opens_loan(request) || policy->method == "PayOffLoan"};
}

Attempt attempt_of(const Message& request) {
    if (const auto* order = request_as<v1::OrderRequest>(request)) {
        const auto xid = from_message(order->xid());
        return {base::term(events::word(from_message(order->action()))), {}, xid ? *xid : Xid(), order->idempotency_key()};
    }
    if (const auto* whole = request_as<v1::ResolvePaymentRequest>(request)) {
        const auto xid = from_message(whole->xid());
        const auto kind = whole->commit() ? events::OrderKind::force_commit : events::OrderKind::force_rollback;
        return {events::whole_action({kind, {}, true, !whole->may_force()}), {}, xid ? *xid : Xid(), whole->idempotency_key()};
    }
    if (const auto* closing = request_as<v1::ClosePaymentRequest>(request)) {
        const auto xid = from_message(closing->xid());
        const auto result = closing->result() == v1::ClosePaymentRequest::RESULT_PAID ? events::Outcome::commit : events::Outcome::abort;
        return {events::whole_action(events::closing(result, false)), {}, xid ? *xid : Xid(), closing->idempotency_key()};
    }
    if (const auto* control = request_as<v1::ControlNodeRequest>(request)) {
        constexpr std::size_t node_bytes_max = 8;
        const auto node = NodeId::parse(control->node());
        return {node_action_name(from_message(control->action()), base::beginning(control->node(), node_bytes_max)),
                node ? *node : NodeId()};
    }
    const auto* type = request.GetDescriptor();
    const rpcs::Policy* policy = rpcs::policy_of_request(type->name());
    if (!policy) return {base::verbatim(type->name())};
    if (policy->audit_name.empty()) return {base::verbatim(std::string(policy->method))};  // Only an application is denied a query.
    const Text name = base::term(policy->audit_name);
    const auto* field = type->FindFieldByName(std::string(policy->audit_field));
    const std::string object = field ? request.GetReflection()->GetString(request, field) : std::string();
    if (object.empty()) return {name};
    if (!request_as<v1::AddFaultRequest>(request)) return {msg("%1: %2", name, object)};
    const auto rule = runtime::parse_fault(object);
    return {msg("%1: %2", name, base::fault_rule(object)), rule ? rule->at : NodeId()};
}

}  // namespace indoubt::operators
