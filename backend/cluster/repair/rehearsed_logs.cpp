// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/rehearsed_logs.h"

#include <algorithm>
#include <functional>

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
std::vector<events::Event> records_around(const Endpoint& life, const std::function<bool(base::Incarnation)>& is_before) {
    std::uint64_t low = 1, high = life.log().stats().synced_lsn;
    while (low < high) {
        const std::uint64_t middle = high - (high - low) / 2;
        if (const auto read = life.read(middle, 1); !read || read->empty() || is_before(read->front().incarnation))
            low = middle;
        else
            high = middle - 1;
    }
    auto around = life.read(low, 2);
    return around ? std::move(*around) : std::vector<events::Event>();
}

// Nothing if the log's last incarnation is not that of a copy. A log that has recorded a loss since then was recovered from such files.
std::optional<Fork> fork_of(const Life& life) {
    const ports::Recovered& log = life.recovered();
    const base::Incarnation newest = runtime::last_life_in(log);
    if (!begins_copy(1, newest)) return std::nullopt;
    const auto is_later_loss = [newest](const events::Record* record) {
        return record->kind == events::RecordKind::lost && !record->spans.empty() && !begins_copy(record->incarnation, newest);
    };
    if (std::ranges::any_of(log.snapshot, is_later_loss, &events::RecordPtr::get) ||
        std::ranges::any_of(log.tail, is_later_loss, [](const auto& event) { return event->record(); }))
        return std::nullopt;
    const auto around = records_around(life, [newest](base::Incarnation incarnation) { return begins_copy(incarnation, newest); });
    if (around.size() != 2 || !begins_copy(around.front().incarnation, around.back().incarnation)) return std::nullopt;
    return Fork{around.front(), around.back()};
}

// The copy's first payment names an incarnation of another node. That node's log lacks it, unless the copy is this cluster.
bool names_a_stranger(Node& node, const Fork& fork, const Members& members) {
    constexpr std::size_t records_max = 10'000;
    const auto records = node.opening().read(fork.first.lsn, records_max);
    for (const events::Event& event : records ? *records : std::vector<events::Event>()) {
        const events::Record& record = *event.record();
        if (record.xid.empty()) continue;
        const bool is_own = record.xid.coordinator == node.id();
        if (is_own && record.enrolled.empty()) continue;
        const base::Incarnation named = is_own ? record.enrolled.front().incarnation : record.xid.incarnation;
        Node* peer = members.find(is_own ? record.enrolled.front().node : record.xid.coordinator);
        if (!peer || peer == &node || named == 0 || (!peer->life() && !peer->is_open())) continue;
        const auto running = peer->life();
        const auto around =
            records_around(running ? *running : peer->opening(), [named](base::Incarnation other) { return other < named; });
        return std::ranges::count(around, named, &events::Event::incarnation) == 0;
    }
    return false;
}

// The cluster knows the node's incarnation `known`. If the original was copied or moved as well, it has skipped to another range.
std::optional<bool> is_of_another_copy(Node& node, const Fork& fork, base::Incarnation known, const Members& members) {
    if (!begins_copy(fork.last.incarnation, known)) return std::nullopt;
    if (known < fork.first.incarnation) return true;
    return known > runtime::last_life_in(node.opening().recovered()) && names_a_stranger(node, fork, members);
}

bool went_on_without(Node& node, const Fork& fork, const Witnesses& others) {
    if (begins_copy(fork.last.incarnation, others.last_life(node.id()))) return false;
    ports::Recovered original = node.opening().recovered();
    std::erase_if(original.tail, [&](const auto& event) { return event->lsn > fork.last.lsn; });
    original.last_lsn = fork.last.lsn;
    original.last_hlc = fork.last.hlc;
    return !others.missed(node.id(), original, fork.last.incarnation).empty();
}

std::int64_t last_hlc_of(const std::vector<Node*>& nodes) {
    std::int64_t last = 0;
    for (Node* node : nodes) last = std::max(last, node->opening().recovered().last_hlc);
    return last;
}

}  // namespace

std::optional<std::int64_t> foreign_after(Node& opened, const Witnesses& others, const Members& members) {
    const auto fork = fork_of(opened.opening());
    if (!fork) return std::nullopt;
    const base::Incarnation last_run = opened.last_figures().incarnation;
    const auto other_copy = is_of_another_copy(opened, *fork, std::max(last_run, others.last_life(opened.id())), members);
    const bool is_foreign = other_copy      ? *other_copy
                            : last_run != 0 ? begins_copy(last_run, fork->first.incarnation)
                                            : went_on_without(opened, *fork, others);
    return is_foreign ? std::optional(fork->last.hlc) : std::nullopt;
}

std::map<Node*, std::int64_t> foreign_after(const std::vector<Node*>& opened, const Members& members) {
    std::map<Node*, Fork> forks;
    for (Node* node : opened)
        if (auto fork = fork_of(node->opening())) forks.emplace(node, std::move(*fork));
    std::map<Node*, std::int64_t> foreign;
    for (const auto& [node, fork] : forks) {
        Witnesses all;
        for (Node* other : opened)
            if (other != node) all.hear(other->id(), other->opening().recovered());
        if (is_of_another_copy(*node, fork, all.last_life(node->id()), members).value_or(false)) foreign.emplace(node, fork.last.hlc);
        std::vector<Node*> copy, original;
        for (Node* other : opened) {
            const auto its = forks.find(other);
            const bool same = its != forks.end() && its->second.first.hlc > fork.last.hlc && its->second.last.hlc < fork.first.hlc;
            if (other->opening().recovered().last_lsn != 0) (same ? copy : original).push_back(other);
        }
        // If most logs are of the copy, it has replaced the original, and the others are the foreign ones.
        if (std::pair(copy.size(), last_hlc_of(copy)) > std::pair(original.size(), last_hlc_of(original))) continue;
        Witnesses others;
        for (Node* other : original) others.hear(other->id(), other->opening().recovered());
        if (!went_on_without(*node, fork, others)) continue;
        for (Node* other : copy) foreign.emplace(other, forks.at(other).last.hlc);
    }
    return foreign;
}

}  // namespace indoubt::cluster
