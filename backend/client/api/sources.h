// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the gRPC client. Internal to client.
#pragma once
#include <memory>
#include <vector>

#include "client/api/operator_client.h"

namespace grpc {
class Status;
}

namespace indoubt::client {

struct Endpoint;
class Target;

std::unique_ptr<OperatorClient> make_grpc_client(const std::vector<Connection>& connections);
// The parts of that client, which share its channel.
std::unique_ptr<SubmitSession> make_session(std::shared_ptr<Target> target);
Result<std::vector<EnqueueResult>> enqueue_messages(Target& target, const std::vector<QueueMessage>& messages, const std::stop_token& stop);
std::unique_ptr<FeedCalls> make_feed_calls(std::shared_ptr<Target> target);
std::unique_ptr<RiskCalls> make_risk_calls(std::shared_ptr<Target> target);
std::unique_ptr<RuleCalls> make_rule_calls(std::shared_ptr<Target> target);

// A session that fails all further payments once its stream has ended.
class SingleStream : public SubmitSession {
  public:
    virtual void close() = 0;  // returns when every payment has its answer
};
// `ended` is called before the payments in flight fail.
std::unique_ptr<SingleStream> make_single_stream(std::shared_ptr<Target> target, Endpoint& endpoint, std::function<void(const grpc::Status&)> ended);
std::unique_ptr<SubmitSession> make_failover_session(std::shared_ptr<Target> target);

}  // namespace indoubt::client
