// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP/1.1 server of the API, the metrics and the classroom, with limits on connections, size and time. One event loop serves all
// connections, so a request that waits occupies no thread.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace indoubt::http {

inline constexpr std::size_t connections_max = 2048;  // or fewer, if the process may not have that many descriptors
inline constexpr std::size_t head_bytes_max = 16 << 10, body_bytes_max = 4 << 20;
inline constexpr std::chrono::seconds request_time_max{5};  // from the first byte of a request to its last
inline constexpr std::chrono::seconds idle_time_max{15};    // between two requests
inline constexpr std::chrono::seconds default_timeout{60};  // from the last byte of a request to its response

using Headers = std::vector<std::pair<std::string, std::string>>;

struct Request {
    std::string method, path, body;
    Headers headers;
    std::string peer;                                 // the client's IP address
    std::string header(std::string_view name) const;  // empty if it is absent
};

struct Response {
    int status = 200;
    std::string content_type = {}, body = {};
    bool closes = false;  // The connection is closed after it.
};

// One request and its response. It may outlive the connection and the server, and then does nothing. Any thread.
class Exchange {
  public:
    virtual ~Exchange() = default;
    virtual const Request& request() const = 0;
    virtual void respond(Response response) = 0;  // Only the first response counts.

    enum class On : std::uint8_t { loop, worker };
    // Work that waits, or takes longer than a millisecond, needs a worker. The job is dropped if the client no longer waits.
    virtual void run(On thread, std::function<void()> job) = 0;
    // Only within Handlers::serve. `give_up` runs if there is no response in time, the client disconnects, or the server stops.
    virtual void set_timeout(std::chrono::milliseconds timeout, std::function<void()> give_up) = 0;
};
using ExchangePtr = std::shared_ptr<Exchange>;

// Both run on the event loop.
struct Handlers {
    std::function<void(const ExchangePtr&)> serve;
    // For a request that exceeds a limit (408, 413, 431, 503), is compressed (415), is malformed (400), fails (500) or times out (504).
    std::function<Response(int status, const Text& why)> refuse;
};

struct ServerOptions {
    std::string option = "http";  // Errors name it.
    std::size_t connections = connections_max, body_bytes = body_bytes_max;
    bool requires_tls = true;  // beyond loopback
    Headers headers = {};      // of every response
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
