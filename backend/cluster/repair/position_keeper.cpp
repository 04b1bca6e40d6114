// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/position_keeper.h"

#include <utility>

#include "cluster/repair/log_reading.h"
#include "storage/disk/file_lock.h"

namespace indoubt::cluster {

PositionKeeper::PositionKeeper(const Members& members, std::filesystem::path data, ProgramLog log)
    : m_members(members), m_data(std::move(data)), m_log(std::move(log)), m_note(MachineNote::read(m_data)) {}

Text PositionKeeper::missing_from(const FoundLog& log) const {
    const std::lock_guard lock(m_mutex);
    return m_note.identity == m_members.shape().identity ? m_note.missing_from(log.node, log.records) : Text();
}

base::Incarnation PositionKeeper::last_incarnation(base::NodeId node) const {
    const std::lock_guard lock(m_mutex);
    const auto noted = m_note.logs.find(node);
    return m_note.identity == m_members.shape().identity && noted != m_note.logs.end() ? noted->second.incarnation : 0;
}

void PositionKeeper::start() {
    if (m_members.shape().environment != "production") {
        std::error_code ignored;
        std::filesystem::remove(MachineNote::path_for(m_data), ignored);
        return;
    }
    {
        const std::lock_guard lock(m_mutex);
        m_started = true;
    }
    save();
    m_task.start();
}

void PositionKeeper::save() {
    const events::ClusterShape& shape = m_members.shape();
    const std::lock_guard lock(m_mutex);
    if (shape.environment != "production" || (!m_started && m_note.cluster.empty())) return;
    MachineNote note = m_note;
    if (note.identity != shape.identity) note.logs.clear();
    bool has_run = false;
    for (const auto& node : m_members) {
        const auto life = node->life();
        if (life && life->log().stats().records == 0) await_synced(life->log());
        const LifeFigures figures = life ? life->figures() : node->last_figures();
        if (figures.log.records == 0) continue;  // Its last durable record is of an earlier incarnation.
        note.logs[node->id()] = {figures.incarnation, figures.log.synced_lsn};
        has_run = true;
    }
    if (!has_run) return;
    note.cluster = shape.name;
    note.identity = shape.identity;
    note.directory = storage::FileLock::place_of(m_data.string());
    if (note == m_note && !m_unsaved) return;
    m_note = std::move(note);
    const auto written = m_note.write(m_data);
    if (!std::exchange(m_unsaved, !written) && !written)
        m_log(Remark::trouble, "an empty or outdated data directory will not be noticed: " + written.error().message.english());
}

void PositionKeeper::stop() {
    m_task.stop();
    if (m_members.shared_shape()) save();
}

}  // namespace indoubt::cluster
