// SPDX-License-Identifier: GPL-3.0-or-later
// The unary calls of OperatorService in the Connect protocol, as JSON or binary messages over HTTP. They enter the service through the
// same function as gRPC calls, so permissions, reason codes and limits are the same.
#pragma once
#include <cstdint>
#include <memory>

#include "net/http/server.h"

namespace indoubt::transport {
class UnaryEntry;
}

namespace indoubt::http {

// The handlers, and the entry to which the service attaches itself.
struct ConnectApi {
    Handlers handlers;
    std::shared_ptr<transport::UnaryEntry> entry;
};
ConnectApi make_connect_api();

// How many connections these handlers have refused in this process, because the server had reached a limit.
std::uint64_t api_connections_refused();

}  // namespace indoubt::http
