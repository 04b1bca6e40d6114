// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/permissions.h"

#include <unordered_map>

#include "base/utf8.h"
#include "events/order.h"
#include "indoubt/v1/causes.pb.h"
#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/people.pb.h"
#include "indoubt/v1/rules.pb.h"
#include "indoubt/v1/settlement.pb.h"
#include "indoubt/v1/types.pb.h"
#include "service/convert/convert.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

namespace {

constexpr std::size_t node_bytes_max = 8;

using RequiredPermissions = std::unordered_map<const google::protobuf::Descriptor*, unsigned>;

template <class... Requests>
void give(RequiredPermissions& rights, unsigned right) {
    (rights.emplace(Requests::descriptor(), right), ...);
}

const RequiredPermissions& permissions_of_all() {
    static const RequiredPermissions all = [] {
        RequiredPermissions rights;
        give<v1::GetInfoRequest, v1::WatchRequest, v1::GetClockRequest, v1::ListParkedRequest, v1::ListTransactionsRequest,
             v1::ResolveReferenceRequest, v1::GetTransactionRequest, v1::GetTimelineRequest, v1::ReadRecordsRequest, v1::CutLogsRequest,
             v1::ReadMomentRequest, v1::GetHistorySpanRequest, v1::ListOrdersRequest, v1::ListFaultsRequest, v1::ListAccountsRequest,
             v1::GetAccountHistoryRequest, v1::KeepTraceRequest, v1::ListPeopleRequest, v1::ListRulesRequest, v1::TryRuleRequest,
             v1::ListCausesRequest, v1::GetPositionsRequest, v1::ListTypesRequest, v1::GetFollowUpsRequest>(rights, Right::look);
        give<v1::SubmitRequest, v1::PayRequest, v1::WithdrawParkedRequest, v1::OpenAccountsRequest, v1::SetAccountRequest, v1::OrderRequest,
             v1::ControlNodeRequest, v1::AddFaultRequest, v1::ClearFaultsRequest, v1::SetRuleRequest, v1::RemoveRuleRequest,
             v1::TestWayRequest, v1::SettleRequest>(rights, Right::act);
        give<v1::ChangePeopleRequest, v1::LoadTypesRequest>(rights, Right::administer);
        return rights;
    }();
    return all;
}

unsigned right_for_order(events::OrderKind order) {
    using events::OrderKind;
    switch (order) {
        case OrderKind::unmask:
            return Right::look;  // who looks closely is written down
        case OrderKind::approve_request:
            return Right::approve;
        case OrderKind::decline_request:
            return Right::act | Right::approve;  // with the first alone, only what one has asked for oneself
        case OrderKind::abort:
        case OrderKind::force_commit:
        case OrderKind::force_rollback:
        case OrderKind::forget:
        case OrderKind::retry:
        case OrderKind::refuse:
        case OrderKind::deliver:
        case OrderKind::compensate:
        case OrderKind::note:
        case OrderKind::claim:
        case OrderKind::release_claim:
        case OrderKind::deliver_commit:
        case OrderKind::deliver_abort:
            break;
    }
    return Right::act;
}

events::OrderKind kind_of(const google::protobuf::Message& order) {
    const v1::OrderAction action = static_cast<const v1::OrderRequest&>(order).action();
    return v1::OrderAction_IsValid(action) ? static_cast<events::OrderKind>(action) : events::OrderKind{};
}

// Of these no payment stands beside the order: it names itself what it was about. Empty: it is another one.
std::string with_object(const google::protobuf::Message& request) {  // translated: what follows the colon is a person's own words
    const auto* kind = request.GetDescriptor();
    if (kind == v1::SetAccountRequest::descriptor()) {
        const std::string& account = static_cast<const v1::SetAccountRequest&>(request).account();
        return account.empty() ? "set account" : "set account: " + account;
    }
    if (kind == v1::WithdrawParkedRequest::descriptor()) {
        const std::string& payment = static_cast<const v1::WithdrawParkedRequest&>(request).payment();
        return payment.empty() ? "withdraw parked" : "withdraw parked: " + payment;
    }
    if (kind == v1::AddFaultRequest::descriptor()) {
        const std::string& rule = static_cast<const v1::AddFaultRequest&>(request).rule();
        return rule.empty() ? "add fault" : "add fault: " + rule;
    }
    if (kind == v1::RemoveRuleRequest::descriptor()) {
        const std::string& name = static_cast<const v1::RemoveRuleRequest&>(request).name();
        return name.empty() ? "remove rule" : "remove rule: " + name;
    }
    return {};
}

}  // namespace

std::string what_is_asked(const google::protobuf::Message& request) {
    const auto* kind = request.GetDescriptor();
    if (kind == v1::OrderRequest::descriptor()) return std::string(events::word(kind_of(request)));
    if (kind == v1::ControlNodeRequest::descriptor()) {
        const auto& control = static_cast<const v1::ControlNodeRequest&>(request);
        return word_of(static_cast<NodeAction>(control.action())) + " node " + std::string(base::beginning(control.node(), node_bytes_max));
    }
    if (std::string whole = with_object(request); !whole.empty()) return whole;
    for (const auto& [asks, words] :
         {std::pair(v1::OpenAccountsRequest::descriptor(), "open accounts"),
          std::pair(v1::ClearFaultsRequest::descriptor(), "clear faults"),
          std::pair(v1::ChangePeopleRequest::descriptor(), "change people"), std::pair(v1::SubmitRequest::descriptor(), "pay"),
          std::pair(v1::PayRequest::descriptor(), "pay"), std::pair(v1::SetRuleRequest::descriptor(), "set rule"),
          std::pair(v1::TestWayRequest::descriptor(), "test alerts"), std::pair(v1::SettleRequest::descriptor(), "settlement"),
          std::pair(v1::LoadTypesRequest::descriptor(), "load types")})
        if (kind == asks) return words;
    return kind->name();
}

base::Xid payment_of(const google::protobuf::Message& request) {
    if (request.GetDescriptor() != v1::OrderRequest::descriptor()) return {};
    const auto xid = from_message(static_cast<const v1::OrderRequest&>(request).xid());
    return xid ? *xid : base::Xid();
}

bool has_right(const google::protobuf::Descriptor& request) { return permissions_of_all().contains(&request); }

unsigned right_for(const google::protobuf::Message& request) {
    const auto* kind = request.GetDescriptor();
    if (kind == v1::OrderRequest::descriptor()) return right_for_order(kind_of(request));
    if (kind == v1::ControlNodeRequest::descriptor() &&
        static_cast<const v1::ControlNodeRequest&>(request).action() == v1::NODE_ACTION_ACCEPT_LOSS)
        return Right::administer;
    const auto known = permissions_of_all().find(kind);
    return known == permissions_of_all().end() ? unsigned{Right::administer} : known->second;
}

}  // namespace indoubt::operators
