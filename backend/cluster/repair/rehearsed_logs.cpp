// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/rehearsed_logs.h"

#include <algorithm>
#include <functional>

#include "cluster/repair/log_reading.h"
#include "engine/runtime/repair_records.h"
#include "messaging/outbox/logs.h"

namespace indoubt::cluster {
namespace {

using outbox::begins_copy;

struct Fork {
    events::Event last;   // of the original
    events::Event first;  // of the copy
};

// Returns the last record for which `is_before` holds, and the one after it. A record that cannot be read counts as an early one.
std::vector<events::Event> records_around(const LogRecords& log, const std::function<bool(base::Incarnation)>& is_before) {
    std::uint64_t low = 1, high = log.last_lsn;
    while (low < high) {
        const std::uint64_t middle = high - (high - low) / 2;
        if (const auto read = log.read(middle, 1); !read || read->empty() || is_before(read->front().incarnation))
            low = middle;
        else
            high = middle - 1;
    }
    auto around = log.read(low, 2);
    return around ? std::move(*around) : std::vector<events::Event>();
}

// Nothing if the log's last incarnation is not that of a copy. A log that has recorded a loss since then was recovered from such files.
std::optional<Fork> fork_of(const FoundLog& found) {
    const ports::Recovered& log = found.recovered();
    const base::Incarnation newest = runtime::last_life_in(log);
    if (!begins_copy(1, newest)) return std::nullopt;
    const auto is_later_loss = [newest](const events::Record* record) {
        return record->kind == events::RecordKind::lost && !record->spans.empty() && !begins_copy(record->incarnation, newest);
    };
    if (std::ranges::any_of(log.snapshot, is_later_loss, &events::RecordPtr::get) ||
        std::ranges::any_of(log.tail, is_later_loss, [](const auto& event) { return event->record(); }))
        return std::nullopt;
    const auto around = records_around(found.records, [newest](base::Incarnation incarnation) { return begins_copy(incarnation, newest); });
    if (around.size() != 2 || !begins_copy(around.front().incarnation, around.back().incarnation)) return std::nullopt;
    return Fork{around.front(), around.back()};
}

// The copy's first payment names an incarnation of another node. That node's log lacks it, unless the copy is this cluster.
bool names_a_stranger(const FoundLog& log, const Fork& fork, const ReadableLogs& peers) {
    bool is_stranger = false;
    read_from(log.records, fork.first.lsn, [&](const events::Event& event) {
        const events::Record& record = *event.record();
        if (record.xid.empty()) return true;
        const bool is_own = record.xid.coordinator == log.node;
        if (is_own && record.enrolled.empty()) return true;
        const base::Incarnation named = is_own ? record.enrolled.front().incarnation : record.xid.incarnation;
        const auto peer = peers.find(is_own ? record.enrolled.front().node : record.xid.coordinator);
        if (peer == peers.end() || peer->first == log.node || named == 0) return true;
        const auto around = records_around(peer->second, [named](base::Incarnation other) { return other < named; });
        is_stranger = std::ranges::count(around, named, &events::Event::incarnation) == 0;
        return false;
    });
    return is_stranger;
}

// The cluster knows the node's incarnation `known`. If the original was copied or moved as well, it has skipped to another range.
std::optional<bool> is_of_another_copy(const FoundLog& log, const Fork& fork, base::Incarnation known, const ReadableLogs& peers) {
    if (!begins_copy(fork.last.incarnation, known)) return std::nullopt;
    if (known < fork.first.incarnation) return true;
    return known > runtime::last_life_in(log.recovered()) && names_a_stranger(log, fork, peers);
}

bool went_on_without(const FoundLog& log, const Fork& fork, const Witnesses& others) {
    if (begins_copy(fork.last.incarnation, others.last_life(log.node))) return false;
    ports::Recovered original = log.recovered();
    std::erase_if(original.tail, [&](const auto& event) { return event->lsn > fork.last.lsn; });
    original.last_lsn = fork.last.lsn;
    original.last_hlc = fork.last.hlc;
    return !others.missed(log.node, original, fork.last.incarnation).empty();
}

std::int64_t last_hlc_of(const std::vector<const FoundLog*>& logs) {
    std::int64_t last = 0;
    for (const FoundLog* log : logs) last = std::max(last, log->recovered().last_hlc);
    return last;
}

}  // namespace

std::optional<std::int64_t> foreign_after(Node& opened, const Witnesses& others, const Members& members) {
    const FoundLog log = opened.opening().found();
    const auto fork = fork_of(log);
    if (!fork) return std::nullopt;
    const ReadableLogs peers = readable_logs(members);
    const base::Incarnation last_run = opened.last_figures().incarnation;
    const auto other_copy = is_of_another_copy(log, *fork, std::max(last_run, others.last_life(opened.id())), peers);
    const bool is_foreign = other_copy      ? *other_copy
                            : last_run != 0 ? begins_copy(last_run, fork->first.incarnation)
                                            : went_on_without(log, *fork, others);
    return is_foreign ? std::optional(fork->last.hlc) : std::nullopt;
}

std::map<base::NodeId, std::int64_t> foreign_after(const FoundLogs& logs) {
    std::map<const FoundLog*, Fork> forks;
    ReadableLogs peers;
    for (const FoundLog& log : logs) {
        peers[log.node] = log.records;
        if (auto fork = fork_of(log)) forks.emplace(&log, std::move(*fork));
    }
    std::map<base::NodeId, std::int64_t> foreign;
    if (forks.empty()) return foreign;
    Witnesses all;
    for (const FoundLog& log : logs) all.hear(log.node, log.recovered());
    for (const auto& [log, fork] : forks) {
        if (is_of_another_copy(*log, fork, all.last_life(log->node), peers).value_or(false)) foreign.emplace(log->node, fork.last.hlc);
        std::vector<const FoundLog*> copy, original;
        for (const FoundLog& other : logs) {
            const auto its = forks.find(&other);
            const bool same = its != forks.end() && its->second.first.hlc > fork.last.hlc && its->second.last.hlc < fork.first.hlc;
            if (other.recovered().last_lsn != 0) (same ? copy : original).push_back(&other);
        }
        // If most logs are of the copy, it has replaced the original, and the others are the foreign ones.
        if (std::pair(copy.size(), last_hlc_of(copy)) > std::pair(original.size(), last_hlc_of(original))) continue;
        Witnesses others;
        for (const FoundLog* other : original) others.hear(other->node, other->recovered());
        if (!went_on_without(*log, fork, others)) continue;
        for (const FoundLog* other : copy) foreign.emplace(other->node, forks.at(other).last.hlc);
    }
    return foreign;
}

}  // namespace indoubt::cluster
