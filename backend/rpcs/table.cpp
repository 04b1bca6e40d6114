// SPDX-License-Identifier: GPL-3.0-or-later
#include "rpcs/table.h"

#include <algorithm>
#include <array>

#include "base/text.h"

namespace indoubt::rpcs {
namespace {

using enum Retry;
using enum ServedBy;

constexpr Policy also_for_applications(Policy policy) {
    policy.for_applications = true;
    return policy;
}

// For Order, ControlNode, ReadFeed, webhooks and loans, the permission also depends on the request (service/convert/attempts.cpp). Order
// and ControlNode are audited under the name of their action.
constexpr auto rpc_table = std::to_array<Policy>({
    {"GetInfo", Right::look, any_gateway, safe},
    {"Watch", Right::look, any_gateway, safe},
    {"GetClock", Right::look, any_gateway, safe},
    {"ListParked", Right::look, any_gateway, safe},
    {"ListTransactions", Right::look, any_gateway, safe},
    {"ExportTransactions", Right::look, any_gateway, safe},
    {"ResolveReference", Right::look, any_gateway, safe},
    {"GetTransaction", Right::look, any_gateway, safe},
    also_for_applications({"GetPayment", Right::look, any_gateway, safe}),
    also_for_applications({"ListEvents", Right::look, any_gateway, safe}),
    {"GetTimeline", Right::look, any_gateway, safe},
    {"ReadRecords", Right::look, any_gateway, safe},
    {"CutLogs", Right::look, any_gateway, safe},
    {"ReadMoment", Right::look, any_gateway, safe},
    {"GetHistorySpan", Right::look, any_gateway, safe},
    {"GetSummary", Right::look, any_gateway, safe},
    {"ListCauses", Right::look, any_gateway, safe},
    {"ListOrders", Right::look, any_gateway, safe},
    {"ListFaults", Right::look, any_gateway, safe},
    {"TryRule", Right::look, any_gateway, safe},
    {"TryRiskRules", Right::look, any_gateway, safe},
    also_for_applications({"ListAccounts", Right::look, any_gateway, safe}),
    {"GetAccountHistory", Right::look, any_gateway, safe},
    {"GetStatement", Right::look, any_gateway, safe},
    {"ReadBooks", Right::look, any_gateway, safe},
    {"ListDifferences", Right::look, any_gateway, safe},
    {"KeepTrace", Right::look, any_gateway, safe},
    {"ListPeople", Right::look, any_gateway, safe},
    {"ListApplications", Right::look, any_gateway, safe},
    {"GetSharing", Right::look, any_gateway, safe},
    {"GetPositions", Right::look, any_gateway, safe},

    {"CompareStore", Right::look, primary, safe},
    {"PreviewClosing", Right::look, primary, safe},
    {"QuotePayoff", Right::look, primary, safe},
    {"GetRecovery", Right::look, primary, safe},
    {"Examine", Right::look, primary, safe},
    {"GetRequestHealth", Right::look, primary, safe},
    {"ListRules", Right::look, primary, safe},
    {"ListTypes", Right::look, primary, safe},
    {"GetFollowUps", Right::look, primary, safe},
    {"GetRiskRules", Right::look, primary, safe},
    {"ListSubscriptions", Right::look, primary, safe},
    {"ListRequests", Right::look, primary, safe},

    also_for_applications({"Submit", Right::submit, primary, safe, translatable("pay")}),
    {"Pay", Right::submit, primary, safe, translatable("pay")},
    {"Enqueue", Right::submit, primary, safe, translatable("pay")},
    {"WithdrawParked", Right::submit, primary, unsafe, translatable("withdraw parked"), "payment"},
    {"DecideReview", Right::approve, primary, unsafe, translatable("review payment"), "payment"},
    {"Order", Right::resolve, primary, safe},
    {"ResolvePayment", Right::resolve, primary, safe, translatable("resolve all branches")},
    {"ClosePayment", Right::resolve, primary, safe, translatable("close payment")},
    {"CancelPayments", Right::submit | Right::resolve, primary, safe, translatable("cancel payment")},
    {"RequestApproval", Right::submit | Right::resolve, primary, safe, translatable("request approval")},
    {"AnswerRequest", Right::submit | Right::resolve | Right::approve, primary, safe, translatable("answer request"), "id"},
    {"MarkPayment", Right::act, primary, unsafe, translatable("mark payment")},
    {"OpenAccounts", Right::accounts, primary, safe, translatable("open accounts")},
    {"CloseAccount", Right::accounts, primary, unsafe, translatable("close account"), "account"},
    {"PayOffLoan", Right::submit, primary, unsafe, translatable("pay off loan"), "loan"},
    {"SetAccount", Right::accounts, primary, unsafe, translatable("set account"), "account"},
    {"RecordReconciliation", Right::act, primary, unsafe, translatable("reconcile")},
    {"ResolveDifferences", Right::act, primary, unsafe, translatable("resolve differences")},
    {"RepairStore", Right::act, primary, safe, translatable("repair store"), "node"},
    {"Settle", Right::act, primary, unsafe, translatable("settlement")},
    {"ControlNode", Right::act, primary, unsafe},
    {"ApplyCluster", Right::administer, primary, unsafe, translatable("apply the changed configuration")},
    {"AddFault", Right::act, primary, unsafe, translatable("add fault"), "rule"},
    {"ClearFaults", Right::act, primary, unsafe, translatable("clear faults")},
    {"SetRule", Right::act, primary, unsafe, translatable("set rule")},
    {"SetRequestThreshold", Right::act, primary, unsafe, translatable("set rule")},
    {"RemoveRule", Right::act, primary, unsafe, translatable("remove rule"), "name"},
    {"AddSilence", Right::act, primary, unsafe, translatable("change silence")},
    {"RemoveSilence", Right::act, primary, unsafe, translatable("change silence")},
    {"AcknowledgeAlert", Right::resolve, primary, unsafe, translatable("acknowledge alert")},
    {"TestWay", Right::act, primary, unsafe, translatable("test alerts")},
    {"ReadFeed", Right::look, primary, safe, translatable("read subscription")},
    {"AckFeed", Right::publish, primary, safe, translatable("read subscription")},
    {"SetSubscription", Right::act, primary, unsafe, translatable("change subscription")},
    {"ChangePeople", Right::administer, primary, unsafe, translatable("change people")},
    {"ChangeApplication", Right::administer, primary, unsafe, translatable("change application")},
    {"SetSharing", Right::owner, primary, unsafe, translatable("share cluster"), "address"},
    {"InviteUser", Right::administer, primary, unsafe, translatable("invite user"), "name"},
    {"AcceptInvitation", Right::look, primary, safe, translatable("accept invitation")},  // with its secret instead of a token
    {"LoadTypes", Right::administer, primary, unsafe, translatable("load types")},
    {"LoadRiskRules", Right::administer, primary, unsafe, translatable("load risk rules")},
    {"AcceptRecovery", Right::administer, primary, unsafe, translatable("accept recovery")},
    {"DownloadBackup", Right::administer, primary, safe, translatable("download backup")},
});

}  // namespace

std::span<const Policy> policies() { return rpc_table; }

const Policy* policy_of(std::string_view method) {
    const auto* found = std::ranges::find(rpc_table, method, &Policy::method);
    return found == std::end(rpc_table) ? nullptr : found;
}

const Policy* policy_of_request(std::string_view message) {
    constexpr std::string_view suffix = "Request";
    return message.ends_with(suffix) ? policy_of(message.substr(0, message.size() - suffix.size())) : nullptr;
}

}  // namespace indoubt::rpcs
