// SPDX-License-Identifier: GPL-3.0-or-later
// One connection of the HTTP server, and what all connections share. Internal to this library. Only Dispatcher is thread-safe.
#pragma once
#include <array>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>  // Asio 1.74 lacks this include.
#include <vector>
// The comment keeps this block after the standard headers.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include "net/http/request_reader.h"
#include "net/http/server.h"

namespace indoubt::http {

namespace asio = boost::asio;

// Hands jobs to the server's threads, and drops them after close(). All jobs of one base::Turn wake the loop once.
class Dispatcher : public std::enable_shared_from_this<Dispatcher> {
  public:
    Dispatcher(asio::io_context& loop, asio::thread_pool& workers) : m_loop(&loop), m_workers(&workers) {}
    void run(Exchange::On thread, std::function<void()> job);
    void close();

  private:
    void wake();

    std::mutex m_mutex;
    asio::io_context* m_loop;
    asio::thread_pool* m_workers;
    std::vector<std::function<void()>> m_jobs;
    bool m_woken = false;
};

class Connection;

struct Site {
    Handlers handlers;
    ServerOptions options;
    std::optional<asio::ssl::context> tls;
    std::shared_ptr<Dispatcher> dispatcher = nullptr;
    std::set<Connection*> connections = {};
    std::size_t admitted = 0;    // the connections within the limit; the others are only told so
    std::size_t body_bytes = 0;  // of the current request or response of each connection
};

// It lives as long as it has a pending operation.
class Connection : public std::enable_shared_from_this<Connection> {
  public:
    Connection(Site& site, asio::ip::tcp::socket socket);
    void start();
    void close();

  private:
    class CurrentExchange;
    using Clock = std::chrono::steady_clock;
    enum class Phase : std::uint8_t { idle, reading, serving, writing, draining, closed };

    void enter(Phase phase, Clock::duration patience);
    void arm_timer();
    void expire();

    void read();
    void advance();
    void parse();
    bool hold_body_bytes(std::size_t bytes);  // false: that exceeds the limit of all connections
    void serve();
    void end_exchange(bool gives_up);

    void refuse(const Refusal& refusal);
    void send(const Response& response);
    void flush();
    bool is_encrypted() const { return m_tls && !m_tls_ended; }
    void end_tls(std::function<void()> then);
    void after_response();

    Site& m_site;
    const bool m_admitted;
    asio::ip::tcp::socket m_socket;
    std::optional<asio::ssl::stream<asio::ip::tcp::socket&>> m_tls;
    bool m_tls_ended = false;
    std::string m_peer;

    Phase m_phase = Phase::idle;
    Clock::time_point m_deadline, m_timer_at = Clock::time_point::max();
    asio::steady_timer m_timer;

    std::array<char, 16 << 10> m_buffer{};
    std::string m_input;
    bool m_is_reading = false, m_input_ended = false;
    RequestReader m_reader;
    std::size_t m_body_bytes = 0;

    std::shared_ptr<CurrentExchange> m_exchange;  // while it is served
    std::function<void()> m_give_up;

    std::string m_unsent, m_sending;
    bool m_closes = false;  // after the response
};

}  // namespace indoubt::http
