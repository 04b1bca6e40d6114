// SPDX-License-Identifier: GPL-3.0-or-later
// Makes an RPC whose request and reply are structs with lists of fields (rpcs/common.h). It blocks until the reply or the timeout. For
// .cpp files only, because it is compiled anew for every struct.
#pragma once
#include <chrono>
#include <string>

#include "client/api/operator_client.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::client {

// A change without an idempotency key of its own gets a new one, so that it is executed once even if the call is retried.
std::string key_or_fresh(const std::string& key, const std::string& prefix);

// Request names its RPC in `method`, and the type of its reply in `Reply`.
template <class Request>
Result<typename Request::Reply> call(OperatorClient& client, const Request& request,
                                     std::chrono::milliseconds timeout = std::chrono::seconds(20)) {
    std::string encoded;
    if constexpr (requires { request.idempotency_key; }) {
        Request keyed = request;
        keyed.idempotency_key = key_or_fresh(request.idempotency_key, "");
        wire::Encoder(encoded).body(keyed);
    } else {
        wire::Encoder(encoded).body(request);
    }
    const auto answer = client.call_encoded(Request::method, encoded, timeout);
    if (!answer) return answer.error();
    typename Request::Reply reply;
    wire::Failure failure;
    if (!wire::Decoder(*answer, failure, true).body(reply)) return base::data_loss(failure.path + ": " + failure.what);
    return reply;
}

}  // namespace indoubt::client
