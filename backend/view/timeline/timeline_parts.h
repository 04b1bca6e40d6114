// SPDX-License-Identifier: GPL-3.0-or-later
// Inside of make_timeline: its later steps, which read what the earlier ones have built.
#pragma once
#include "view/timeline/timeline_model.h"

namespace indoubt::view {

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

bool is_stored_in_etcd(const TimelineModel& model);  // The payment has committed with etcd-2pc.
void infer_messages(TimelineModel& model);            // requires the messages and the writes
void build_marks(TimelineModel& model);
void build_bands(TimelineModel& model, const BlockedTurns& turns);
void build_breaks(TimelineModel& model);
void build_cost(TimelineModel& model, const Transaction& tx, const TimelineOptions& options);

}  // namespace indoubt::view
