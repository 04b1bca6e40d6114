// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP/1.1 server of the API, the metrics and the classroom, with limits on connections, size and time. Each connection has a thread.
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"

namespace indoubt::http {

inline constexpr std::size_t connections_max = 128;
inline constexpr std::size_t head_bytes_max = 16 << 10, body_bytes_max = 4 << 20;
inline constexpr std::chrono::seconds request_time_max{5};  // from the first byte of a request to its last
inline constexpr std::chrono::seconds idle_time_max{15};    // between two requests

struct Request {
    std::string method, path, body;
    std::function<std::string(const char* name)> header;  // empty if it is absent
    std::function<bool()> abandoned;                      // the client has disconnected, or the server is stopping
    std::string peer = {};                                // the client's IP address
};

struct Response {
    int status = 200;
    std::string content_type = {}, body = {};
    bool closes = false;  // The connection is closed after it.
};

struct Handlers {
    std::function<Response(const Request&)> serve;
    // For a request that exceeds a limit, with the status 408, 413, 431 or 503, that is compressed (415), or ambiguous (400).
    std::function<Response(int status, const Text& why)> refuse;
};

struct ServerOptions {
    std::string option = "http";  // Errors name it.
    std::size_t connections = connections_max, body_bytes = body_bytes_max;
    bool requires_tls = true;                                       // beyond loopback
    std::vector<std::pair<std::string, std::string>> headers = {};  // of every response
};

class Server {
  public:
    // `listen` is HOST:PORT, where port 0 chooses a free one. Beyond loopback, it needs a PEM file with a key and its certificate.
    static base::Result<std::unique_ptr<Server>> start(const std::string& listen, const std::string& identity_file, Handlers handlers,
                                                       const ServerOptions& options = {});
    virtual ~Server() = default;
    virtual const std::string& url() const = 0;  // with the actual port
};

}  // namespace indoubt::http
