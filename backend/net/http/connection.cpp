// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/connection.h"

#include <fcntl.h>

#include <atomic>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/status.hpp>
#include <ctime>
#include <exception>

#include "base/text.h"
#include "base/time_text.h"
#include "base/turn.h"

namespace indoubt::http {
namespace {

using boost::system::error_code;

constexpr std::chrono::seconds reply_time_max{10};
constexpr std::chrono::milliseconds refusal_time_max{250};
constexpr std::chrono::milliseconds half_closed_time_max{200};  // A client that has ended its input may still read a quick response.
// Slow clients hold the bodies of requests and responses in memory, so their total is limited. Small ones always pass.
constexpr std::size_t all_bodies_bytes_max = 256 << 20, small_body_bytes_max = 64 << 10;

Refusal too_many_bytes() { return {503, msg("too many large requests are in progress; try again")}; }

const std::string& date_now() {
    thread_local std::pair<std::time_t, std::string> last;
    if (const std::time_t now = std::time(nullptr); now != last.first) last = {now, base::header_date_text(now) + " GMT"};
    return last.second;
}

std::string head_of(const Response& response, const RequestReader::Wishes& wishes, bool closes, const Headers& common) {
    namespace beast = boost::beast::http;
    const beast::status known = beast::int_to_status(static_cast<unsigned>(response.status));
    std::string head = "HTTP/1.1 " + std::to_string(response.status) + " " + std::string(beast::obsolete_reason(known));
    const auto add = [&head](std::string_view name, std::string_view value) {
        head.append("\r\n").append(name).append(": ").append(value);
    };
    add("Date", date_now());
    add("Content-Type", response.content_type);
    add("Content-Length", std::to_string(response.body.size()));
    add("Connection", closes ? "close" : "keep-alive");
    if (!closes) add("Keep-Alive", "timeout=" + std::to_string(idle_time_max.count()));
    if (response.status == 401)
        add("WWW-Authenticate", wishes.has_token ? R"(Bearer realm="indoubt", error="invalid_token")" : R"(Bearer realm="indoubt")");
    if (response.status == 405) add("Allow", "POST");
    if (response.status == 429) add("Retry-After", "1");
    for (const auto& [name, value] : common) add(name, value);
    return head.append("\r\n\r\n");
}

}  // namespace

void Dispatcher::run(Exchange::On thread, std::function<void()> job) {
    std::unique_lock lock(m_mutex);
    if (!m_loop) return;
    if (thread == Exchange::On::worker) return asio::post(*m_workers, std::move(job));
    if (m_loop->get_executor().running_in_this_thread()) {
        lock.unlock();
        return job();
    }
    m_jobs.push_back(std::move(job));
    lock.unlock();
    base::Turn::at_end(this, [self = shared_from_this()] { self->wake(); });
}

void Dispatcher::wake() {
    const std::lock_guard waking(m_mutex);
    if (!m_loop || m_jobs.empty() || std::exchange(m_woken, true)) return;
    asio::post(*m_loop, [self = shared_from_this()] {
        std::unique_lock lock(self->m_mutex);
        const auto jobs = std::exchange(self->m_jobs, {});
        self->m_woken = false;
        lock.unlock();
        for (const auto& job : jobs) job();
    });
}

void Dispatcher::close() {
    std::unique_lock lock(m_mutex);
    m_loop = nullptr;
    const auto dropped = std::exchange(m_jobs, {});
    lock.unlock();
}

class Connection::CurrentExchange final : public Exchange, public std::enable_shared_from_this<CurrentExchange> {
  public:
    CurrentExchange(Connection& connection, Request request)
        : m_dispatcher(connection.m_site.dispatcher), m_request(std::move(request)), m_connection(&connection) {}
    void end() { m_connection = nullptr; }

