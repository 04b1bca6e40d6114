// SPDX-License-Identifier: GPL-3.0-or-later
// Events of a replicated coordinator's group. They name no XID: one entry after another serves many payments, and one election all.
#pragma once
#include "events/event.h"

namespace indoubt::events {

// Something that the group's replicas say to each other or write down.
bool of_group(const Event& event);
// Of an election: who asks for Raft votes, who gives one, who leads.
bool of_election(const Event& event);
// The decisions in the replicated log that this event says or writes; ENDs are none. Empty for all but events of a group.
std::vector<Xid> decisions_in(const Event& event);
// The record lists scheduled payments that have moved from one coordinator's log into the replicated log. Its proof_lsn is their index there.
inline bool moves_schedule(const Record& record) { return record.kind == RecordKind::keys && record.agreement && record.proof_lsn != 0; }

}  // namespace indoubt::events
