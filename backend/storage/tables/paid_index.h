// SPDX-License-Identifier: GPL-3.0-or-later
// The reading side of the index of what was paid (engine/ports/paid.h): a thread with a connection of its own. It answers questions,
// gathers what the core hands over until it is worth writing, and keeps a filter in memory, so that hardly a new payment asks the disk.
// After a start it first fills that filter from the table; a file of an older version is read from its first record on for what it has
// paid. Until both are done it is asked about every key; what it cannot answer for sure waits. Internal to storage/.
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

std::string digest_bytes(const base::Digest128& digest);  // big-endian: sorts as the digest does

class PaidIndex {
  public:
    struct Settings {
        std::string path, vfs, thread;
        std::function<ports::PaidReader()> reader;  // of old records; none: they stay unread
        bool accept_loss = false;                   // old records that cannot be read are passed over
        bool searchable = false;                    // the log can be searched for a key meanwhile
        std::function<void(const ports::PaidAnswer&)> answered;
        std::function<void(PaidJob&&)> write;  // must only enqueue
        std::function<void(base::Error)> failed;
    };
    PaidIndex() = default;
    ~PaidIndex() { stop(); }
    void start(Settings settings, std::uint64_t unread);
    void stop();

    // ---- any thread; none blocks ----
    void keep(ports::PaidList list);
    void hurry();  // what was handed over is to be written now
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
    base::Result<> answer(ports::PaidQuestion&& question);
    base::Result<bool> look_up(const ports::PaidQuestion& question, std::vector<ports::Paid>& found);  // false: nobody can say yet
    base::Result<bool> search_log(const ports::PaidQuestion& question, std::vector<ports::Paid>& found);
    base::Result<> fill_filter();
    base::Result<> read_old();

    Settings m_settings;
    Connection m_connection;
    Statement m_by_key, m_page, m_keys;
    RecordReader m_records;
    KeyFilter m_filter;
    std::atomic<bool> m_filled{false};
    std::atomic<std::uint64_t> m_unread{0};  // old records up to there are not read, or their entries are not written

    std::mutex m_mutex;
    std::condition_variable m_wake;
    bool m_stop = false, m_hurry = false, m_writing_old = false;
    std::deque<ports::PaidQuestion> m_questions;
    std::vector<ports::PaidList> m_lists;
    std::size_t m_listed = 0;  // keys in them
    Clock::time_point m_last_list;

    // ---- its thread's own ----
    std::vector<ports::PaidQuestion> m_waiting;  // for old records to be read
    std::string m_filled_to;
    ports::PaidReader m_reader;
    std::uint64_t m_read_to = 0;
    std::vector<ports::Paid> m_old;
    std::thread m_thread;
};

}  // namespace indoubt::storage
