// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/metrics_endpoint.h"

#include <utility>

#include "net/security/token.h"
#include "storage/disk/stall.h"

namespace indoubt::operators {

http::Handlers metrics_handlers(std::function<bool(std::string_view)> accepts, std::function<std::string()> render) {
    const auto plain = [](int status, const Text& text) { return http::Response{status, "text/plain", text.english() + "\n"}; };
    auto serve = [plain, accepts = std::move(accepts), render = std::move(render)](const http::ExchangePtr& exchange) {
        const http::Request& request = exchange->request();
        const bool reads = request.method == "GET" || request.method == "HEAD";
        if (reads && request.path == "/healthz") {
            const Text stall = storage::disk_stall();
            return exchange->respond(stall.empty() ? plain(200, base::verbatim("ok")) : plain(503, stall));
        }
        const std::string header = request.header("Authorization");
        if (const auto token = security::bearer_token(header); !token || !accepts(*token))
            return exchange->respond(
                plain(401, base::verbatim("authentication required: send a user's token in the header Authorization: Bearer TOKEN")));
        if (!reads || request.path != "/metrics")
            return exchange->respond(plain(404, base::verbatim("not found: use GET /metrics or GET /healthz")));
        exchange->run(http::Exchange::On::worker, [exchange, render] {
            exchange->respond({200, "text/plain; version=0.0.4; charset=utf-8", render()});
        });
    };
    return {std::move(serve), plain};
}

}  // namespace indoubt::operators
