// SPDX-License-Identifier: GPL-3.0-or-later
// Passes messages between the nodes of one process, by putting them into the receiver's mailbox. Injected faults are the driver's job.
// Any thread.
#pragma once
#include <map>
#include <shared_mutex>
#include <vector>

#include "net/transport/peer_network.h"

namespace indoubt::cluster {

class LocalNetwork {
  public:
    // Tells the node about each peer that has joined, and those about it.
    void join(base::NodeId node, base::Incarnation incarnation, transport::Receiver& receiver);
    void leave(base::NodeId node);  // Once it returns, the node's receiver is not called again.

    // The messages of one turn of a node. They leave together, so that each peer wakes once. One thread.
    class Outbox {
      public:
        explicit Outbox(LocalNetwork& network) : m_network(network) {}
        void send(const events::Envelope& envelope) { m_unsent[envelope.message->to].push_back(envelope); }
        void flush();  // Messages to a node that is down are lost.

      private:
        LocalNetwork& m_network;
        std::map<base::NodeId, std::vector<events::Envelope>> m_unsent;
    };

  private:
    struct Peer {
        base::Incarnation incarnation = 0;
        transport::Receiver* receiver = nullptr;
    };
    std::shared_mutex m_mutex;
    std::map<base::NodeId, Peer> m_peers;
};

}  // namespace indoubt::cluster
