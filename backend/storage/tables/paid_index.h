// SPDX-License-Identifier: GPL-3.0-or-later
// The reading side of the index of committed payments (engine/ports/paid.h): a thread with its own connection. It answers lookups, batches
// the entries that the core hands over, and keeps a filter in memory so that new payments rarely need a disk read. After a start it fills
// the filter from the table, and indexes a file of an older version from its first record. Until both are done, every key needs a lookup,
// and a lookup waits if its answer is not yet certain. A damaged table is rebuilt from the records in the same way. Internal to storage/.
#pragma once
#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "storage/tables/key_filter.h"
#include "storage/tables/paid_writer.h"
#include "storage/tables/record_reader.h"

namespace indoubt::storage {

class PaidIndex {
  public:
    struct Settings {
        std::string path, vfs, thread;
        std::function<ports::PaidReader()> reader;  // for old records; if unset, they stay unread
        bool accept_loss = false;                   // skip old records that cannot be read
        std::function<void(const ports::PaidAnswer&)> answered;
        std::function<void(PaidJob&&)> write;  // must only enqueue
        std::function<void(base::Error)> failed;
        std::function<void(const Text&)> warn;
        std::function<void()> skipped;  // because of `accept_loss`
    };
    PaidIndex() = default;
    ~PaidIndex() { stop(); }
    void start(Settings settings, std::uint64_t unread);
    void stop();

    // ---- any thread; none blocks ----
    void keep(ports::PaidList list);
    void hurry();  // writes the pending entries now
    bool may_know(const base::Digest128& key) const {
        return !knows_all() || !m_filled.load(std::memory_order_acquire) || m_filter.may_hold(key);
    }
    void ask(ports::PaidQuestion question);
    bool knows_all() const { return m_unread.load(std::memory_order_acquire) == 0; }
    void written(const PaidJob& job);

  private:
    using Clock = std::chrono::steady_clock;

    void run();
    base::Result<> open();
    base::Result<> work();
    void wait();
    void gather(std::vector<ports::PaidList> lists);
    base::Result<> answer(const ports::PaidQuestion& question);
    base::Result<bool> look_up(const ports::PaidQuestion& question, std::vector<ports::Paid>& found);  // false: the answer is not known yet
    base::Result<> fill_filter();
    base::Result<> rebuild();
    base::Result<> read_old();

    Settings m_settings;
    Connection m_connection;
    PaidBuckets m_buckets;
    RecordReader m_records;
    KeyFilter m_filter;
    std::atomic<bool> m_filled{false};
    std::atomic<std::uint64_t> m_unread{0};  // old records up to this LSN are unread, or their entries are unwritten

    std::atomic<bool> m_clearing{false};  // the writer has yet to empty the damaged table

    std::mutex m_mutex;
    std::condition_variable m_wake;
    bool m_stop = false, m_hurry = false, m_writing_old = false;
    std::deque<ports::PaidQuestion> m_questions;
    std::vector<ports::PaidList> m_lists;
    std::size_t m_listed = 0;  // the number of keys in the lists
    Clock::time_point m_last_list;

    // ---- used only by the index thread ----
    std::vector<ports::PaidQuestion> m_waiting;  // for old records to be read
    std::int64_t m_next_to_fill = 0;             // a bucket
    bool m_rebuilt = false, m_only_checks = false;
    ports::PaidReader m_reader;
    std::uint64_t m_read_to = 0;
    std::vector<ports::Paid> m_old;
    std::thread m_thread;
};

}  // namespace indoubt::storage
