// SPDX-License-Identifier: GPL-3.0-or-later
// Joins one node's live events and the records read from its log into a single history. The view gets each record once, and the mirror
// gets it once it is durable at the node. It performs no I/O, and is not thread-safe.
#pragma once
#include <deque>

#include "cluster/distributed/messages/messages.h"

namespace indoubt::cluster {

class LogFollower {
  public:
    struct Output {
        std::vector<events::Event> view;
        std::vector<ports::AppendPtr> mirror;
    };
    // `last` is the last record of the mirror. For an empty mirror, it only names the node.
    explicit LogFollower(const events::Event& last);

    // These two return false if records are missing before the event. The stream must then restart from the log.
    bool stored(events::Event&& record, Output& out);
    bool live(events::Event&& event, Output& out);
    void end_page(Output& out);                         // after a batch of stored records
    bool resume(NodePosition&& position, Output& out);  // after the last such batch

    void contact_ended(std::int64_t hlc) { m_contact_hlc = hlc; }  // no crash is inferred before this time

    std::uint64_t appended_lsn() const { return m_last->lsn + m_unsynced.size(); }
    MirrorEnd end() const { return {m_last->node, m_last->lsn, checksum_of(*m_last)}; }

  private:
    bool confirm(std::uint64_t lsn, Output& out);
    void infer_crash(std::int64_t before_hlc, Output& out);

    ports::AppendPtr m_last;                  // the last durable record
    std::deque<ports::AppendPtr> m_unsynced;  // the view has these, and the mirror does not
    std::uint64_t m_reported_lsn = 0;         // the view knows that the log is durable up to here
    base::Incarnation m_incarnation = 0;
    std::int64_t m_hlc = 0, m_live_hlc = 0;  // of the latest event, and of the latest live one
    std::int64_t m_contact_hlc = 0;
    bool m_running = false, m_diverged = false;
};

events::Event sync_after(const events::Event& record);

}  // namespace indoubt::cluster
