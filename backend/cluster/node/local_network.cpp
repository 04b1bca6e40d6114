// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/local_network.h"

#include <mutex>

namespace indoubt::cluster {

void LocalNetwork::join(base::NodeId node, base::Incarnation incarnation, transport::Receiver& receiver) {
    const std::lock_guard lock(m_mutex);
    for (const auto& [other, peer] : m_peers) {
        receiver.connected(other, peer.incarnation);
        peer.receiver->connected(node, incarnation);
    }
    m_peers[node] = {incarnation, &receiver};
}

void LocalNetwork::leave(base::NodeId node) {
    const std::lock_guard lock(m_mutex);
    m_peers.erase(node);
}

void LocalNetwork::Outbox::flush() {
    const std::shared_lock lock(m_network.m_mutex);
    for (auto& [node, envelopes] : m_unsent) {
        if (envelopes.empty()) continue;
        if (const auto peer = m_network.m_peers.find(node); peer != m_network.m_peers.end())
            peer->second.receiver->received(std::move(envelopes));
        envelopes.clear();
    }
}

}  // namespace indoubt::cluster
