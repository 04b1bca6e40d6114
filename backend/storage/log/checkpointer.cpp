// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/checkpointer.h"

#include <pthread.h>
#include <sqlite3.h>

#include <utility>

#include "storage/disk/vfs_shim.h"
#include "storage/log/write_connection.h"

namespace indoubt::storage {

// Copies what it can without waiting, and returns whether that was the whole write-ahead log.
static base::Result<bool> passive_checkpoint(Connection& connection) {
    const VfsShim::CheckpointScope scope;
    int pages = 0, copied = 0;
    const int result = sqlite3_wal_checkpoint_v2(connection.get(), "main", SQLITE_CHECKPOINT_PASSIVE, &pages, &copied);
    if (result == SQLITE_OK) return pages == copied;
    // If the database is busy, the write-ahead log grows until the next attempt. The records are safe in it.
    if ((result & 0xff) == SQLITE_BUSY || (result & 0xff) == SQLITE_LOCKED) return false;
    return connection.error(Operation::checkpointing);
}

base::Result<> Checkpointer::open(const std::string& path, const char* vfs, bool synchronous_full) {
    auto opened = Connection::open(path, Connection::Mode::existing, vfs);
    if (!opened.ok()) return opened.error();
    m_connection = std::move(*opened);
    m_synchronous_full = synchronous_full;
    return configure_for_writing(m_connection, synchronous_full);
}

void Checkpointer::start(Connection& writer, Settings settings) {
    m_writer = &writer;
    m_settings = std::move(settings);
    const auto note_length = [](void* self, sqlite3*, const char*, int pages) {
        static_cast<Checkpointer*>(self)->m_wal_pages = pages;
        return SQLITE_OK;
    };
    sqlite3_wal_hook(writer.get(), note_length, this);
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), m_settings.thread.substr(0, 15).c_str());
        run();
    });
}

// The order of these steps prevents database corruption; do not change it. SQLite before 3.51.3, including Debian 12's 3.40, has the
// WAL-reset bug: if a checkpoint starts on a fully checkpointed write-ahead log while another connection commits, and so restarts that
// log, later checkpoints can skip committed pages. Only the background checkpoint runs concurrently with commits, so it must never start
// on a fully checkpointed log. Three rules ensure that, and CheckpointTest checks each of them:
//  1. It is started only from here, once per round. The checkpoint after it runs on the writer thread, where no commit can overlap it.
//  2. The writer thread does not checkpoint while the background one is pending, because it could finish the log first.
//  3. A complete checkpoint on the writer thread clears m_wal_pages, so the next round needs a commit that has added pages. This
//     function is also called after steps that wrote nothing.
base::Result<Checkpointer::Step> Checkpointer::after_commit() {
    if (m_wal_pages < static_cast<int>(m_settings.pages)) {
        m_bulk_asked = false;
        return Step::not_due;
    }
    {
        const std::lock_guard lock(m_mutex);
        if (m_running) return Step::background_running;
        if (!m_bulk_asked) {
            m_bulk_asked = m_running = true;
            m_wake.notify_one();
            return Step::background_started;
        }
    }
    m_bulk_asked = false;
    const auto complete = passive_checkpoint(*m_writer);
    if (!complete.ok()) return complete.error();
    if (*complete) m_wal_pages = 0;
    return Step::remainder_copied;
}

// SQLite syncs the database only in a checkpoint that no commit has overtaken. Under load that is the writer thread's, which would have to
// wait for these pages too unless they are synced here.
base::Result<> Checkpointer::copy_bulk() {
    if (const auto copied = passive_checkpoint(m_connection); !copied.ok()) return copied.error();
    if (!m_synchronous_full) return base::Ok{};
    const VfsShim::CheckpointScope scope;
    return m_connection.sync_file(Operation::checkpointing);
}

void Checkpointer::run() {
    std::unique_lock lock(m_mutex);
    for (;;) {
        m_wake.wait(lock, [&] { return m_stop || m_running; });
        if (m_stop) return;
        lock.unlock();
        // After a failure m_running stays set, which keeps the writer thread from checkpointing.
        if (const auto copied = copy_bulk(); !copied.ok()) return m_settings.failed(copied.error());
        lock.lock();
        m_running = false;
    }
}

void Checkpointer::stop() {
    {
        const std::lock_guard lock(m_mutex);
        m_stop = true;
        m_wake.notify_one();
    }
    if (m_thread.joinable()) m_thread.join();
    const VfsShim::CheckpointScope scope;
    m_connection.close(false);
}

}  // namespace indoubt::storage