    const Request& request() const override { return m_request; }
    void respond(Response response) override {
        on_connection([response = std::move(response)](Connection& connection) {
            connection.end_exchange(false);
            connection.hold_body_bytes(response.body.size()) ? connection.send(response) : connection.refuse(too_many_bytes());
        });
    }
    void run(On thread, std::function<void()> job) override {
        m_dispatcher->run(thread, [self = shared_from_this(), job = std::move(job)] {
            try {
                if (self->m_connection) job();
            } catch (const std::exception& error) {
                self->on_connection([why = std::string(error.what())](Connection& connection) {
                    connection.end_exchange(true);
                    connection.refuse({500, base::verbatim(why)});
                });
            }
        });
    }
    void set_timeout(std::chrono::milliseconds timeout, std::function<void()> give_up) override {
        Connection& connection = *m_connection;
        connection.m_give_up = std::move(give_up);
        connection.enter(Phase::serving, timeout);
    }

  private:
    template <class Job>
    void on_connection(Job job) {
        m_dispatcher->run(On::loop, [self = shared_from_this(), job = std::move(job)] {
            if (Connection* connection = self->m_connection) job(*connection);
        });
    }

    const std::shared_ptr<Dispatcher> m_dispatcher;
    const Request m_request;
    std::atomic<Connection*> m_connection;  // null once the exchange has ended; only the loop follows it
};

Connection::Connection(Site& site, asio::ip::tcp::socket socket)
    : m_site(site),
      m_admitted(site.admitted < site.options.connections),
      m_socket(std::move(socket)),
      m_timer(m_socket.get_executor()),
      m_reader(site.options.body_bytes) {}

void Connection::start() {
    m_site.connections.insert(this);
    if (m_admitted) ++m_site.admitted;
    error_code ignored;
    ::fcntl(m_socket.native_handle(), F_SETFD, FD_CLOEXEC);
    std::ignore = m_socket.set_option(asio::ip::tcp::no_delay(true), ignored);
    m_peer = m_socket.remote_endpoint(ignored).address().to_string(ignored);
    enter(Phase::idle, m_admitted ? request_time_max : refusal_time_max);
    if (!m_site.tls) return read();
    m_tls.emplace(m_socket, *m_site.tls).async_handshake(asio::ssl::stream_base::server, [self = shared_from_this()](error_code error) {
        error ? self->close() : self->read();
    });
}

void Connection::close() {
    if (std::exchange(m_phase, Phase::closed) == Phase::closed) return;
    end_exchange(true);
    m_site.connections.erase(this);
    if (m_admitted) --m_site.admitted;
    if (is_encrypted() && m_sending.empty()) end_tls([] {});  // Asio writes at once if the socket has room.
    error_code ignored;
    std::ignore = m_socket.close(ignored);
    m_timer.cancel(ignored);
}

// ---- time limits ----

void Connection::enter(Phase phase, Clock::duration patience) {
    m_phase = phase;
    m_deadline = Clock::now() + patience;
    if (m_deadline < m_timer_at) arm_timer();  // A timer that fires too early is set again, which saves a system call for each request.
}

void Connection::arm_timer() {
    m_timer.expires_at(m_timer_at = m_deadline);
    m_timer.async_wait([self = shared_from_this()](error_code error) {
        if (error || self->m_phase == Phase::closed) return;
        if (Clock::now() < self->m_deadline) return self->arm_timer();
        self->m_timer_at = Clock::time_point::max();
        self->expire();
    });
}

void Connection::expire() {
    if (m_phase == Phase::reading) return refuse({408, msg("the request did not arrive within %1 seconds", request_time_max.count())});
    if (m_phase != Phase::serving || m_input_ended) return close();
    end_exchange(true);
    send(m_site.handlers.refuse(504, msg("the request timed out, so it is unknown whether it took effect")));
}

// ---- requests ----

// It also reads while a request is served, which shows when the client disconnects.
void Connection::read() {
    if (m_phase == Phase::closed || m_input_ended || m_input.size() >= head_bytes_max || std::exchange(m_is_reading, true)) return;
    auto done = [self = shared_from_this(), was_encrypted = is_encrypted()](error_code error, std::size_t bytes) {
        self->m_is_reading = false;
        self->m_input_ended = error.failed() && was_encrypted == self->is_encrypted();  // The end of TLS fails the pending read.
        if (self->m_phase != Phase::draining) self->m_input.append(self->m_buffer.data(), bytes);
        self->advance();
    };
    if (is_encrypted())
        m_tls->async_read_some(asio::buffer(m_buffer), std::move(done));
    else
        m_socket.async_read_some(asio::buffer(m_buffer), std::move(done));
}

void Connection::advance() {
    if (m_phase == Phase::idle) m_input.erase(0, m_input.find_first_not_of("\r\n"));  // RFC 9112, section 2.2
    if (m_phase == Phase::idle && !m_input.empty()) {
        m_reader.begin();
        enter(Phase::reading, request_time_max);
    }
    if (m_phase == Phase::reading) parse();
    if (!m_input_ended) return read();
    if (m_phase == Phase::serving)
        enter(Phase::serving, half_closed_time_max);
    else if (m_phase != Phase::writing)
        close();
}

void Connection::parse() {
    if (!m_admitted)
        return refuse({503, msg("the limit of %1 HTTP connections is reached; reuse a connection", m_site.options.connections)});
    if (const auto refusal = m_reader.consume(m_input)) return refuse(*refusal);
    if (!hold_body_bytes(m_reader.body_bytes())) return refuse(too_many_bytes());
    if (m_reader.is_complete()) return serve();
    if (!m_reader.take_continue()) return;
    m_unsent += "HTTP/1.1 100 Continue\r\n\r\n";
    flush();
}

bool Connection::hold_body_bytes(std::size_t bytes) {
    const bool grows = bytes > std::max(m_body_bytes, small_body_bytes_max);
    m_site.body_bytes += bytes - std::exchange(m_body_bytes, bytes);
    return !grows || m_site.body_bytes <= all_bodies_bytes_max;
}

void Connection::serve() {
    Request request = m_reader.take();
    request.peer = m_peer;
    const auto exchange = m_exchange = std::make_shared<CurrentExchange>(*this, std::move(request));
    enter(Phase::serving, default_timeout);
    exchange->run(Exchange::On::loop, [&] { m_site.handlers.serve(exchange); });
}

void Connection::end_exchange(bool gives_up) {
    hold_body_bytes(0);
    if (const auto exchange = std::exchange(m_exchange, nullptr)) exchange->end();
    if (const auto give_up = std::exchange(m_give_up, nullptr); give_up && gives_up) give_up();
}

// ---- responses ----

void Connection::refuse(const Refusal& refusal) {
    m_closes = true;
    m_reader.take();
    hold_body_bytes(0);
    send(m_site.handlers.refuse(refusal.status, refusal.why));
}

void Connection::send(const Response& response) {
    const RequestReader::Wishes& wishes = m_reader.wishes();
    m_closes = m_closes || response.closes || !wishes.keep_alive;
    m_unsent += head_of(response, wishes, m_closes, m_site.options.headers);
    if (!wishes.only_head) m_unsent += response.body;
    enter(Phase::writing, reply_time_max);
    flush();
}

void Connection::flush() {
    if (!m_sending.empty()) return;
    m_sending = std::exchange(m_unsent, {});
    auto done = [self = shared_from_this()](error_code error, std::size_t) {
        std::string().swap(self->m_sending);
        if (error) return self->close();
        if (!self->m_unsent.empty()) return self->flush();
        if (self->m_phase != Phase::writing) return;
        if (!self->m_closes || !self->is_encrypted()) return self->after_response();
        self->end_tls([self] { self->m_phase == Phase::writing ? self->after_response() : void(); });
    };
    if (m_tls)
        asio::async_write(*m_tls, asio::buffer(m_sending), std::move(done));
    else
        asio::async_write(m_socket, asio::buffer(m_sending), std::move(done));
}

// Sends close_notify, without waiting for that of the client (RFC 9112, section 9.8).
void Connection::end_tls(std::function<void()> then) {
    m_tls_ended = true;
    SSL_set_shutdown(m_tls->native_handle(), SSL_RECEIVED_SHUTDOWN);
    m_tls->async_shutdown([self = shared_from_this(), then = std::move(then)](error_code) { then(); });
}

// Closing a socket with unread data resets the connection, which can destroy the response. So the rest is read for a moment.
void Connection::after_response() {
    hold_body_bytes(0);
    if (m_closes) {
        error_code ignored;
        std::ignore = m_socket.shutdown(asio::socket_base::shutdown_send, ignored);
        m_input.clear();
    }
    enter(m_closes ? Phase::draining : Phase::idle, m_closes ? refusal_time_max : idle_time_max);
    advance();
}

}  // namespace indoubt::http
