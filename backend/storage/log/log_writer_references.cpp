// SPDX-License-Identifier: GPL-3.0-or-later
// When the writer empties the index of references that an older version has left: in quiet moments, and between the commits of a busy log
// now and then.
#include "storage/log/log_writer.h"

namespace indoubt::storage {

namespace {

constexpr std::size_t removed_rows = 2000;  // some milliseconds: a commit may have to wait for it
constexpr auto removal_spacing = std::chrono::milliseconds(20);

}  // namespace

SqliteLog::Writer::Clock::time_point SqliteLog::Writer::forget_at() const {
    // Until all was read that an older version had paid, that index tells what was.
    if (!m_forgets || m_stop != Stop::none || !m_paid.knows_all()) return Clock::time_point::max();
    const auto quiet = m_oldest_queued + std::chrono::milliseconds(m_options.index_quiet_ms);
    return std::max(m_index_from, m_queue.empty() ? std::min(quiet, m_last_removal + removal_spacing) : m_last_removal + removal_spacing);
}

bool SqliteLog::Writer::forget_step() {
    const VfsShim::CheckpointScope scope;       // it makes no record durable
    if (!set_commit_sync(false)) return false;  // rows that come back with a power cut are removed again
    if (!m_statements.begin.run() || !m_old_references.step(m_connection, removed_rows) || !m_statements.commit.run())
        return fail("indexing"), false;
    if (!set_commit_sync(true)) return false;
    std::lock_guard lock(m_mutex);
    m_last_removal = Clock::now();
    m_forgets = !m_old_references.gone();
    return true;
}

}  // namespace indoubt::storage
