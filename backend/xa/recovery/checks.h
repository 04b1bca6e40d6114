// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a request may resolve a transaction, and what that involves. A pure function. Internal to xa/recovery.
#pragma once
#include <cstddef>
#include <optional>
#include <vector>

#include "xa/recovery/listing.h"
#include "xa/recovery/recovery.h"

namespace indoubt::recovery {

struct Evidence {
    const Listings& listings;
    databases::Judgement logged;
    std::vector<Namesake> namesakes;
    const std::vector<base::Error>& unread;  // data of earlier versions, which may hold a decision
};

struct Plan {
    std::optional<Resolution> resolution = {};
    std::optional<base::Error> error = {};
    bool namesake_conflict = false;
    std::vector<Text> warnings = {};
    bool decides = false;  // the resolution is not yet the recorded decision
    bool by_log = false;   // the manager's log holds this resolution
    // These are positions in Tracked::branches.
    std::vector<std::size_t> send = {};
    std::vector<std::size_t> state = {};  // vanished, and the request states their outcome
    std::vector<std::size_t> ask = {};    // vanished, and the rejection asks for their outcome

    void object(const base::Error& objection);  // adds to `error`
};

Plan plan_for(const Tracked& tracked, const Request& request, const Evidence& evidence);

}  // namespace indoubt::recovery
