// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/convert/attempts.h"

#include <algorithm>
#include <unordered_map>

#include "indoubt/v1/backup.pb.h"
#include "indoubt/v1/causes.pb.h"
#include "indoubt/v1/feed.pb.h"
#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/people.pb.h"
#include "indoubt/v1/queue.pb.h"
#include "indoubt/v1/risk.pb.h"
#include "indoubt/v1/rules.pb.h"
#include "indoubt/v1/settlement.pb.h"
#include "indoubt/v1/statement.pb.h"
#include "indoubt/v1/summary.pb.h"
#include "indoubt/v1/types.pb.h"
#include "service/convert/convert.h"

namespace indoubt::operators {
namespace {

using OperationTable = std::unordered_map<const google::protobuf::Descriptor*, Operation>;

template <class... Requests>
void map_requests(OperationTable& table, Operation operation) {
    (table.emplace(Requests::descriptor(), operation), ...);
}

OperationTable make_operation_table() {
    OperationTable table;
    map_requests<v1::GetInfoRequest, v1::WatchRequest, v1::GetClockRequest, v1::ListParkedRequest, v1::ListTransactionsRequest,
                 v1::ResolveReferenceRequest, v1::GetTransactionRequest, v1::GetTimelineRequest, v1::ReadRecordsRequest, v1::CutLogsRequest,
                 v1::ReadMomentRequest, v1::GetHistorySpanRequest, v1::ListOrdersRequest, v1::ListFaultsRequest, v1::ListAccountsRequest,
                 v1::GetAccountHistoryRequest, v1::KeepTraceRequest, v1::ListPeopleRequest, v1::ListRulesRequest, v1::TryRuleRequest,
                 v1::ListCausesRequest, v1::GetPositionsRequest, v1::ListTypesRequest, v1::GetFollowUpsRequest>(table, Operation::read);
    map_requests<v1::ExportTransactionsRequest>(table, Operation::read);
    map_requests<v1::GetSummaryRequest>(table, Operation::read);
    map_requests<v1::SubmitRequest, v1::PayRequest, v1::EnqueueRequest>(table, Operation::pay);
    map_requests<v1::OrderRequest>(table, Operation::payment_action);
    map_requests<v1::WithdrawParkedRequest>(table, Operation::withdraw_scheduled);
    map_requests<v1::DecideReviewRequest>(table, Operation::decide_review);
    map_requests<v1::OpenAccountsRequest>(table, Operation::open_accounts);
    map_requests<v1::SetAccountRequest>(table, Operation::set_account);
    map_requests<v1::ControlNodeRequest>(table, Operation::control_node);
    map_requests<v1::AddFaultRequest>(table, Operation::add_fault);
    map_requests<v1::ClearFaultsRequest>(table, Operation::clear_faults);
    map_requests<v1::SetRuleRequest>(table, Operation::set_rule);
    map_requests<v1::RemoveRuleRequest>(table, Operation::remove_rule);
    map_requests<v1::AddSilenceRequest, v1::RemoveSilenceRequest>(table, Operation::change_silence);
    map_requests<v1::AcknowledgeAlertRequest>(table, Operation::acknowledge_alert);
    map_requests<v1::TestWayRequest>(table, Operation::test_channel);
    map_requests<v1::SettleRequest>(table, Operation::settle);
    map_requests<v1::GetStatementRequest, v1::ListDifferencesRequest>(table, Operation::read);
    map_requests<v1::RecordReconciliationRequest>(table, Operation::reconcile);
    map_requests<v1::ResolveDifferencesRequest>(table, Operation::resolve_differences);
    map_requests<v1::ChangePeopleRequest>(table, Operation::change_users);
    map_requests<v1::LoadTypesRequest>(table, Operation::load_types);
    map_requests<v1::GetRiskRulesRequest, v1::TryRiskRulesRequest>(table, Operation::read);
    map_requests<v1::LoadRiskRulesRequest>(table, Operation::load_risk_rules);
    map_requests<v1::MarkPaymentRequest>(table, Operation::mark_payment);
    map_requests<v1::DownloadBackupRequest>(table, Operation::download_backup);
    map_requests<v1::ReadFeedRequest, v1::ListSubscriptionsRequest>(table, Operation::read);
    map_requests<v1::AckFeedRequest>(table, Operation::use_subscription);
    map_requests<v1::SetSubscriptionRequest>(table, Operation::set_subscription);
    return table;
}

// Admission rejects a loan that comes from a queue.
bool opens_loan(const google::protobuf::Message& request) {
    const auto is_loan = [](const auto& item) { return item.payment().recurrence().loan().principal_minor() != 0; };
    if (const auto* single = dynamic_cast<const v1::SubmitRequest*>(&request)) return is_loan(*single);
    const auto* batch = dynamic_cast<const v1::PayRequest*>(&request);
    return batch && std::any_of(batch->items().begin(), batch->items().end(), is_loan);
}

}  // namespace

Attempt attempt_of(const google::protobuf::Message& request) {
    static const OperationTable table = make_operation_table();
    const auto found = table.find(request.GetDescriptor());
    if (found == table.end()) return {Operation::unknown, request.GetDescriptor()->name()};
    const Operation operation = found->second;
    // A subscription has one reader at a time, so reading it affects its publisher.
    if (found->first == v1::ReadFeedRequest::descriptor() && !static_cast<const v1::ReadFeedRequest&>(request).subscription().empty())
        return {Operation::use_subscription};
    switch (operation) {
        case Operation::pay:
            return {.operation = operation, .loan = opens_loan(request)};
        case Operation::payment_action: {
            const auto& order = static_cast<const v1::OrderRequest&>(request);
            const auto xid = from_message(order.xid());
            return {operation, {}, {}, from_message(order.action()), xid ? *xid : Xid(), order.idempotency_key(), order.pays_file()};
        }
        case Operation::control_node: {
            const auto& control = static_cast<const v1::ControlNodeRequest&>(request);
            return {operation, control.node(), from_message(control.action())};
        }
        case Operation::set_account:
            return {operation, static_cast<const v1::SetAccountRequest&>(request).account()};
        case Operation::withdraw_scheduled:
            return {operation, static_cast<const v1::WithdrawParkedRequest&>(request).payment()};
        case Operation::decide_review:
            return {operation, static_cast<const v1::DecideReviewRequest&>(request).payment()};
        case Operation::add_fault:
            return {operation, static_cast<const v1::AddFaultRequest&>(request).rule()};
        case Operation::remove_rule:
            return {operation, static_cast<const v1::RemoveRuleRequest&>(request).name()};
        default:
            return {operation};
    }
}

}  // namespace indoubt::operators
