// SPDX-License-Identifier: GPL-3.0-or-later
// Reads fault rules. engine/runtime/faults.h defines their language and has already validated them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

struct LinkFault {
    enum class Act : std::uint8_t { cut, drop, hold, delay, duplicate };
    Act act = Act::cut;
    std::string kind = "ANY";      // The name of the message, in upper case.
    std::vector<NodeId> from, to;  // Empty: any node.
    bool bidirectional = false;
    std::string xid;  // Empty: any payment.
    std::int64_t delay_ms = 0;
    std::uint32_t times = 0;  // 0: until it is cleared.

    bool covers(NodeId sender, NodeId recipient) const;
};

struct NodeFault {
    enum class Act : std::uint8_t { crash, slow_disk, full_disk };
    Act act = Act::crash;
    NodeId at;
    std::int64_t delay_ms = 0;
    bool once = false;
};

std::optional<NodeFault> node_fault_of(const std::string& rule);  // Nothing for a rule that acts on messages.
std::optional<LinkFault> link_fault_of(const std::string& rule);  // Nothing for a crash.
std::vector<CutLink> links_cut_by(const std::string& rule);       // One for a cut, and several for a partition.

}  // namespace indoubt::view
