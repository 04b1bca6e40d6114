// SPDX-License-Identifier: GPL-3.0-or-later
// How the index of what was paid gets its lists to the disk. The core drops what was reported; so it is reported after the commit.
#include "storage/log/log_writer.h"

namespace indoubt::storage {

base::Result<std::uint64_t> SqliteLog::Writer::start_paid() {
    auto unread = m_connection.number("SELECT lsn FROM paid_unread");
    if (!unread.ok()) return unread.error();
    auto searchable = m_connection.number("SELECT searchable FROM paid_unread");
    if (!searchable.ok()) return searchable.error();
    PaidIndex::Settings settings;
    settings.path = m_path;
    settings.vfs = m_vfs->name();
    settings.thread = m_options.node + "-paid";
    settings.reader = m_options.paid_reader;
    settings.accept_loss = m_options.accept_loss;
    settings.searchable = m_options.begins_are_here && *searchable >= *unread;
    settings.answered = [this](const ports::PaidAnswer& answer) {
        if (m_callbacks.answered) m_callbacks.answered(answer);
    };
    settings.write = [this](PaidJob&& job) {
        std::lock_guard lock(m_mutex);
        m_new_paid.push_back(std::move(job));
        m_wake.notify_one();
    };
    settings.failed = [this](base::Error error) { fail(std::move(error)); };
    m_paid.start(std::move(settings), static_cast<std::uint64_t>(*unread));
    return static_cast<std::uint64_t>(*unread);
}

void SqliteLog::Writer::keep(ports::PaidList list) {
    {
        std::lock_guard lock(m_mutex);
        if (m_stop != Stop::none || m_stats.failed) return;
        ++m_lists_given;
    }
    m_paid.keep(std::move(list));
}

void SqliteLog::Writer::report_paid() {
    for (const PaidJob& job : m_paid_writer.take_done()) {
        {
            std::lock_guard lock(m_mutex);
            m_lists_written += job.lists.size();
        }
        m_paid.written(job);
        if (m_callbacks.kept)
            for (const auto& list : job.lists) m_callbacks.kept(list);
    }
}

}  // namespace indoubt::storage
