// SPDX-License-Identifier: GPL-3.0-or-later
// httplib parses the requests. Its own connections have neither a total deadline nor a limit on headers, so this file supplies the stream.
#include "net/http/server.h"

#include <fcntl.h>
#include <httplib.h>
#include <netinet/tcp.h>
#include <poll.h>

#include <netdb.h>
#include <algorithm>
#include <atomic>
#include <charconv>
#include <cstring>
#include <optional>
#include <stop_token>
#include <thread>

#include "net/security/host_port.h"
#include "net/security/token.h"

namespace indoubt::http {
namespace {

using Clock = std::chrono::steady_clock;
using TlsContext = std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)>;

constexpr std::chrono::seconds reply_time_max{10};
constexpr std::chrono::milliseconds refusal_time_max{250};
constexpr std::size_t refusing_threads = 16;
constexpr std::size_t line_bytes_max = 8 << 10;  // httplib answers a longer one with an empty 400.

struct Refusal {
    int status = 0;
    Text why;
};

Refusal body_too_large(std::size_t limit) { return {413, msg("the body of a request can have at most %1 bytes", limit)}; }

std::string peer_address(int socket) {
    sockaddr_storage storage{};
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    socklen_t size = sizeof storage;
    std::array<char, NI_MAXHOST> host{};
    if (::getpeername(socket, address, &size) == 0) ::getnameinfo(address, size, host.data(), host.size(), nullptr, 0, NI_NUMERICHOST);
    return host.data();
}

// RFC 9112, sections 5.1 and 6.3: a proxy might see the end of such a request at another place.
bool has_ambiguous_length(const httplib::Request& request) {
    const auto has_space = [](const auto& header) { return header.first.find_first_of(" \t") != std::string::npos; };
    if (std::ranges::any_of(request.headers, has_space)) return true;
    if (const std::size_t encodings = request.headers.count("Transfer-Encoding"); encodings > 0)
        return encodings > 1 || request.has_header("Content-Length") ||
               ::strcasecmp(request.get_header_value("Transfer-Encoding").c_str(), "chunked") != 0;
    const auto lengths = request.headers.equal_range("Content-Length");
    return std::any_of(lengths.first, lengths.second, [&](const auto& length) {
        return length.second != lengths.first->second || length.second.find_first_not_of("0123456789") != std::string::npos;
    });
}

// Once it has a refusal, httplib can neither read nor write.
class Connection final : public httplib::Stream {
  public:
    Connection(int socket, SSL_CTX* tls, std::size_t body_bytes, std::stop_token stop)
        : m_socket(socket), m_peer(peer_address(socket)), m_body_bytes(body_bytes), m_stop(std::move(stop)) {
        const int enabled = 1;
        ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &enabled, sizeof enabled);
        ::fcntl(socket, F_SETFL, O_NONBLOCK);
        if (!tls) return;
        m_tls.reset(SSL_new(tls));
        INDOUBT_CHECK(m_tls != nullptr, "out of memory");
        SSL_set_fd(m_tls.get(), socket);
        SSL_set_accept_state(m_tls.get());
    }

    bool await_request(Clock::duration patience) {
        m_deadline = Clock::now() + patience;
        if (m_unread.empty() && !fill()) return false;
        m_deadline = Clock::now() + request_time_max;
        m_budget = head_bytes_max;
        m_in_body = false;
        return true;
    }

    void begin_body(const httplib::Request& request) {
        m_in_body = true;
        m_budget = 2 * m_body_bytes;  // Chunks have headers of their own.
        const std::string length = request.get_header_value("Content-Length"), encoding = request.get_header_value("Content-Encoding");
        std::size_t bytes = 0;
        if (std::from_chars(length.data(), length.data() + length.size(), bytes).ec == std::errc::result_out_of_range ||
            bytes > m_body_bytes)
            m_refusal = body_too_large(m_body_bytes);
        if (!encoding.empty() && encoding != "identity") m_refusal = {415, msg("a request cannot be compressed")};
        if (has_ambiguous_length(request))
            m_refusal = {400, msg("the headers are ambiguous; send either one Content-Length or Transfer-Encoding: chunked")};
    }

