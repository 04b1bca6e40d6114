// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/inspector_contents.h"

#include <algorithm>

#include "engine/commit/declared.h"

namespace indoubt::lessons {

ReplicaTable replica_table(const simulation::Stepper& stepper) {
    const commit::Declared& protocol = commit::declared_of(stepper.plan().setup.protocol.name);
    ReplicaTable table;
    if (!protocol.replicates && !protocol.acceptors) return table;
    table.heading =
        protocol.replicates ? msg("Raft logs (bold: stored on a majority)") : msg("Accepted votes (bold: stored on a majority)");
    const auto round_text = [&](std::uint64_t round) { return protocol.replicates ? msg("term %1", round) : msg("ballot %1", round); };
    std::map<simulation::ReplicatedSlot, std::map<std::size_t, simulation::ReplicatedValue>> slots;
    for (const simulation::NodeSituation& node : stepper.situation().nodes) {
        if (node.role == simulation::NodeSituation::Role::participant) continue;
        const simulation::NodeDetails details = stepper.inspect(node.node);
        for (const auto& [slot, value] : details.replicated) slots[slot][table.replicas.size()] = value;
        table.replicas.push_back({node.node, round_text(node.term + node.ballot), details.commit_index});
    }
    for (const auto& [slot, values] : slots) {
        std::vector<ReplicaTable::Cell> cells(table.replicas.size());
        for (const auto& [replica, value] : values) {
            const auto copies = std::ranges::count_if(values, [&wanted = value](const auto& other) { return other.second == wanted; });
            cells[replica] = {value.value, round_text(value.round), value.on_disk, value.on_disk && 2 * copies > std::ssize(cells)};
        }
        table.rows.push_back({slot.index, protocol.replicates ? std::to_string(slot.index) : slot.instance, std::move(cells)});
    }
    return table;
}

std::vector<InspectorLine> message_lines(const events::Event& send) {
    using enum InspectorLine::Kind;
    const events::Message& message = *send.message();
    std::vector<InspectorLine> lines{
        {heading, msg("%1 from %2 to %3", events::word(message.kind), message.from.name(), message.to.name())}};
    if (const std::vector<Text> details = simulation::message_details(send); !details.empty())
        lines.push_back({plain, base::join(details)});
    return lines;
}

std::vector<InspectorLine> node_lines(const simulation::Stepper& stepper, const simulation::NodeSituation& node) {
    using enum InspectorLine::Kind;
    if (node.role == simulation::NodeSituation::Role::client) {
        std::vector<InspectorLine> lines;
        for (const simulation::ClientLine& line : node.status) lines.push_back({lines.empty() ? heading : plain, line.text});
        lines.push_back({muted, msg("The client is no node of the cluster. It only submits payments.")});
        return lines;
    }
    const simulation::NodeDetails details = stepper.inspect(node.node);
    std::vector<InspectorLine> lines{{heading, msg("Log of %1", node.node.name())}};
    if (details.commit_index) lines.push_back({plain, msg("%1: %2", msg("Commit index"), *details.commit_index)});
    if (details.log.empty()) lines.push_back({muted, msg("No records")});
    for (const simulation::LogLine& line : details.log) {
        const Text text =
            line.forced ? (line.on_disk ? msg("%1 · forced", line.text) : msg("%1 · being forced", line.text))
                        : (line.on_disk ? msg("%1 · not forced, on disk", line.text) : msg("%1 · not forced, only in memory", line.text));
        lines.push_back({record, text, line.forced, line.on_disk});
    }
    if (!node.up) {
        lines.push_back({muted, msg("%1 is down. It will restart from this log alone.", node.node.name())});
        return lines;
    }
    const auto add_list = [&](const Text& title, const std::vector<Text>& items, const Text& if_empty) {
        lines.push_back({heading, title});
        if (items.empty()) lines.push_back({muted, if_empty});
        for (const Text& item : items) lines.push_back({plain, item});
    };
    if (node.role == simulation::NodeSituation::Role::participant) add_list(msg("Locks"), details.locks, msg("No locks"));
    add_list(msg("A crash would erase"), details.erased_by_crash, msg("Nothing that the protocol needs"));
    return lines;
}

}  // namespace indoubt::lessons
