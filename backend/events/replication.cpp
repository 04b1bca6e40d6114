// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/replication.h"

namespace indoubt::events {

namespace {

bool votes(MessageKind kind) { return kind == MessageKind::raft_request_vote || kind == MessageKind::raft_vote; }

bool replicates(MessageKind kind) { return kind >= MessageKind::raft_append && kind <= MessageKind::raft_snapshot_reply; }

}  // namespace

bool of_group(const Event& event) {
    if (!event.xid.empty()) return false;
    if (const Message* message = event.message()) return votes(message->kind) || replicates(message->kind);
    const Record* record = event.record();
    return record && (record->kind == RecordKind::raft_term || record->kind == RecordKind::raft_entries || record->kind == RecordKind::raft_snapshot);
}

bool of_election(const Event& event) {
    if (!event.xid.empty()) return false;
    if (const Message* message = event.message()) return votes(message->kind);
    if (const Record* record = event.record()) return record->kind == RecordKind::raft_term;
    return event.kind == EventKind::elect;
}

std::vector<Xid> decisions_in(const Event& event) {
    std::vector<Xid> found;
    if (!event.xid.empty()) return found;
    const Message* message = event.message();
    const Record* record = event.record();
    const Agreement* says = nullptr;
    if (message && message->kind == MessageKind::raft_append) says = message->agreement.get();
    if (record && record->kind == RecordKind::raft_entries) says = record->agreement.get();
    if (!says) return found;
    for (const LogEntry& entry : says->entries)
        if (!entry.xid.empty() && !entry.end) found.push_back(entry.xid);
    return found;
}

}  // namespace indoubt::events
