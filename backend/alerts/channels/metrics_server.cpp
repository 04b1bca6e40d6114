// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/channels/metrics_server.h"

#include <httplib.h>

#include <charconv>
#include <string_view>
#include <thread>

#include "base/text.h"
#include "net/security/token.h"

namespace indoubt::channels {

namespace {

constexpr int server_threads = 2;

struct Place {
    std::string host;
    int port = 0;
};

base::Result<Place> place_of(const std::string& listen, bool tls) {
    const auto colon = listen.rfind(':');
    Place place{listen.substr(0, colon), -1};
    if (colon != std::string::npos) {
        const char* end = listen.data() + listen.size();
        if (const auto read = std::from_chars(listen.data() + colon + 1, end, place.port); read.ec != std::errc() || read.ptr != end)
            place.port = -1;
    }
    if (place.port < 0 || place.port > 65535)
        return base::invalid_argument(base::verbatim("metrics: \"" + listen + "\" is not a valid address; use 127.0.0.1:PORT"));
    if (!tls && place.host != "127.0.0.1" && place.host != "localhost" && place.host != "[::1]")
        return base::invalid_argument(base::verbatim("metrics: the host must be a loopback address (127.0.0.1, localhost or [::1]), not " +
                                                     place.host + "; other addresses need --metrics-tls"));
    if (place.host.starts_with('[') && place.host.ends_with(']')) place.host = place.host.substr(1, place.host.size() - 2);
    return place;
}

bool is_token(const std::string& header, const MetricsServer::TokenCheck& accepts) {
    const std::string_view given = header;
    return given.starts_with(security::token_scheme) && accepts(given.substr(security::token_scheme.size()));
}

}  // namespace

struct MetricsServer::Parts {
    std::unique_ptr<httplib::Server> server;
    std::string address;
    std::thread thread;
};

MetricsServer::MetricsServer() : m_parts(std::make_unique<Parts>()) {}

base::Result<std::unique_ptr<MetricsServer>> MetricsServer::start(const std::string& listen, TokenCheck accepts,
                                                                  std::function<std::string()> render, const std::string& identity_file) {
    const auto place = place_of(listen, !identity_file.empty());
    if (!place) return place.error();
    std::unique_ptr<MetricsServer> made(new MetricsServer);
    made->m_parts->server = identity_file.empty() ? std::make_unique<httplib::Server>()
                                                  : std::make_unique<httplib::SSLServer>(identity_file.c_str(), identity_file.c_str());
    httplib::Server& server = *made->m_parts->server;
    if (!server.is_valid())
        return base::invalid_argument(base::verbatim("metrics-tls: cannot read a private key and its certificate from " + identity_file));
    server.new_task_queue = [] { return new httplib::ThreadPool(server_threads); };
    server.set_socket_options([](socket_t socket) {  // the default would let two daemons share a port
        const int yes = 1;
        ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    });
    server.set_read_timeout(5);
    server.set_write_timeout(5);
    server.set_keep_alive_max_count(1);  // an idle connection would delay a stop
    server.set_keep_alive_timeout(1);    // seconds to wait for the request
    server.set_payload_max_length(0);
    server.set_pre_routing_handler([accepts = std::move(accepts)](const httplib::Request& request, httplib::Response& response) {
        if (request.path == "/healthz" || is_token(request.get_header_value("Authorization"), accepts))
            return httplib::Server::HandlerResponse::Unhandled;
        response.status = 401;
        response.set_header("WWW-Authenticate", "Bearer");
        response.set_content("authentication required: send a user's token in the header Authorization: Bearer TOKEN\n", "text/plain");
        return httplib::Server::HandlerResponse::Handled;
    });
    server.Get("/metrics", [render = std::move(render)](const httplib::Request&, httplib::Response& response) {
        response.set_content(render(), "text/plain; version=0.0.4; charset=utf-8");
    });
    server.Get("/healthz", [](const httplib::Request&, httplib::Response& response) { response.set_content("ok\n", "text/plain"); });
    int port = place->port;
    const bool bound =
        port == 0 ? (port = server.bind_to_any_port(place->host.c_str())) > 0 : server.bind_to_port(place->host.c_str(), port);
    if (!bound) return base::failed_precondition(base::verbatim("metrics: cannot listen on " + listen + "; the address may be in use"));
    made->m_parts->address = listen.substr(0, listen.rfind(':') + 1) + std::to_string(port);
    made->m_parts->thread = std::thread([&server] { server.listen_after_bind(); });
    while (!server.is_running()) std::this_thread::yield();  // an earlier stop() would have no effect
    return made;
}

MetricsServer::~MetricsServer() {
    if (m_parts->server) m_parts->server->stop();
    if (m_parts->thread.joinable()) m_parts->thread.join();
}

const std::string& MetricsServer::address() const { return m_parts->address; }

}  // namespace indoubt::channels
