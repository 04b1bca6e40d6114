// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/links.h"

#include <chrono>

namespace indoubt::cluster {

void Links::linked(base::NodeId node, base::NodeId peer) {
    std::lock_guard lock(m_mutex);
    m_linked[node].insert(peer);
    m_changed.notify_all();
}

void Links::gone(base::NodeId node) {
    std::lock_guard lock(m_mutex);
    m_linked.erase(node);
    for (auto& [from, to] : m_linked) to.erase(node);
}

bool Links::wait(std::int64_t most_ms, const Node* one) {
    const auto complete = [&] {
        for (const auto& from : m_members)
            for (const auto& to : m_members) {
                const bool concerned = !one || from.get() == one || to.get() == one;
                if (from == to || !concerned || !eager(from->id(), to->id())) continue;
                auto a = from->life(), b = to->life();
                if (!a || !b || a->paused() || b->paused()) continue;
                auto found = m_linked.find(from->id());
                if (found == m_linked.end() || !found->second.contains(to->id())) return false;
            }
        return true;
    };
    std::unique_lock lock(m_mutex);
    return m_changed.wait_for(lock, std::chrono::milliseconds(most_ms), complete);
}

}  // namespace indoubt::cluster