    bool abandoned() const {
        pollfd closed{m_socket, POLLRDHUP, 0};
        return m_stop.stop_requested() || ::poll(&closed, 1, 0) > 0;
    }

    const std::string& peer() const { return m_peer; }
    std::optional<Refusal>& refusal() { return m_refusal; }
    std::optional<Response>& last_response() { return m_last_response; }

    bool flush() {
        m_deadline = Clock::now() + reply_time_max;
        std::string_view rest = m_unsent;
        while (!rest.empty()) {
            const ssize_t sent = transfer(POLLOUT, [&] {
                return m_tls ? SSL_write(m_tls.get(), rest.data(), static_cast<int>(rest.size()))
                             : ::send(m_socket, rest.data(), rest.size(), MSG_NOSIGNAL);
            });
            if (sent <= 0) break;
            rest.remove_prefix(static_cast<std::size_t>(sent));
        }
        const bool complete = rest.empty();
        m_unsent.clear();
        return complete;
    }

    // Closing a socket with unread data resets the connection, which can destroy the response. So the rest is read for a moment.
    void send_last(const Response& response) {
        m_unsent = "HTTP/1.1 " + std::to_string(response.status) +
                   " Refused\r\nConnection: close\r\nContent-Type: " + response.content_type +
                   "\r\nContent-Length: " + std::to_string(response.body.size()) + "\r\n\r\n" + response.body;
        if (!flush()) return;
        m_deadline = Clock::now() + refusal_time_max;
        while (Clock::now() < m_deadline && fill()) {
        }
    }

    ssize_t read(char* into, std::size_t size) override {
        if (m_refusal || (!m_unsent.empty() && !send_interim_response())) return -1;
        if (m_unread.empty() && !fill()) {
            if (Clock::now() >= m_deadline)
                m_refusal = {408, msg("the request did not arrive within %1 seconds", request_time_max.count())};
            return -1;
        }
        if (m_budget == 0) {
            m_refusal = m_in_body ? body_too_large(m_body_bytes)
                                  : Refusal{431, msg("the headers of a request can have at most %1 bytes", head_bytes_max)};
            return -1;
        }
        size = std::min({size, m_unread.size(), m_budget});
        if (!m_in_body) m_line_bytes = m_unread.front() == '\n' ? 0 : m_line_bytes + size;  // httplib reads headers byte by byte.
        if (m_line_bytes >= line_bytes_max) {
            m_refusal = {431, msg("one header of a request can have at most %1 bytes", line_bytes_max)};
            return -1;
        }
        std::memcpy(into, m_unread.data(), size);
        m_unread.remove_prefix(size);
        m_budget -= size;
        return static_cast<ssize_t>(size);
    }
    ssize_t write(const char* from, std::size_t size) override {
        if (!m_refusal) m_unsent.append(from, size);
        return static_cast<ssize_t>(size);
    }
    bool is_readable() const override { return true; }
    bool is_writable() const override { return true; }
    void get_remote_ip_and_port(std::string&, int&) const override {}
    void get_local_ip_and_port(std::string&, int&) const override {}
    socket_t socket() const override { return m_socket; }

  private:
    // "100 Continue" does not extend the request's time.
    bool send_interim_response() {
        const Clock::time_point deadline = m_deadline;
        const bool sent = flush();
        m_deadline = deadline;
        return sent;
    }

