// SPDX-License-Identifier: GPL-3.0-or-later
// Finds payments by what people quote of them. It follows the log on a thread of its own, from the records that the writer has just made
// durable, and from the file where it is behind; neither it nor whoever searches ever holds up a commit. The newest payments are in a part
// in memory, the others in a file (search_file.h). Internal to storage/.
//
// Threads: written() on the log's writer thread; search() and catch_up() on any; start() and stop() as the log's own.
#pragma once
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "engine/ports/ports.h"
#include "storage/search/search_file.h"
#include "storage/tables/archive.h"

namespace indoubt::storage {

class SearchIndex {
  public:
    struct Settings {
        std::string database, vfs, thread;
        std::size_t payments_of_part = part_payments;  // at most that
        std::int64_t kept_ns = 0;                      // payments that are older lose their lists and texts; 0: none does
    };
    ~SearchIndex() { stop(); }
    // `last_lsn`: what the log holds. Without a call nothing is ever found.
    void start(Settings settings, std::uint64_t last_lsn);
    // `keeps`: what is in memory alone is written down first, or the next start has seconds to read before anybody finds anything.
    void stop(bool keeps = false);

    void written(const std::vector<ports::AppendPtr>& group);
    // Whether it knows every record up to this one, which is durable; waits for that at most so long.
    bool catch_up(std::uint64_t wanted, std::int64_t most_ms);
    // Payments that may fit, below `before` (empty: from the newest), until `stop` says true.
    base::Result<FoundPayments> search(const events::SearchTerms& terms, const base::Xid& before, std::size_t most,
                                       const std::function<bool()>& stop);
    // Of each life of this node the last payment that it began, the newest first. Nothing: the records of its former lives are not indexed
    // yet.
    std::optional<std::vector<base::Xid>> last_begun();

  private:
    using Clock = std::chrono::steady_clock;
    // Records that are durable, of which only those are kept that tell how payments began, and which were aborted.
    struct Written {
        std::uint64_t first = 0;
        IndexedUpTo last;
        std::vector<ports::AppendPtr> records;
    };
    void run();
    base::Result<> follow(SearchFile& file);
    base::Result<> read_log(SearchFile& file, std::uint64_t until);
    base::Result<> take(SearchFile& file, const events::Event& event);
    base::Result<> passed(SearchFile& file, IndexedUpTo record);
    base::Result<> write_part(SearchFile& file);
    base::Result<> keep_part(SearchFile& file);
    base::Result<> forget(SearchFile& file);
    bool wait(std::chrono::milliseconds most);  // false: it is to stop
    void rest();
    struct Reader {
        SearchReader reader;
        std::uint64_t file = 0;  // m_file when it was opened
    };
    base::Result<Reader> reader();
    void give_back(Reader&& reader);
    base::Error damaged(const base::Error& error);

    Settings m_settings;
    std::atomic<bool> m_follows = false;  // it was started
    std::thread m_thread;

    std::mutex m_mutex;
    std::condition_variable m_wake, m_changed;
    std::deque<Written> m_queue;  // m_mutex
    std::size_t m_queued = 0;     // m_mutex: records in it
    std::uint64_t m_durable = 0;  // m_mutex
    std::uint64_t m_former = 0;   // m_mutex: the last record of this node's former lives
    IndexedUpTo m_indexed;        // m_mutex; written by its thread alone
    Clock::time_point m_from;     // m_mutex: what was behind at the start waits until the cluster is up, unless somebody asks
    std::uint64_t m_wanted = 0;   // m_mutex; the highest lsn that somebody has waited for
    bool m_rests = false;         // m_mutex
    bool m_hurry = false;         // m_mutex
    bool m_damaged = false;       // m_mutex: somebody could not read the file; it is made anew
    bool m_stop = false;          // m_mutex
    bool m_keeps = false;         // m_mutex; as stop() was called
    bool m_unread = false;        // m_mutex: a record could not be read; its payment is not found

    std::mutex m_part_mutex;
    GrowingPart m_part;              // m_part_mutex; written by its thread alone
    std::int64_t m_part_number = 0;  // m_part_mutex: that it will have in the file
    std::uint64_t m_part_from = 0;   // its thread: the first record of it
    std::size_t m_taken_up = 0;      // its thread: so many of its payments are in the file, too

    Connection m_log;  // its thread

    std::mutex m_readers_mutex;
    std::vector<Reader> m_readers;  // m_readers_mutex: nobody uses them now
    std::uint64_t m_file = 0;       // m_readers_mutex: counts the times that its contents may have become others
};

}  // namespace indoubt::storage
