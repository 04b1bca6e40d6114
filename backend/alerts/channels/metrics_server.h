// SPDX-License-Identifier: GPL-3.0-or-later
// The Prometheus endpoint. It serves GET /metrics, which requires a token, and GET /healthz on its own threads.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::channels {

class MetricsServer {
  public:
    using TokenCheck = std::function<bool(std::string_view token)>;

    // `listen` is 127.0.0.1:PORT, localhost:PORT or [::1]:PORT. Port 0 chooses a free port. Both functions run on the server's threads.
    // With a PEM file that holds a key and its certificate, it uses TLS and may listen on any address.
    static base::Result<std::unique_ptr<MetricsServer>> start(const std::string& listen, TokenCheck accepts,
                                                              std::function<std::string()> render, const std::string& identity_file = {});
    ~MetricsServer();
    MetricsServer(const MetricsServer&) = delete;
    MetricsServer& operator=(const MetricsServer&) = delete;

    const std::string& address() const;  // with the actual port

  private:
    MetricsServer();
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace indoubt::channels
