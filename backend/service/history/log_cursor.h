// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the nodes' logs as one sequence in the global order, forwards or backwards from any position. Times rise within a log, so a point
// in time is found in each by binary search. One thread at a time.
#pragma once
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "base/text.h"
#include "service/host/host.h"

namespace indoubt::operators {

inline bool sooner(const events::Event& a, const events::Event& b) { return events::position(a) < events::position(b); }

// A position in a node's log: the next record to read.
struct LogPlace {
    NodeId node;
    std::uint64_t lsn = 1;
};
using LogPlaces = std::vector<LogPlace>;
std::uint64_t lsn_at(const LogPlaces& places, NodeId node);  // 1 if the node is not listed

class LogCursor {
  public:
    // All nodes of the host whose logs can be read, at their first record. Damaged records are left out.
    enum class Nodes : std::uint8_t { running, all };
    explicit LogCursor(Host& host, Nodes nodes = Nodes::running);

    void go_to(const LogPlaces& places);  // nodes that are not named: to their first record
    void go_behind(std::int64_t hlc);     // to the first records after this time
    void skip_to(std::int64_t hlc);       // the same, if the cursor is not beyond them; it reads less
    LogPlaces places() const;

    // Returns the record at the cursor and advances; empty at the end of all logs. The record is marked as being on disk.
    std::optional<events::Event> next();
    // Returns the record before the cursor, and moves back to it.
    std::optional<events::Event> previous();
    const events::Event* peek();  // the record that next() would return, or null

    // Picks up newly written records. Returns false if a new cursor is needed: a log or a skipped record has become readable, or a log has
    // become unreadable.
    bool look_again();
    std::uint64_t written() const;  // records on disk, of all logs

    std::uint64_t last_lsn(NodeId node) const;  // durable when the cursor was made or read last; 0: it is not read
    Text missing() const;                       // describes what could not be read; empty if nothing

    struct Damage {
        NodeId node;
        std::uint64_t first = 0, last = 0;
    };
    const std::vector<Damage>& damaged() const { return m_damaged; }  // in the order in which they were skipped
    const std::vector<NodeId>& unread() const { return m_unread; }

  private:
    static constexpr std::size_t first_records = 50;  // small, because a point-in-time query needs only a few
    struct Log {
        NodeId node;
        std::uint64_t place = 1, last = 0;        // place: the LSN of the next record
        std::deque<events::Event> ahead, behind;  // buffered records from `place` on, and before it
        std::size_t at_once = first_records;      // doubles with each read
        bool failed = false;
    };
    std::vector<events::Event> read(Log& log, std::uint64_t lsn, std::size_t most);  // empty: one of them is damaged, or the node is not up
    bool fill_ahead(Log& log);
    bool fill_behind(Log& log);
    void fail(Log& log);
    std::uint64_t readable_beside(Log& log, std::uint64_t damaged, bool ahead);
    void leave_out(Log& log, bool ahead);
    std::uint64_t first_behind(Log& log, std::int64_t hlc);  // from its place on

    std::optional<std::uint64_t> last_of(NodeId node);
    Result<Host::Records> records(NodeId node, std::uint64_t lsn, std::size_t most);

    Host& m_host;
    const Nodes m_nodes;
    std::vector<Log> m_logs;
    std::vector<NodeId> m_unread;   // nodes that are not up
    std::vector<Damage> m_damaged;  // skipped records
};

}  // namespace indoubt::operators