    bool fill() {
        const ssize_t received = transfer(POLLIN, [&] {
            return m_tls ? SSL_read(m_tls.get(), m_buffer.data(), static_cast<int>(m_buffer.size()))
                         : ::recv(m_socket, m_buffer.data(), m_buffer.size(), 0);
        });
        m_unread = {m_buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(received, 0))};
        return received > 0;
    }

    // Repeats a non-blocking operation until it succeeds or fails, the deadline passes, or the server stops.
    ssize_t transfer(short events, const std::function<ssize_t()>& operation) {
        for (;;) {
            if (m_tls) ERR_clear_error();
            const ssize_t result = operation();
            if (result > 0) return result;
            if (m_tls) {
                const int error = SSL_get_error(m_tls.get(), static_cast<int>(result));
                if (error != SSL_ERROR_WANT_READ && error != SSL_ERROR_WANT_WRITE) return -1;
                events = error == SSL_ERROR_WANT_READ ? POLLIN : POLLOUT;
            } else if (result == 0 || (errno != EAGAIN && errno != EINTR)) {
                return -1;
            }
            if (Clock::now() >= m_deadline || m_stop.stop_requested()) return -1;
            pollfd waiting{m_socket, events, 0};
            ::poll(&waiting, 1, 100);
        }
    }

    int m_socket;
    std::string m_peer;
    std::size_t m_body_bytes;
    std::stop_token m_stop;
    std::unique_ptr<SSL, decltype(&SSL_free)> m_tls{nullptr, SSL_free};
    std::array<char, 16 << 10> m_buffer{};
    std::string_view m_unread;
    std::string m_unsent;
    Clock::time_point m_deadline;
    std::size_t m_budget = 0, m_line_bytes = 0;
    bool m_in_body = false;
    std::optional<Refusal> m_refusal;
    std::optional<Response> m_last_response;
};

class BoundedServer final : public http::Server, private httplib::Server {
  public:
    BoundedServer(TlsContext tls, http::Handlers handlers, ServerOptions options)
        : m_tls(std::move(tls)), m_handlers(std::move(handlers)), m_options(std::move(options)) {
        new_task_queue = [this] { return new httplib::ThreadPool(m_options.connections + refusing_threads); };
        set_socket_options([](socket_t socket) {  // The default would let two daemons share a port.
            const int enabled = 1;
            ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &enabled, sizeof enabled);
        });
        set_keep_alive_timeout(idle_time_max.count());
        set_keep_alive_max_count(1'000'000'000);
        const auto serve = [this](const httplib::Request& request, httplib::Response& response) { respond(request, response); };
        Post(".*", serve);
        // httplib would wait for a body that has no length until the client closes the connection, and would decode a form.
        set_pre_routing_handler([serve](const httplib::Request& request, httplib::Response& response) {
            if (has_plain_body(request)) return HandlerResponse::Unhandled;
            serve(request, response);
            return HandlerResponse::Handled;
        });
    }
    ~BoundedServer() override {
        m_stop.request_stop();
        stop();
    }

    base::Result<> listen_at(security::HostPort place, const std::string& option) {
        const std::string interface = security::listening_interface(place.host), wanted = place.text();
        const bool bound = place.port == 0 ? (place.port = bind_to_any_port(interface)) > 0 : bind_to_port(interface, place.port);
        if (!bound) return base::failed_precondition(msg("%1: cannot listen on %2; the address may be in use", option, wanted));
        ::listen(svr_sock_, SOMAXCONN);  // httplib queues only five new connections.
        m_url = (m_tls ? "https://" : "http://") + place.text();
        m_thread = std::jthread([this] { listen_after_bind(); });
        while (!is_running()) std::this_thread::yield();  // An earlier stop() would have no effect.
        return base::Ok{};
    }

    const std::string& url() const override { return m_url; }

  private:
    static bool announces_body(const httplib::Request& request) {
        return request.has_header("Content-Length") || request.has_header("Transfer-Encoding");
    }
    static bool has_plain_body(const httplib::Request& request) {
        const std::string type = request.get_header_value("Content-Type");
        return request.method == "POST" && announces_body(request) && !type.starts_with("multipart/") &&
               !type.starts_with("application/x-www-form-urlencoded");
    }

    void respond(const httplib::Request& request, httplib::Response& response) const {
        const auto header = [&](const char* name) { return request.get_header_value(name); };
        if (m_serving->refusal()) return;
        const Refusal too_large = body_too_large(m_options.body_bytes);
        const Response answer = request.body.size() > m_options.body_bytes
                                    ? m_handlers.refuse(too_large.status, too_large.why)
                                    : m_handlers.serve({request.method, request.path, request.body, header,
                                                        [] { return m_serving->abandoned(); }, m_serving->peer()});
        if (answer.closes) m_serving->last_response() = answer;
        response.status = answer.status;
        for (const auto& [name, value] : m_options.headers) response.headers.emplace(name, value);
        response.set_content(answer.body, answer.content_type.c_str());
        if (answer.status == 401)
            response.set_header("WWW-Authenticate",
                                std::string(R"(Bearer realm="indoubt")") +
                                    (security::bearer_token(header("Authorization")) ? R"(, error="invalid_token")" : ""));
        if (answer.status == 405) response.set_header("Allow", "POST");
    }

