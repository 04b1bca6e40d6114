// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/safeguard_logs.h"

#include <algorithm>
#include <chrono>

#include "service/host/act_parts.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {

static std::vector<NodeId> keepers_of(const Host& host, events::Safeguard::Kind kind) {
    using enum events::Safeguard::Kind;
    const events::ClusterShape& shape = host.facts().shape;
    if (kind == restore || kind == events::Safeguard::Kind::clock) return shape.managers();
    std::vector<NodeId> nodes;
    for (const auto& member : shape.members)
        if (kind == setting || kind == takeover) nodes.push_back(member.node);
    return nodes;
}

bool keeps_safeguards(const Host& host) {
    return std::ranges::any_of(host.facts().shape.members, [&host](const auto& member) { return host.safeguards(member.node) != nullptr; });
}

bool has_restored_file(const Host& host) {
    const std::filesystem::path own = host.facts().data_directory;  // A gateway's is inside that of its host.
    std::error_code code;
    return std::filesystem::exists((host.hosts().empty() ? own : own.parent_path()) / storage::restored_file, code) || code;
}

std::optional<events::Safeguard> newest_safeguard(const Host& host, events::Safeguard::Kind kind, const std::string& name) {
    std::optional<events::Safeguard> newest;
    for (const auto& member : host.facts().shape.members) {
        const auto table = host.safeguards(member.node);
        if (const auto* own = table ? table->find(kind, name) : nullptr; own && (!newest || own->at_ns > newest->at_ns)) newest = *own;
    }
    return newest;
}

Result<> write_safeguards(Host& host, const std::vector<NodeId>& nodes, const std::vector<events::Safeguard>& safeguards,
                          std::size_t wanted) {
    std::vector<events::RecordPtr> records;
    for (const events::Safeguard& safeguard : safeguards) {
        auto record = events::safeguard_record(safeguard);
        if (safeguard.kind == events::Safeguard::Kind::takeover)
            record->shape = std::make_shared<const events::ClusterShape>(host.facts().shape);
        records.push_back(std::move(record));
    }
    std::vector<std::future<runtime::OutAnswer>> pending;
    for (const NodeId node : nodes)
        if (auto first = first_answer(); host.log_safeguards(node, records, std::move(first.callback)))
            pending.push_back(std::move(first.future));
    std::size_t confirmed = 0;
    constexpr std::chrono::milliseconds step{1};
    for (auto steps = std::chrono::seconds(2) / step; steps > 0 && confirmed < wanted && !pending.empty(); --steps) {
        pending.front().wait_for(step);
        std::erase_if(pending, [&confirmed](auto& answer) {
            if (answer.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return false;
            confirmed += answer.get().code == base::ErrorCode::ok ? 1 : 0;
            return true;
        });
    }
    return confirmed > 0 ? Result<>(base::Ok{}) : base::unavailable(msg("no node is up to log this action; start one first"));
}

Result<> write_everywhere(Host& host, const events::Safeguard& safeguard) {
    return write_safeguards(host, keepers_of(host, safeguard.kind), {safeguard}, 2);
}

void spread_safeguards(Host& host) {
    std::map<events::Safeguards::Key, events::SafeguardPtr> newest;
    std::map<NodeId, std::shared_ptr<const events::Safeguards>> tables;
    for (const auto& member : host.facts().shape.members)
        if (const auto table = tables[member.node] = host.safeguards(member.node))
            for (const auto& [key, own] : table->all())
                if (auto& known = newest[key]; !known || own->at_ns > known->at_ns) known = own;
    std::map<NodeId, std::vector<events::Safeguard>> missing;
    for (const auto& [key, safeguard] : newest)
        for (const NodeId node : keepers_of(host, key.first))
            if (const auto* own = tables[node] ? tables[node]->find(key.first, key.second) : nullptr; !own || own->at_ns < safeguard->at_ns)
                missing[node].push_back(*safeguard);
    for (const auto& [node, safeguards] : missing) (void)write_safeguards(host, {node}, safeguards, 1);
}

Result<> await_second_copy(Host& host, NodeId node) {
    const auto copied = host.copy_controls(node, true);
    if (copied) return base::Ok{};
    return base::unavailable(
        msg("the change is in force at %1, but would not survive the loss of its log yet: %2", node.name(), copied.error().message));
}

}  // namespace indoubt::operators
