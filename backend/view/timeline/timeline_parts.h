// SPDX-License-Identifier: GPL-3.0-or-later
// Inside of make_timeline: its later steps, which read what the earlier ones have built.
#pragma once
#include "base/text.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::view {

// What became of a COMMIT that its coordinator had in mind.
enum class CommitFate : std::uint8_t {
    stands,     // on disk, or on its way there; or others hold what it rests on
    unwritten,  // a crash came before its record: it was never decided
    unknown,    // a crash came while its record was being written: only the log knows
    lost,       // and the log, once read, does not have it
};
CommitFate commit_fate(const TimelineModel& model, int decide);  // its event
Text commit_text(CommitFate fate);                               // "decides COMMIT", ...

// From this event on nobody can tell a branch the outcome, or somebody can again. The fold says so: heads, lists and lanes call the payment the
// same, and for as long.
struct BlockedTurns {
    struct Turn {
        events::Position at;
        NodeId node;
        bool blocked = false;
    };
    std::vector<Turn> all;
    std::vector<NodeId> now;                                      // who is blocked behind the last one
    void follow(const Transaction& tx, const events::Event& at);  // as it is right behind this event
};

void build_marks(TimelineModel& model);
void build_bands(TimelineModel& model, const BlockedTurns& turns);
void build_breaks(TimelineModel& model);
void build_cost(TimelineModel& model, const Transaction& tx, const TimelineOptions& options);

}  // namespace indoubt::view
