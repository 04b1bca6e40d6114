// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/peer_network.h"

#include <chrono>
#include <thread>

#include "base/text.h"
#include "net/security/certificates.h"
#include "net/transport/link.h"
#include "net/transport/peer_server.h"

namespace indoubt::transport {
PeerNetwork::PeerNetwork(PeerSettings settings, Receiver& receiver) : m_settings(std::move(settings)), m_receiver(receiver) {}

base::Result<std::unique_ptr<PeerNetwork>> PeerNetwork::start(PeerSettings settings, Receiver& receiver) {
    std::unique_ptr<PeerNetwork> self(new PeerNetwork(std::move(settings), receiver));
    auto server = PeerServer::start(self->m_settings, receiver);
    if (!server) return server.error();
    self->m_server = std::move(server).value();
    self->m_address = self->m_server->address();
    self->m_monitor = std::make_unique<base::PeriodicTask>(base::real_clock(), "link-monitor", std::chrono::milliseconds(500),
                                                           [network = self.get()] { network->monitor_links(); });
    self->m_monitor->start();
    return self;
}

PeerNetwork::~PeerNetwork() {
    if (stop()) return;
    for (auto& [node, link] : m_links)
        if (link.use_count() > 1) new std::shared_ptr<Link>(std::move(link));
}

void PeerNetwork::connect(base::NodeId node, const std::string& address, bool eager) {
    if (!m_settings.host_names.contains(node)) return m_receiver.rejected("node " + node.name() + " has no host");
    auto link = std::make_shared<Link>(m_settings, m_receiver, node, address);
    std::lock_guard lock(m_links_mutex);
    m_links[node] = link;
    if (eager) link->dial();
}

std::vector<BrokenLink> PeerNetwork::broken_links() const {
    std::vector<BrokenLink> found;
    std::lock_guard lock(m_links_mutex);
    for (const auto& [node, link] : m_links)
        if (auto broken = link->broken()) found.push_back(std::move(*broken));
    return found;
}

void PeerNetwork::monitor_links() {
    std::unique_lock lock(m_links_mutex);
    const auto links = m_links;
    lock.unlock();
    const auto close_expired = [&] {
        const std::int64_t now_ns = security::system_time_ns();
        m_server->close_expired(now_ns);
        for (const auto& [node, link] : links) link->close_if_expired(now_ns);
    };
    close_expired();
    for (const auto& [node, link] : links)
        if (!m_monitor->stopping() && link->diagnose([this] { return m_monitor->stopping(); })) close_expired();
}

void PeerNetwork::send(const events::Envelope& envelope) {
    auto found = m_links.find(envelope.message->to);
    if (found == m_links.end()) return;
    Link* link = found->second.get();
    link->queue(envelope);
    for (Link* touched : m_touched)
        if (touched == link) return;
    m_touched.push_back(link);
}

void PeerNetwork::flush() {
    for (Link* link : m_touched) link->flush();
    m_touched.clear();
}

bool PeerNetwork::stop(int deadline_ms) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(deadline_ms);
    if (!m_stopped) {
        m_stopped = true;
        for (auto& [node, link] : m_links) link->cancel();
        if (m_monitor) m_monitor->stop();
        if (m_server) m_server->stop(0);  // none: it could not listen
    }
    for (auto& [node, link] : m_links) link->wait_idle(until);
    // A link owns its channel, and a channel whose last owner lets go on gRPC's callback thread takes down the completion queue
    // under that very thread: wait until the callbacks have let go, so that this thread is the last.
    bool alone = true;
    for (auto& [node, link] : m_links) {
        while (link.use_count() > 1 && std::chrono::steady_clock::now() < until) std::this_thread::sleep_for(std::chrono::microseconds(50));
        alone = alone && link.use_count() == 1;
    }
    return alone;
}

}  // namespace indoubt::transport
