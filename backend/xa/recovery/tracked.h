// SPDX-License-Identifier: GPL-3.0-or-later
// A transaction as the decision record keeps it, and the rules by which its decision is set and changed. Internal to xa/recovery.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "xa/recovery/transaction.h"

namespace indoubt::recovery {

// A working transaction manager finishes a prepared branch within this time.
inline constexpr std::int64_t manager_grace_ms = 5'000;

struct TrackedBranch : Branch {
    std::string uri = {}, running = {};  // of its server, to recognise it under another name
    bool sent = false;                   // a statement with the decision may have reached the server
    bool asked = false;                  // it has vanished, and the operator was asked to check the data
    bool aged = false;                   // it has been prepared for longer than manager_grace_ms
    bool attached = true;                // its server is still attached; not stored

    bool ended() const { return state == BranchState::committed || state == BranchState::rolled_back; }
    bool ended_as(Resolution resolution) const;
    bool listed_last() const { return state == BranchState::prepared || state == BranchState::unchecked; }
};

using TransactionKey = std::pair<std::string, std::uint32_t>;  // id and use

struct Tracked {
    std::string id;
    std::uint32_t use = 1;
    std::string environment;
    std::vector<TrackedBranch> branches = {};
    std::optional<Decision> decision = {};
    std::optional<Decision> disputed = {};   // the opposite decision, from another data directory of an earlier version
    std::optional<Resolution> earlier = {};  // the outcome of the previous use of its id, unless it was inherited
    bool may_be_late = false;                // the timestamps do not show whether its first branches belong to that use
    Text advised = {};                       // the most recent explanation of the manager's log in the history
    std::string claimed_by = {};
    bool repaired = false;
    std::int64_t revision = 0;  // of the record, when this was last written; 0: it is not stored

    // These are not stored.
    bool lasting = true;   // false: its manager may still be working on it, so it stays out of the record
    bool changed = false;  // it has to be written
    std::vector<Entry> unsaved = {};

    TransactionKey key() const { return {id, use}; }
    const databases::Maker& maker() const { return branches.front().listed.maker; }
    bool open() const;
    bool mixed() const;  // a branch ended against the decision
    bool carried_out(Resolution resolution) const;
    // Every branch at an attached server is certainly still prepared, and none may have been sent the decision.
    bool untouched() const;

    Entry& log(Entry::Kind kind, std::int64_t now_ms, Author by, std::string server = {});
    void decide(Decision made);
    // Records the end of a branch. Call reconcile() after the last one.
    void end(TrackedBranch& branch, Resolution resolution, Decision::Source source, const Author& by, std::int64_t now_ms);
    void vanish(TrackedBranch& branch, const Text& why, std::int64_t now_ms);
    // The outcome of a finished branch sets the decision. It also replaces an operator's decision that cannot have reached any other
    // branch.
    void reconcile(std::int64_t now_ms, const std::optional<Author>& stated_by = {});
    void sort_branches();
};

using TrackedSet = std::map<TransactionKey, Tracked>;

// When a new branch was first listed. Used if its server does not report the prepare time.
struct Sighting {
    std::string server;
    std::int64_t at_ms = 0;
    bool aged = false;  // not stored
};
using Sightings = std::map<std::string, Sighting>;

Resolution opposite(Resolution resolution);
// Whether the two listings show the same branch. PostgreSQL's transaction number distinguishes a reused name from the original.
bool same_branch(const databases::Branch& a, const databases::Branch& b);
Text earlier_use_text(Resolution outcome);
Transaction published(const Tracked& tracked);  // without advice and namesakes

}  // namespace indoubt::recovery
