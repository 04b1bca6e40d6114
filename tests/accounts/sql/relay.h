// SPDX-License-Identifier: GPL-3.0-or-later
// A TCP relay in front of a test's own database server. It can freeze, and it can lose a request or its reply.
#pragma once
#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace indoubt::tests {

class Relay {
  public:
    enum class Loss { request, reply };

    explicit Relay(int server_port) : m_server(loopback(server_port)) {
        socklen_t size = sizeof m_address;
        auto* const address = reinterpret_cast<sockaddr*>(&m_address);
        if (::bind(m_listener, address, size) != 0 || ::listen(m_listener, 128) != 0 || ::getsockname(m_listener, address, &size) != 0)
            std::abort();
        m_thread = std::jthread([this](const std::stop_token& stop) {
            std::vector<std::jthread> connections;
            while (!stop.stop_requested())
                if (pollfd ready{m_listener, POLLIN, 0}; ::poll(&ready, 1, 20) > 0)
                    connections.emplace_back(
                        [this, stop, client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC)] { serve(client, stop); });
            ::close(m_listener);
        });
    }
    int port() const { return ntohs(m_address.sin_port); }
    // Closes the connection of the next request that contains this text.
    void lose(Loss loss, std::string text) {
        const std::lock_guard lock(m_mutex);
        m_loss = loss;
        m_trigger = std::move(text);
    }

    std::atomic<bool> frozen = false;
    std::atomic<int> losses = 0;

  private:
    static sockaddr_in loopback(int port) { return {AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(INADDR_LOOPBACK)}, {}}; }

    void serve(int client, const std::stop_token& stop) {
        const int server = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const bool connected = ::connect(server, reinterpret_cast<const sockaddr*>(&m_server), sizeof m_server) == 0;
        for (bool lose_reply = false; connected && !stop.stop_requested();) {
            pollfd ends[] = {{client, POLLIN, 0}, {server, POLLIN, 0}};
            if (::poll(ends, 2, 20) <= 0) continue;
            while (frozen && !stop.stop_requested()) std::this_thread::sleep_for(std::chrono::milliseconds(20));
            const bool request = ends[0].revents != 0;
            char buffer[16384];
            const ssize_t size = ::read(request ? client : server, buffer, sizeof buffer);
            if (size <= 0 || (lose_reply && !request)) break;
            const std::string_view bytes(buffer, static_cast<std::size_t>(size));
            if (const std::lock_guard lock(m_mutex); request && !m_trigger.empty() && bytes.find(m_trigger) != bytes.npos) {
                m_trigger.clear();
                ++losses;
                if (m_loss == Loss::request) break;
                lose_reply = true;
            }
            ::send(request ? server : client, bytes.data(), bytes.size(), MSG_NOSIGNAL);
        }
        ::close(server);
        ::close(client);
    }

    sockaddr_in m_server, m_address = loopback(0);
    int m_listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    std::mutex m_mutex;
    Loss m_loss = Loss::request;
    std::string m_trigger;
    std::jthread m_thread;
};

}  // namespace indoubt::tests
