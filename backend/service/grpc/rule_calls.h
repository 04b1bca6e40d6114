// SPDX-License-Identifier: GPL-3.0-or-later
// The calls of OperatorService about alert rules. On a worker, but the stream, which brings its own work there. Internal to operator.
#pragma once
#include <grpcpp/support/server_callback.h>

#include "indoubt/v1/rules.pb.h"
#include "service/access/users.h"
#include "service/alerts/alert_evaluator.h"
#include "service/history/keyframes.h"
#include "service/host/worker.h"

namespace indoubt::operators {

// A webhook's address may hold a secret: who may only look sees its server.
grpc::Status list_rules(Host& host, AlertEvaluator& evaluator, const Caller& caller, v1::ListRulesReply& reply);
grpc::Status set_rule(Host& host, AlertEvaluator& evaluator, const v1::SetRuleRequest& request, v1::SetRuleReply& reply);
grpc::Status remove_rule(Host& host, AlertEvaluator& evaluator, const v1::RemoveRuleRequest& request, v1::RemoveRuleReply& reply);
grpc::Status test_channel(Host& host, AlertEvaluator& evaluator, const v1::TestWayRequest& request, v1::TestWayReply& reply);
grpc::ServerWriteReactor<v1::TryRuleReply>* make_trial_stream(Host& host, const Keyframes& keyframes, Worker& worker,
                                                              const v1::TryRuleRequest& request);

}  // namespace indoubt::operators
