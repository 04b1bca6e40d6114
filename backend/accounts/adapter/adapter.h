// SPDX-License-Identifier: GPL-3.0-or-later
// What the implementations of the accounts port (engine/ports/accounts.h) have in common.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "engine/ports/accounts.h"

namespace indoubt::adapter {

// Names the branches of one participant. Several participants and clusters can share a service or a database server.
struct BranchIds {
    std::uint32_t cluster = 0;  // ClusterShape::tag()
    base::NodeId node;

    // "indoubt-NODE-XID". It has at most 57 letters, digits and hyphens, so it fits an XA gtrid and needs no quoting.
    std::string id(const base::Xid& xid) const;
    // Returns nothing for an id of another participant, cluster or program.
    std::optional<base::Xid> parse(std::string_view text) const;
    // Every id of a branch sorts between these two.
    std::string first() const;
    std::string last() const { return first() + "g"; }
    // The id whose presence shows that a store belongs to this participant.
    std::string store() const;
};

inline constexpr std::size_t listed_ids_max = 2048;  // in one look_up

struct Settings {
    std::string address;
    BranchIds ids;
    std::int64_t lock_timeout_ms = base::limits::lock_timeout_ms;
    std::int64_t call_timeout_ms = 5000;  // including the time in a queue
    // These are called on any thread, but not after the adapter's destructor has returned. They must not block.
    std::function<void(ports::AccountsAnswer)> answered;
    std::function<void(ports::AccountsWait)> waiting;
    bool install = true;  // a database gets the tables and procedures that it lacks
    bool strict = false;  // a database is also refused for stored programs that may make only some payments abort
};

}  // namespace indoubt::adapter
