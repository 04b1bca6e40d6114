// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/node_logs.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "view/fold/tables/cow.h"

namespace indoubt::view {

const NodeLogs::Log& NodeLogs::find(NodeId node) const {
    for (const Log& log : m_logs)
        if (log.node == node) return log;
    static const Log empty{};
    return empty;
}

NodeLogs::Log& NodeLogs::edit(NodeId node) {
    for (Log& log : m_logs)
        if (log.node == node) return log;
    m_logs.emplace_back().node = node;
    return m_logs.back();
}

void NodeLogs::add_unsynced(NodeId node, UnsyncedRecord record) {
    auto& queue = edit(node).unsynced;
    auto place = queue.end();  // Replayed history may arrive out of order.
    while (place != queue.begin() && std::prev(place)->lsn > record.lsn) --place;
    queue.insert(place, std::move(record));
}

std::vector<UnsyncedRecord> NodeLogs::take_unsynced(NodeId node, std::uint64_t until_lsn) {
    std::vector<UnsyncedRecord> taken;
    for (auto& queue = edit(node).unsynced; !queue.empty() && queue.front().lsn <= until_lsn; queue.pop_front())
        taken.push_back(std::move(queue.front()));
    return taken;
}

void NodeLogs::replicate(NodeId node, const events::Record& record) {
    auto& log = edit(node).replica;
    if (!log) log = std::make_shared<ReplicaLog>();
    own(log).take(record);
}

bool NodeLogs::has_replicas() const {
    return std::ranges::any_of(m_logs, [](const Log& log) { return log.replica != nullptr; });
}

void NodeLogs::add_loss(NodeId node, const events::Record& lost, std::int64_t hlc) {
    Log& log = edit(node);
    if (!log.losses) log.losses = std::make_shared<events::Losses>();
    own(log.losses).add(std::make_shared<const events::Record>(lost));
    if (!lost.spans.empty()) log.loss_hlcs.push_back(hlc);
}

bool NodeLogs::may_have_lost(NodeId node, const Xid& xid) const {
    const auto& losses = find(node).losses;
    return losses && losses->cover(xid, node);
}

}  // namespace indoubt::view
