// SPDX-License-Identifier: GPL-3.0-or-later
// Where Prometheus asks: GET /metrics over HTTP, on loopback only and with the cluster's token. Threads of its own.
#pragma once
#include <functional>
#include <memory>
#include <string>

#include "base/result.h"

namespace indoubt::channels {

class MetricsServer {
  public:
    // `listen`: 127.0.0.1:PORT, localhost:PORT or [::1]:PORT; port 0: any free one. `tell` gives the text, on the server's threads.
    static base::Result<std::unique_ptr<MetricsServer>> start(const std::string& listen, std::string token,
                                                              std::function<std::string()> tell);
    ~MetricsServer();
    MetricsServer(const MetricsServer&) = delete;
    MetricsServer& operator=(const MetricsServer&) = delete;

    const std::string& address() const;  // with the port that it has

  private:
    MetricsServer();
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace indoubt::channels
