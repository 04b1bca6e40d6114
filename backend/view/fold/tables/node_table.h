// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes of the cluster: their state, their roles, and how completely the view has observed them.
#pragma once
#include <memory>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

class NodeTable {
  public:
    struct Observation {
        bool unreported = false;             // Its state was not recorded for some time (history_gaps.h).
        bool from_log = false;               // Only its records are known: no messages, held messages or lock waits.
        std::int64_t started_hlc = 0;        // Its last start.
        std::int64_t answered_hlc = 0;       // The begin of the newest payment that it has voted on or decided.
        std::int64_t election_hlc = 0;       // When it last became the Raft leader or stepped down.
        std::int64_t term_hlc = 0;           // When it last logged a Raft term, which a leader does only when it is deposed.
        std::int64_t accounts_wait_hlc = 0;  // When its external accounts last kept a payment waiting.
        // While the node is unreachable, its own events change these members instead of its row.
        NodeState last_state = NodeState::unknown;
        std::int64_t last_state_hlc = 0;
    };

    const std::vector<NodeRow>& rows() const { return m_rows; }  // Coordinators first, then by id.
    const NodeRow* find(NodeId id) const;
    Observation observation(NodeId id) const;
    bool is_up(NodeId id) const;  // True unless the node is known to be down or suspended.
    const events::ClusterShape* shape() const { return m_shape.get(); }

    // These add an unknown node, which invalidates references to the others.
    NodeRow& edit(NodeId id) { return m_rows[index_of(id)]; }
    Observation& observe(NodeId id) { return m_observations[index_of(id)]; }
    void heard_from(NodeId id, const Transaction& tx);  // Its vote has arrived, or it has decided.
    void set_shape(std::shared_ptr<const events::ClusterShape> shape);
    void introduce(const events::ClusterShape& cluster);  // Takes over the names and roles, but not the shape itself.
    void elected(NodeId id, std::uint64_t term);

  private:
    std::size_t index_of(NodeId id);

    std::vector<NodeRow> m_rows;
    std::vector<Observation> m_observations;  // Parallel to m_rows.
    std::shared_ptr<const events::ClusterShape> m_shape;
};

}  // namespace indoubt::view
