// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/blocking.h"

#include <map>

#include "base/text.h"
#include "verify/simulation/explore/transitions.h"

namespace indoubt::simulation::explore {

namespace {

class Classifier {
  public:
    Classifier(Model& model, const StateSet& seen, const std::vector<std::string>& nodes, const std::function<Stand(const std::uint32_t*, std::uint32_t)>& stand, const Teller& progress)
        : m_seen(seen), m_nodes(nodes), m_stand(stand), m_progress(progress), m_transitions(model, seen), m_free(seen.size(), 0) {}

    Blocked run() {
        Blocked result;
        for (std::uint32_t id = 0; id < m_seen.size(); ++id) m_free[id] = ~waiting(id);
        while (pass()) {
        }
        if (m_cancelled) return {};
        result.finished = true;
        std::map<std::pair<std::uint32_t, Text>, std::uint64_t> counts;
        for (std::uint32_t id = 0; id < m_seen.size(); ++id) {
            const std::uint32_t blocked = ~m_free[id] & 0xffff;
            if (blocked == 0 && m_free[id] != decides_all) ++result.beyond;
            if (blocked == 0) continue;
            ++result.states;
            for (std::uint32_t node = 0; node < m_nodes.size(); ++node)
                if ((blocked >> node & 1) != 0) ++counts[{node, freed_by(id, node)}];
        }
        for (const auto& [key, count] : counts) result.who.push_back({m_nodes[key.first], key.second, count});
        return result;
    }

  private:
    static constexpr std::uint32_t decides_all = 0xffffffff;

    // Two bits for each node that has no decision: in the upper half; and in the lower half, where nothing beyond the search would bring it.
    std::uint32_t waiting(std::uint32_t id) const {
        std::uint32_t mask = 0;
        for (std::uint32_t node = 0; node < m_nodes.size(); ++node) {
            const Stand stand = m_stand(m_seen.state(id), node);
            if (stand != Stand::settled) mask |= 0x10000u << node;
            if (stand == Stand::waits) mask |= 1u << node;
        }
        return mask;
    }

    // A state is as free as its successors without crashes and restarts. States found later are mostly nearer to the end: from the back.
    bool pass() {
        bool changed = false;
        std::vector<std::uint32_t> ids;
        for (std::uint32_t left = m_seen.size(); left > 0;) {
            m_cancelled = !m_progress.tell({m_seen.size(), 0, left, m_seen.memory_bytes(), 0, Stage::blocking});
            if (m_cancelled) return false;
            for (ids.clear(); left > 0 && ids.size() < Transitions::batch;)
                if (m_free[--left] != decides_all) ids.push_back(left);
            m_transitions.each(ids, [&](std::uint32_t id, std::span<const Transition> found) {
                std::uint32_t mask = m_free[id];
                for (const auto& [action, next] : found)
                    if (const Move move = ClusterModel::unpack(action).move; move != Move::crash && move != Move::restart) mask |= m_free[next];
                changed = changed || mask != m_free[id];
                m_free[id] = mask;
            });
        }
        return changed;
    }

    Text freed_by(std::uint32_t id, std::uint32_t who) {
        std::vector<std::uint32_t> frees;
        bool restarts = false;
        m_transitions.each({id}, [&](std::uint32_t, std::span<const Transition> found) {
            for (const auto& [packed, next] : found) {
                const Action action = ClusterModel::unpack(packed);
                if (action.move != Move::restart) continue;
                restarts = true;
                if ((m_free[next] >> who & 1) != 0) frees.push_back(action.node);
            }
        });
        return freeing_words(frees, restarts, [&](std::uint32_t node) { return m_nodes[node]; });
    }

    const StateSet& m_seen;
    const std::vector<std::string>& m_nodes;
    const std::function<Stand(const std::uint32_t*, std::uint32_t)>& m_stand;
    Patient m_progress;
    bool m_cancelled = false;
    Transitions m_transitions;
    std::vector<std::uint32_t> m_free;  // by state: for each node a bit if it is not blocked, and an upper one if the search sees its decision
};

}  // namespace

Text freeing_words(const std::vector<std::uint32_t>& frees, bool any_restart, const std::function<std::string(std::uint32_t)>& name) {
    Text nodes;
    for (const std::uint32_t node : frees) nodes = nodes.empty() ? base::verbatim(name(node)) : msg("%1 or %2", nodes, name(node));
    if (!nodes.empty()) return msg("restart of %1", nodes);
    return any_restart ? msg("more than one restart") : msg("nothing within this budget (no restarts left)");
}

Blocked classify_blocking(Model& model, const StateSet& seen, const std::vector<std::string>& nodes, const std::function<Stand(const std::uint32_t*, std::uint32_t)>& stand,
                          const Teller& progress) {
    return Classifier(model, seen, nodes, stand, progress).run();
}

}  // namespace indoubt::simulation::explore
