// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/fault_table.h"

#include "view/fold/text_match.h"

namespace indoubt::view {

void FaultTable::read_rules() {
    m_lasting.clear();
    for (const FaultRow& row : m_rows)
        if (auto fault = row.active ? link_fault_of(row.rule) : std::nullopt; fault && fault->times == 0)
            m_lasting.push_back(std::move(*fault));
}

// As in the runtime, the first matching rule decides what happens at the sender, and a hold acts at the recipient.
bool FaultTable::carries(NodeId from, NodeId to, events::MessageKind kind, const Xid& xid) const {
    const LinkFault* first = nullptr;
    for (const LinkFault& fault : m_lasting) {
        if (!fault.covers(from, to) || (fault.kind != "ANY" && fault.kind != events::word(kind))) continue;
        if (!fault.xid.empty() && !same_but_for_case(fault.xid, xid.text())) continue;
        if (fault.act == LinkFault::Act::hold) return false;
        if (!first) first = &fault;
    }
    if (!first || first->act == LinkFault::Act::duplicate) return true;
    return first->act == LinkFault::Act::delay && first->delay_ms < base::limits::backoff_most_ms;
}

}  // namespace indoubt::view
