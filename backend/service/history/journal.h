// SPDX-License-Identifier: GPL-3.0-or-later
// The durable record of what no node's log contains: node and fault changes, outages of the daemon, rejected submissions, and the payments
// that an injected fault touched. A task of its own takes them from the hub and writes them once a second. Any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <mutex>
#include <vector>

#include "base/periodic_task.h"
#include "service/history/trace_keeper.h"
#include "storage/history/journal_file.h"

namespace indoubt::operators {

class Host;

class Journal {
  public:
    static constexpr std::int64_t end_of_time = std::numeric_limits<std::int64_t>::max();

    struct Hooks {
        std::function<void()> publish = {};          // pushes to the hub what the host has only counted so far
        std::function<void(const Text&)> warn = {};  // the file was damaged, or cannot be written
    };
    explicit Journal(Host& host) : Journal(host, Hooks{{}, {}}) {}
    Journal(Host& host, Hooks hooks);
    ~Journal();

    struct Start {
        std::int64_t hlc = end_of_time;    // before any node of this run started
        std::int64_t last_record_hlc = 0;  // the newest record that earlier runs left in a log
    };
    // Once, before any other call. Opens the file and records the outage that this start ends.
    void open(const Start& start);
    void open() { open({end_of_time, 0}); }
    void start();                       // the periodic task; without it, only flush() and sync() write
    void close();                       // after the nodes and the hub have stopped: records a clean stop
    void warn(const Text& what) const;  // in the program's log

    // Writes what the hub has folded. It touches the disk only if there is something new.
    void flush();
    // Waits for the hub first, so that the journal has everything that happened before the call. Call it before answering a query.
    void sync();
    // Node events that do not pass through the hub, such as INCARNATION records, which stand in for lost restart events. Duplicates are
    // ignored.
    void add(const std::vector<events::Event>& marks);

    // Both bounds are inclusive, and events come in the order of events::position().
    // Node events are those of only_delivered_once(), the daemon's outages (view::daemon_outage) and INCARNATION records.
    base::Result<std::vector<events::Event>> node_events(std::int64_t from_hlc = 0, std::int64_t until_hlc = end_of_time) const;
    // Each event counts the submissions that one node rejected for one reason in about a second (view::turned_away). There can be
    // millions, so they are streamed. `visit` must not call the journal.
    base::Result<> rejections(std::int64_t from_hlc, std::int64_t until_hlc, const storage::JournalFile::Visit& visit) const;

    std::vector<events::Event> trace_of(const base::Xid& xid) const;  // see trace_keeper.h; empty if none is kept
    bool is_faulted(const base::Xid& xid) const;
    // At most `limit` payments that a fault touched, in the order in which they were recorded. Sequence numbers start at 1.
    std::vector<storage::JournalFile::Faulted> faulted_after(std::int64_t sequence, std::size_t limit) const;
    // The same for records that a node appended and then lost in a crash, and for rejected requests (Hub::take_lost_records).
    std::vector<storage::JournalFile::Lost> lost_after(std::int64_t sequence, std::size_t limit) const;

    std::int64_t last_run_hlc() const { return m_file ? m_file->state_at_open().beat_hlc : 0; }  // its last write; 0: there was none

    // Not empty: events may be missing from this time range, because the file was damaged or cannot be written. The text says so.
    Text missing(std::int64_t from_hlc) const;
    Text unwritable() const;  // why nothing is being saved; empty if it is. It never waits for the disk.

  private:
    enum class When : std::uint8_t { changed, changed_or_due, always, last };
    void write(When when);

    Host& m_host;
    const Hooks m_hooks;
    std::unique_ptr<storage::JournalFile> m_file;  // set by open(); null if not even a temporary file could be created
    mutable std::mutex m_mutex;                    // serialises writing, and guards the next six members
    storage::JournalFile::Entries m_unwritten;     // kept after a failed write
    Text m_write_error;
    std::int64_t m_lost_until_hlc = 0, m_beat_hlc = 0;
    bool m_closed = false;
    TraceKeeper m_traces;
    Text m_open_error;  // set by open()
    mutable std::mutex m_unwritable_mutex;
    Text m_unwritable;
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