    // Later versions of httplib also take the addresses.
    template <class Self>
    static bool process(Self& self, Connection& connection, bool& closed, const std::function<void(httplib::Request&)>& after_headers) {
        if constexpr (requires { self.process_request(connection, false, closed, after_headers); })
            return self.process_request(connection, false, closed, after_headers);
        else
            return self.process_request(connection, {}, 0, {}, 0, false, closed, after_headers);
    }

    void serve_requests(Connection& connection) {
        m_serving = &connection;
        for (Clock::duration patience = request_time_max; connection.await_request(patience); patience = idle_time_max) {
            bool closed = false, body_is_read = false;
            const bool answered = process(*this, connection, closed, [&](httplib::Request& request) {
                request.headers.erase("Accept-Encoding");  // Compressing small replies costs more than it saves.
                request.ranges.clear();
                body_is_read = has_plain_body(request) || (request.method == "GET" && !announces_body(request));
                connection.begin_body(request);
            });
            if (const auto& refusal = connection.refusal()) return connection.send_last(m_handlers.refuse(refusal->status, refusal->why));
            if (const auto& last = connection.last_response()) return connection.send_last(*last);
            if (!connection.flush() || !answered || closed || !body_is_read) return;
        }
    }

    bool process_and_close_socket(socket_t socket) override {
        {
            Connection connection(socket, m_tls.get(), m_options.body_bytes, m_stop.get_token());
            const bool admitted = ++m_connections <= m_options.connections;
            if (admitted) serve_requests(connection);
            --m_connections;
            if (!admitted && connection.await_request(refusal_time_max))
                connection.send_last(
                    m_handlers.refuse(503, msg("the limit of %1 HTTP connections is reached; reuse a connection", m_options.connections)));
        }
        ::close(socket);
        return true;
    }

    static inline thread_local Connection* m_serving = nullptr;  // httplib does not pass the connection to a handler.
    TlsContext m_tls;
    http::Handlers m_handlers;
    ServerOptions m_options;
    std::string m_url;
    std::atomic<std::size_t> m_connections = 0;
    std::stop_source m_stop;
    std::jthread m_thread;
};

base::Result<TlsContext> tls_context(const std::string& identity_file, const std::string& option) {
    TlsContext context(identity_file.empty() ? nullptr : SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
    if (identity_file.empty()) return context;
    INDOUBT_CHECK(context != nullptr, "out of memory");
    SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
    SSL_CTX_set_default_passwd_cb(context.get(), [](char*, int, int, void*) { return 0; });  // The default prompts on the terminal.
    if (SSL_CTX_use_certificate_chain_file(context.get(), identity_file.c_str()) != 1 ||
        SSL_CTX_use_PrivateKey_file(context.get(), identity_file.c_str(), SSL_FILETYPE_PEM) != 1)
        return base::invalid_argument(msg("%1-tls: cannot read a private key and its certificate from %2", option, identity_file));
    return context;
}

}  // namespace

base::Result<std::unique_ptr<Server>> Server::start(const std::string& listen, const std::string& identity_file, Handlers handlers,
                                                    const ServerOptions& options) {
    const std::string& option = options.option;
    // HostPort knows only real ports.
    const bool any_port = listen.ends_with(":0");
    auto place = security::HostPort::parse(any_port ? listen.substr(0, listen.size() - 1) + "1" : listen);
    if (!place) return base::invalid_argument(msg("%1: %2", option, place.error().message));
    if (any_port) place->port = 0;
    if (options.requires_tls && identity_file.empty() && !security::is_loopback(place->host))
        return base::invalid_argument(msg("%1: %2 is not a loopback address, so it needs --%1-tls", option, place->host));
    auto tls = tls_context(identity_file, option);
    if (!tls) return tls.error();
    auto server = std::make_unique<BoundedServer>(std::move(tls).value(), std::move(handlers), options);
    if (const auto listening = server->listen_at(*place, option); !listening) return listening.error();
    return {std::move(server)};
}

}  // namespace indoubt::http
