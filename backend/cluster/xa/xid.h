// SPDX-License-Identifier: GPL-3.0-or-later
// How the XID under which the API presents an XA transaction relates to the transaction's id.
#pragma once
#include <charconv>
#include <cstdint>
#include <string>

#include "base/ids.h"

namespace indoubt::cluster {

// The counter holds the ten hexadecimal digits of the id, lowest first, as in earlier versions. Uses of an id differ in the incarnation.
inline std::uint64_t xid_counter_of(const std::string& id) {
    const std::string digits(id.rbegin(), id.rend());
    std::uint64_t counter = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), counter, 16);
    return counter & base::xid_counter_max;
}

// A service stores a position under this name in its decision record, so that a client can tell whether both use the same record.
inline std::string service_mark(std::uint64_t cluster_identity) { return "service:" + std::to_string(cluster_identity); }

}  // namespace indoubt::cluster
