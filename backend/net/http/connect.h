// SPDX-License-Identifier: GPL-3.0-or-later
// The unary calls of OperatorService in the Connect protocol, as JSON or binary messages over HTTP. Each one is relayed to the daemon's own
// gRPC service with the caller's token, so permissions, reason codes and limits are the same.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "net/http/server.h"
#include "net/security/tls.h"

namespace indoubt::http {

Handlers connect_handlers(const std::string& service_address, const std::optional<security::TlsTarget>& tls);
// How many connections these handlers have refused in this process, because the server had reached its limit.
std::uint64_t api_connections_refused();

}  // namespace indoubt::http
