// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the write-ahead log into the database. A checkpoint syncs the database, which would stall commits for tens of milliseconds. So
// a background thread copies the bulk while commits continue, and the writer thread then copies the small remainder. The next commit
// restarts the write-ahead log, which keeps it small. Internal to storage/.
#pragma once
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

class Checkpointer {
  public:
    struct Settings {
        std::string thread;       // The name of the background thread.
        std::uint64_t pages = 0;  // The length of the write-ahead log at which a checkpoint is due.
        // Called on the background thread. After any failure no checkpoint may be retried: it would treat data that the disk dropped as
        // written.
        std::function<void(base::Error)> failed;
    };
    enum class Step : std::uint8_t { not_due, background_started, background_running, remainder_copied };

    ~Checkpointer() { stop(); }
    base::Result<> open(const std::string& path, const char* vfs, bool synchronous_full);
    void start(Connection& writer, Settings settings);  // `writer` must not commit after this object is destroyed.
    base::Result<Step> after_commit();                  // On the writer thread, between transactions.
    void stop();

  private:
    void run();
    base::Result<> copy_bulk();

    Settings m_settings;
    bool m_synchronous_full = true;
    Connection m_connection;  // Of the background thread.

    // Only the writer thread uses these.
    Connection* m_writer = nullptr;
    int m_wal_pages = 0;        // SQLite sets it at every commit.
    bool m_bulk_asked = false;  // The background thread has had its turn in this round.

    std::mutex m_mutex;
    std::condition_variable m_wake;
    bool m_running = false, m_stop = false;
    std::thread m_thread;
};

}  // namespace indoubt::storage
