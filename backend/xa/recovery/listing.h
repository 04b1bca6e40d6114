// SPDX-License-Identifier: GPL-3.0-or-later
// What the attached servers answered in one refresh, and which of them holds a recorded branch. Internal to xa/recovery.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "xa/recovery/tracked.h"

namespace indoubt::recovery {

struct Listing {
    databases::AttachedServer attached;
    std::optional<databases::About> about = {};  // from its last answer
    std::optional<base::Error> error = {};
    databases::Look look = {};
    std::int64_t at_ms = 0;                               // when it answered, by our clock
    std::map<std::string, databases::Settled> ends = {};  // of recorded branches that it no longer lists, by branch_key()

    bool primary() const { return !error && !look.replica; }
    std::int64_t by_our_clock(std::int64_t server_ms) const { return look.now_ms == 0 ? server_ms : server_ms + at_ms - look.now_ms; }
};
using Listings = std::vector<Listing>;

std::string branch_key(const databases::Branch& branch);
// Both identities are known, and they differ.
bool is_other_server(const Branch& branch, const databases::About& about);
// The first listing of the same running server, which can be attached under several names.
const Listing* first_name(const Listings& listings, const Listing& listing);
// The server that would list this branch if it were still prepared. Null: it is no longer attached.
const Listing* holder_of(const Listings& listings, const TrackedBranch& branch, const std::string& environment);
// Whether the transaction belongs to a drill that has ended. Later drills reuse the server names and XA ids, but are unrelated.
bool is_of_past_drill(const Listings& listings, const Tracked& tracked);
std::vector<ServerStatus> statuses(const Listings& listings);

}  // namespace indoubt::recovery
