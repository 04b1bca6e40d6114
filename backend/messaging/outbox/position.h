// SPDX-License-Identifier: GPL-3.0-or-later
// A position in the feed: the last record that has been read from each node's log.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/ids.h"

namespace indoubt::outbox {

struct RecordId {
    base::Incarnation incarnation = 0;
    std::uint64_t lsn = 0;
    // Derived from the record's time, because a restored cluster can reach the same incarnation and LSN again. 0: not compared.
    std::uint32_t checksum = 0;
    friend bool operator==(const RecordId&, const RecordId&) = default;
};

using Position = std::map<base::NodeId, RecordId>;  // A node without an entry is read from its first record.

// For example "A:1:812:9f2c41d0,T:2:1544:07be55a1". The empty position is "start".
std::string position_text(const Position& position);
base::Result<Position> parse_position(std::string_view text);

}  // namespace indoubt::outbox
