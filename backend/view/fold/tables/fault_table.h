// SPDX-License-Identifier: GPL-3.0-or-later
// The injected faults, and the messages that they currently hold back.
#pragma once
#include <algorithm>
#include <vector>

#include "view/fold/causes/link_fault.h"
#include "view/fold/tables/payment_table.h"

namespace indoubt::view {

class FaultTable {
  public:
    struct HeldMessage {
        Slot slot;
        NodeId node;
        std::int64_t hlc;
    };
    const std::vector<FaultRow>& rows() const { return m_rows; }
    const std::vector<HeldMessage>& held() const { return m_held; }
    // Only rules that last until they are cleared count here, because a node repeats a message that is lost a few times.
    bool affects_links() const { return !m_lasting.empty(); }
    bool carries(NodeId from, NodeId to, events::MessageKind kind, const Xid& xid) const;
    std::int64_t cleared_hlc() const { return m_cleared_hlc; }  // When a rule was last removed.

    // Returns false if the fault was active already. A restarted cluster numbers its faults from 1 again.
    bool activate(const FaultRow& fault) {
        const auto known = std::ranges::find_if(m_rows, [&](const FaultRow& row) { return row.id == fault.id; });
        if (known == m_rows.end())
            m_rows.push_back(fault);
        else if (!known->active || known->rule != fault.rule)
            *known = fault;
        else
            return false;
        read_rules();
        return true;
    }
    void deactivate(std::uint64_t id, std::int64_t hlc) {
        for (FaultRow& row : m_rows)
            if (row.id == id) row.active = false;
        m_cleared_hlc = std::max(m_cleared_hlc, hlc);
        read_rules();
    }
    void end_before(std::int64_t hlc) {
        for (FaultRow& row : m_rows)
            if (row.since_hlc < hlc) row.active = false;
        std::erase_if(m_held, [hlc](const HeldMessage& one) { return one.hlc < hlc; });
        read_rules();
    }

    void hold(const HeldMessage& message) { m_held.push_back(message); }
    void release(Slot slot, NodeId node) {
        const auto found = std::ranges::find_if(m_held, [&](const HeldMessage& one) { return one.slot == slot && one.node == node; });
        if (found != m_held.end()) m_held.erase(found);
    }
    void drop_held(NodeId node) {
        std::erase_if(m_held, [&](const HeldMessage& one) { return one.node == node; });
    }

  private:
    void read_rules();

    std::vector<LinkFault> m_lasting;
    std::int64_t m_cleared_hlc = 0;
    std::vector<FaultRow> m_rows;
    std::vector<HeldMessage> m_held;
};

}  // namespace indoubt::view
