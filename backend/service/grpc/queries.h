// SPDX-License-Identifier: GPL-3.0-or-later
// The questions of OperatorService, answered from the one view (and a node's durable log). On a worker. Internal to operator.
#pragma once
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/host/host.h"
#include "service/history/past.h"
#include "service/host/worker.h"

namespace indoubt::operators {

grpc::Status get_info(Host& host, v1::ClusterInfo& reply);
grpc::Status get_clock(Host& host, v1::GetClockReply& reply);
grpc::Status list_transactions(Host& host, const v1::ListTransactionsRequest& request, v1::ListTransactionsReply& reply,
                               const GivenUp& given_up = {});
// Occupies a job of `worker` for as long as the client reads.
grpc::ServerWriteReactor<v1::ExportTransactionsReply>* make_export_stream(Host& host, Worker& worker, grpc::CallbackServerContext& context,
                                                                          const v1::ExportTransactionsRequest& request);
grpc::Status resolve_reference(Host& host, const v1::ResolveReferenceRequest& request, v1::ResolveReferenceReply& reply,
                               const GivenUp& given_up = {});
grpc::Status get_transaction(Host& host, const v1::GetTransactionRequest& request, v1::GetTransactionReply& reply);
grpc::Status get_timeline(Host& host, const v1::GetTimelineRequest& request, v1::GetTimelineReply& reply);
grpc::Status list_accounts(Host& host, const v1::ListAccountsRequest& request, v1::ListAccountsReply& reply);
grpc::Status get_account_history(Host& host, const v1::GetAccountHistoryRequest& request, v1::GetAccountHistoryReply& reply);
grpc::Status read_records(Host& host, const v1::ReadRecordsRequest& request, v1::ReadRecordsReply& reply);

}  // namespace indoubt::operators
