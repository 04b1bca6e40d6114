// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/channels/alert_server.h"

#include <httplib.h>

#include <atomic>
#include <mutex>
#include <thread>

namespace indoubt::tests {

struct AlertServer::Inside {
    httplib::Server server;
    int port = 0;
    std::atomic<int> status = 200;
    std::mutex mutex;
    std::vector<std::string> bodies;
    std::thread thread;
};

AlertServer::AlertServer() : m_inside(std::make_unique<Inside>()) {
    Inside& in = *m_inside;
    in.server.Post("/alerts", [&in](const httplib::Request& request, httplib::Response& response) {
        std::lock_guard lock(in.mutex);
        response.status = in.status;
        in.bodies.push_back(request.body);
    });
    in.port = in.server.bind_to_any_port("127.0.0.1");
    in.thread = std::thread([&in] { in.server.listen_after_bind(); });
    while (!in.server.is_running()) std::this_thread::yield();
}

AlertServer::~AlertServer() {
    m_inside->server.stop();
    m_inside->thread.join();
}

std::string AlertServer::address() const { return "http://127.0.0.1:" + std::to_string(m_inside->port) + "/alerts"; }

std::vector<std::string> AlertServer::bodies() const {
    std::lock_guard lock(m_inside->mutex);
    return m_inside->bodies;
}

void AlertServer::refuse() { m_inside->status = 503; }

}  // namespace indoubt::tests
