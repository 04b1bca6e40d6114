// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers of OperatorService beside those in queries.h, acts.h and reactors.h. They block, so they run on a worker. A stream queues
// its own work on the worker that it is given.
#pragma once
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>
#include "service/actions/action_pipeline.h"

#include <functional>
#include <string>
#include <vector>

#include "indoubt/v1/backup.pb.h"
#include "indoubt/v1/causes.pb.h"
#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/rules.pb.h"
#include "indoubt/v1/settlement.pb.h"
#include "indoubt/v1/summary.pb.h"
#include "indoubt/v1/types.pb.h"
#include "service/access/users.h"
#include "service/alerts/alert_evaluator.h"
#include "service/history/keyframes.h"
#include "service/settlement/settlement_scheduler.h"

namespace indoubt::operators {

grpc::Status list_orders(Host& host, const v1::ListOrdersRequest& request, v1::ListOrdersReply& reply,
                         const std::function<bool()>& cancelled = {});
grpc::Status list_scheduled(Host& host, const v1::ListParkedRequest& request, v1::ListParkedReply& reply);
Result<> withdraw_scheduled(Host& host, const Users& users, ActionPipeline& actions, const Caller& caller,
                            const v1::WithdrawParkedRequest& request, v1::WithdrawParkedReply& reply);
Result<> decide_review(Host& host, const Users& users, const Caller& caller, const v1::DecideReviewRequest& request,
                       v1::DecideReviewReply& reply);

grpc::Status get_summary(Host& host, const v1::GetSummaryRequest& request, v1::GetSummaryReply& reply,
                         const std::function<bool()>& cancelled);

grpc::Status get_positions(Host& host, const v1::GetPositionsRequest& request, v1::GetPositionsReply& reply);
Result<> order_settlement(Host& host, SettlementScheduler& scheduler, const Users& users, const Caller& caller,
                          const v1::SettleRequest& request, v1::SettleReply& reply);

grpc::Status list_types(Host& host, TypeRegistry& type_registry, const v1::ListTypesRequest& request, v1::ListTypesReply& reply);
grpc::Status load_types(Host& host, TypeRegistry& type_registry, const v1::LoadTypesRequest& request, v1::LoadTypesReply& reply);
grpc::Status get_follow_ups(Host& host, TypeRegistry& type_registry, const v1::GetFollowUpsRequest& request, v1::GetFollowUpsReply& reply);

// A webhook's address may contain a secret, so read-only users see only its server.
grpc::Status list_rules(Host& host, AlertEvaluator& evaluator, const Caller& caller, v1::ListRulesReply& reply);
// A gateway sends webhook requests and mail from inside its network, so only administrators may choose the servers.
Result<> authorise_webhook(AlertEvaluator& evaluator, const Caller& caller, const v1::SetRuleRequest& request);
grpc::Status set_rule(Host& host, AlertEvaluator& evaluator, const v1::SetRuleRequest& request, v1::SetRuleReply& reply);
grpc::Status remove_rule(Host& host, AlertEvaluator& evaluator, const v1::RemoveRuleRequest& request, v1::RemoveRuleReply& reply);
grpc::Status add_silence(Host& host, AlertEvaluator& evaluator, const v1::AddSilenceRequest& request, v1::AddSilenceReply& reply);
grpc::Status remove_silence(Host& host, AlertEvaluator& evaluator, const v1::RemoveSilenceRequest& request, v1::RemoveSilenceReply& reply);
grpc::Status acknowledge_alert(Host& host, AlertEvaluator& evaluator, const v1::AcknowledgeAlertRequest& request,
                               v1::AcknowledgeAlertReply& reply);
grpc::Status test_channel(Host& host, AlertEvaluator& evaluator, const v1::TestWayRequest& request, v1::TestWayReply& reply);
grpc::ServerWriteReactor<v1::TryRuleReply>* make_trial_stream(Host& host, Worker& worker, const v1::TryRuleRequest& request);

// `worker` must run one job at a time, because all backups use the same directory.
grpc::ServerWriteReactor<v1::DownloadBackupReply>* make_backup_stream(Host& host, Worker& worker, grpc::CallbackServerContext& context);

// The causes come from the view. Their evidence is only the events of their payments and of the nodes.
grpc::ServerWriteReactor<v1::ListCausesReply>* make_causes_stream(Host& host, Worker& worker, const v1::ListCausesRequest& request);
// Delivers encoded EventBatches in the order in which they must be folded.
void tell_evidence(const History& history, const view::View& view, const std::vector<view::Cause>& causes,
                   const std::function<void(std::string&&)>& take);

// One page of an account's history from its participant's log: the last bookings before that time. No booking is on two pages.
grpc::Status older_bookings(Host& host, const view::AccountRow& row, std::int64_t before_hlc, v1::GetAccountHistoryReply& reply);
// Extends the view's postings of an account, which may not reach back to its opening, with as many earlier ones as fit in one reply. Each
// posting has the balance after it. `row` says from what time the history is complete.
void complete_history(Host& host, view::AccountRow& row, std::vector<view::Posting>& postings, std::size_t newest);

}  // namespace indoubt::operators
