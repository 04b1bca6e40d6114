// SPDX-License-Identifier: GPL-3.0-or-later
// Forwards one loopback connection at a time, with a delay. After drop_traffic() it keeps the connection open and forwards nothing.
#pragma once
#include <netinet/in.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <thread>

#include "base/check.h"

namespace indoubt::tests {

class SlowProxy {
  public:
    SlowProxy(int target_port, std::chrono::milliseconds delay) {
        socklen_t size = sizeof m_address;
        auto* address = reinterpret_cast<sockaddr*>(&m_address);
        INDOUBT_CHECK(
            ::bind(m_listener, address, size) == 0 && ::listen(m_listener, 64) == 0 && ::getsockname(m_listener, address, &size) == 0,
            "cannot listen");
        m_thread = std::thread([=, this] {
            for (int client = 0; (client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0; ::close(client))
                forward(client, target_port, delay);
        });
    }
    ~SlowProxy() {
        ::shutdown(m_listener, SHUT_RDWR);
        m_thread.join();
        ::close(m_listener);
    }
    int port() const { return ntohs(m_address.sin_port); }
    void drop_traffic() { m_dropping = true; }

  private:
    static sockaddr_in loopback(int port) { return {AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(INADDR_LOOPBACK)}, {}}; }

    void forward(int client, int target_port, std::chrono::milliseconds delay) const {
        const int server = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const sockaddr_in target = loopback(target_port);
        bool open = ::connect(server, reinterpret_cast<const sockaddr*>(&target), sizeof target) == 0;
        std::array<pollfd, 2> ends{{{client, POLLIN, 0}, {server, POLLIN, 0}}};
        while (open && ::poll(ends.data(), m_dropping ? 1 : 2, -1) > 0) {
            const std::size_t from = ends[0].revents != 0 ? 0 : 1;
            std::this_thread::sleep_for(delay);
            std::array<char, 16384> data{};
            const ssize_t size = ::read(ends[from].fd, data.data(), data.size());
            open = size > 0 && (m_dropping || ::send(ends[1 - from].fd, data.data(), static_cast<std::size_t>(size), MSG_NOSIGNAL) == size);
        }
        ::close(server);
    }

    const int m_listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in m_address = loopback(0);
    std::atomic<bool> m_dropping{false};
    std::thread m_thread;
};

}  // namespace indoubt::tests
