// SPDX-License-Identifier: GPL-3.0-or-later
// The Prometheus endpoint: GET /metrics, which requires a token, and GET /healthz.
#pragma once
#include <functional>
#include <string>
#include <string_view>

#include "net/http/server.h"

namespace indoubt::operators {

// Both functions run on the server's threads.
http::Handlers metrics_handlers(std::function<bool(std::string_view token)> accepts, std::function<std::string()> render);

}  // namespace indoubt::operators
