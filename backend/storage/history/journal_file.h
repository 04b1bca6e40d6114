// SPDX-License-Identifier: GPL-3.0-or-later
// The journal's SQLite file (service/history/journal.h). It is source data: every write is synced, backups contain it, and it is never
// deleted. Any thread. Readers have a connection of their own, so they do not delay the writer.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "events/event.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

inline constexpr const char* journal_file = "journal.sqlite";

class JournalFile {
  public:
    // Creates the file if it is missing, with the marks that a released version left in the history file beside it. A file that is damaged
    // or belongs to another cluster is renamed, and `set_aside()` says so. An empty path gives a temporary file.
    static base::Result<std::unique_ptr<JournalFile>> open(const std::string& path, std::uint64_t cluster, std::int64_t now_hlc);
    // Writes a consistent copy of the events up to `until_hlc` as one synced file. A daemon may be writing to `from`.
    static base::Result<> copy(const std::string& from, const std::string& to, std::int64_t until_hlc);

    enum class Beat : std::uint8_t { none, running, stopped };
    struct State {
        Beat beat = Beat::none;  // none: no daemon has run with this file
        std::int64_t beat_hlc = 0;
        std::int64_t lost_until_hlc = 0;  // not 0: the journal up to this time is incomplete
    };
    const State& state_at_open() const { return m_state; }
    const Text& set_aside() const { return m_set_aside; }

    // A trace replaces the earlier one of its payment. Beyond the limit the oldest go, and the important ones last.
    struct Trace {
        base::Xid xid;
        bool important = false;
        std::vector<events::Event> events;
    };
    static constexpr std::size_t traces_max = 1000;
    std::vector<events::Event> trace_of(const base::Xid& xid) const;  // empty if there is none, or it is damaged

    struct Entries {
        std::vector<events::Event> node_events = {}, rejections = {}, lost_records = {};
        std::vector<base::Xid> faulted = {};
        std::int64_t lost_until_hlc = 0;  // not 0: entries up to this time were dropped
        std::vector<Trace> traces = {};
        bool empty() const {
            return node_events.empty() && rejections.empty() && lost_records.empty() && faulted.empty() && traces.empty();
        }
    };
    // One synced transaction. Entries that the file already has are ignored.
    base::Result<> append(const Entries& entries, Beat beat, std::int64_t now_hlc);

    enum class Table : std::uint8_t { node_events, rejections };
    using Visit = std::function<void(events::Event&&)>;
    base::Result<> read(Table table, std::int64_t from_hlc, std::int64_t until_hlc, const Visit& visit) const;

    struct Faulted {
        std::int64_t sequence = 0;
        base::Xid xid;
    };
    std::vector<Faulted> faulted_after(std::int64_t sequence, std::size_t limit) const;
    bool is_faulted(const base::Xid& xid) const;

    struct Lost {
        std::int64_t sequence = 0;
        events::Event record;
    };
    std::vector<Lost> lost_after(std::int64_t sequence, std::size_t limit) const;

  private:
    JournalFile() = default;
    base::Result<> prepare(const std::string& path, std::uint64_t cluster, std::int64_t lost_until_hlc);
    std::mutex& read_mutex() const { return m_reader.is_open() ? m_read_mutex : m_write_mutex; }
    Connection& reader() const { return m_reader.is_open() ? m_reader : m_writer; }

    State m_state;
    Text m_set_aside;
    mutable std::mutex m_write_mutex, m_read_mutex;
    mutable Connection m_writer;
    mutable Connection m_reader;     // not open for a temporary file, which only one connection can see
    mutable Statement m_is_faulted;  // on reader()
};

}  // namespace indoubt::storage
