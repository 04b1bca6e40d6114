// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers of statement.proto. They block, so they run on workers.
#pragma once
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>

#include <grpcpp/support/status.h>
#include "service/host/worker.h"

#include "indoubt/v1/statement.pb.h"
#include "service/host/host.h"

namespace indoubt::operators {

grpc::Status get_statement(Host& host, const v1::GetStatementRequest& request, v1::GetStatementReply& reply);
grpc::ServerWriteReactor<v1::ReadBooksReply>* make_books_stream(Host& host, Worker& worker, grpc::CallbackServerContext& context,
                                                                const v1::ReadBooksRequest& request);
grpc::Status list_differences(Host& host, const v1::ListDifferencesRequest& request, v1::ListDifferencesReply& reply);
Result<> record_reconciliation(Host& host, const v1::RecordReconciliationRequest& request, v1::RecordReconciliationReply& reply);
Result<> close_differences(Host& host, const v1::ResolveDifferencesRequest& request, v1::ResolveDifferencesReply& reply);

}  // namespace indoubt::operators
