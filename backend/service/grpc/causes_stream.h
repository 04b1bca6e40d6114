// SPDX-License-Identifier: GPL-3.0-or-later
// What is wrong now, for whoever asks once. The hub has folded everything, so nobody has to be told the whole history for it: the causes
// come as this view has them, and of the events those alone that tell of their payments and of the nodes.
#pragma once
#include <grpcpp/support/server_callback.h>

#include <functional>
#include <string>
#include <vector>

#include "indoubt/v1/causes.pb.h"
#include "service/host/host.h"

namespace indoubt::operators {

class Worker;
grpc::ServerWriteReactor<v1::ListCausesReply>* make_causes_stream(Host& host, Worker& worker, const v1::ListCausesRequest& request);

// Hands over EventBatches, encoded, in the order in which they are to be folded.
void tell_evidence(const History& history, const view::View& view, const std::vector<view::Cause>& causes,
                   const std::function<void(std::string&&)>& take);

}  // namespace indoubt::operators
