// SPDX-License-Identifier: GPL-3.0-or-later
// The thread that keeps a log's indexes up to date, twice a second and whenever a caller waits. It takes new records from memory, and
// older ones from the log. A failure of the index never stops the log. Thread-safe; internal to storage/.
#pragma once
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <shared_mutex>
#include <thread>

#include "storage/log/recent_records.h"
#include "storage/log/sqlite_log.h"
#include "storage/tables/index_entries.h"

namespace indoubt::storage {

class Indexer {
  public:
    struct Settings {
        std::string thread;
        const char* vfs = nullptr;
        bool accept_loss = false;  // Unreadable records are skipped; otherwise the indexes end before the first.
        bool anew = false;         // The existing file cannot be trusted.
        std::uint64_t last_lsn = 0;
        std::function<void(const Text&)> warn = {};
        std::function<void()> skipped = {};  // because of `accept_loss`
    };
    explicit Indexer(std::string log_path) : m_log_path(std::move(log_path)), m_index(m_log_path) {}
    ~Indexer() { stop(false); }
    void start(Settings settings);
    void stop(bool orderly);

    void add(std::span<const ports::AppendPtr> durable);  // quick
    const RecentRecords& recent() const { return m_recent; }
    bool catch_up(std::int64_t most_ms);  // False: the indexes still lack a record that was durable at the call.
    void report(LogStats& stats) const;

    // Runs a query on the index. It fails while a damaged index is rebuilt, because it would miss what catch_up() had promised.
    template <class Query>
    auto ask(const Query& query) -> decltype(query(std::declval<IndexFile&>())) {
        const std::shared_lock stable(m_replacement);
        if (auto whole = check_whole(); !whole) return whole.error();
        auto answer = query(m_index);
        if (m_index.damaged()) wake();
        return answer;
    }

  private:
    using Clock = std::chrono::steady_clock;

    base::Result<> check_whole() const;
    void wake();
    void run();
    base::Result<> open();
    base::Result<IndexPosition> index_next(IndexPosition position, std::uint64_t until_lsn);
    void step(std::uint64_t until_lsn);

    const std::string m_log_path;
    Settings m_settings;
    RecentRecords m_recent;
    std::shared_mutex m_replacement;  // exclusive while the file is opened
    IndexFile m_index;

    mutable std::mutex m_mutex;
    std::condition_variable m_wake, m_progressed;
    IndexPosition m_position;
    std::uint64_t m_durable_lsn = 0, m_wanted_lsn = 0, m_promised_lsn = 0, m_steps = 0;
    Text m_problem;                                        // why the last step has failed
    bool m_stop = false, m_idle = false, m_stuck = false;  // `m_stuck`: the next record is damaged

    // Only the thread uses these, once it runs.
    Connection m_log;
    std::unique_ptr<IndexEntries> m_entries;  // null: the file must be opened
    std::thread m_thread;
};

}  // namespace indoubt::storage
