// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes' logs read as one: their records in the one order, from any place on, forwards or backwards. Times of a log's records rise, so
// a point in time is found in each by binary search. One thread at a time.
#pragma once
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "base/text.h"
#include "service/host/host.h"

namespace indoubt::operators {

inline bool sooner(const events::Event& a, const events::Event& b) { return events::position(a) < events::position(b); }

// How far into each node's log: the next record that is wanted.
struct LogPlace {
    NodeId node;
    std::uint64_t lsn = 1;
};
using LogPlaces = std::vector<LogPlace>;
std::uint64_t lsn_at(const LogPlaces& places, NodeId node);  // 1: not among them

class LogCursor {
  public:
    // All nodes of the host whose logs can be read, at their first record. Damaged records are left out.
    enum class Nodes : std::uint8_t { running, all };
    explicit LogCursor(Host& host, Nodes nodes = Nodes::running);

    void go_to(const LogPlaces& places);  // nodes that are not named: to their first record
    void go_behind(std::int64_t hlc);     // to the first records that are later
    LogPlaces places() const;

    // The record at the cursor, which moves on; nothing: no log holds more. It is marked as what it is: on disk.
    std::optional<events::Event> next();
    // The one before the cursor, which moves back to it.
    std::optional<events::Event> previous();
    const events::Event* peek();  // what next() would give; null: nothing

    // What has been written since. False: another log can be read now, or a record that was left out, or one cannot any more: that needs
    // another cursor.
    bool look_again();
    std::uint64_t written() const;  // records on disk, of all logs

    std::uint64_t last_lsn(NodeId node) const;  // durable when the cursor was made or read last; 0: it is not read
    Text missing() const;                       // in words: what could not be read; empty: nothing

    struct Damage {
        NodeId node;
        std::uint64_t first = 0, last = 0;
    };
    const std::vector<Damage>& damaged() const { return m_damaged; }  // in the order in which they were left out
    const std::vector<NodeId>& unread() const { return m_unread; }

  private:
    static constexpr std::size_t first_records = 50;  // who looks at a moment reads a few, who folds a log reads all
    struct Log {
        NodeId node;
        std::uint64_t place = 1, last = 0;        // place: of the record that comes next
        std::deque<events::Event> ahead, behind;  // read already: from `place` on, and up to it
        std::size_t at_once = first_records;      // twice as many each time
        bool failed = false;
    };
    std::vector<events::Event> read(Log& log, std::uint64_t lsn, std::size_t most);  // empty: one of them is damaged, or the node is not up
    bool fill_ahead(Log& log);
    bool fill_behind(Log& log);
    void fail(Log& log);
    std::uint64_t readable_beside(Log& log, std::uint64_t damaged, bool ahead);
    void leave_out(Log& log, bool ahead);
    std::uint64_t first_behind(Log& log, std::int64_t hlc);

    std::optional<std::uint64_t> last_of(NodeId node);
    Result<Host::Records> records(NodeId node, std::uint64_t lsn, std::size_t most);

    Host& m_host;
    const Nodes m_nodes;
    std::vector<Log> m_logs;
    std::vector<NodeId> m_unread;   // they are not up
    std::vector<Damage> m_damaged;  // left out
};

}  // namespace indoubt::operators
