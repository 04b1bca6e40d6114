// SPDX-License-Identifier: GPL-3.0-or-later
// Applies the servers' listings to the recorded transactions. It neither reads a clock nor does any I/O. Internal to xa/recovery.
#pragma once
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "xa/recovery/listing.h"
#include "xa/recovery/tracked.h"

namespace indoubt::recovery {

struct Tracking {
    const Listings& listings;
    std::int64_t now_ms = 0;
    std::function<std::vector<Tracked>(const std::string& id)> recorded_uses;  // also finished ones, oldest first
    std::set<std::string> frozen = {};  // ids whose record is newer than the listings, or is being resolved: they stay as they are
    std::string wanted = {};            // this id is recorded regardless of its age
    Sightings sightings = {};           // of the previous refreshes
};

// Updates `transactions`, which are the active ones of the record, and adds the new ones. Returns the sightings of those new branches.
Sightings track(TrackedSet& transactions, const Tracking& tracking);

// Sets what the record does not store: whether a branch's server is still attached, and whether it answered.
void mark_unchecked(Tracked& tracked, const Listings& listings);

}  // namespace indoubt::recovery
