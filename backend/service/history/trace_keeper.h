// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the traces that the journal keeps: those of stuck, forced and faulted payments. Messages are in no log, so a restart would lose
// them. One thread at a time.
#pragma once
#include <map>
#include <vector>

#include "service/hub/hub.h"
#include "storage/history/journal_file.h"

namespace indoubt::operators {

// Joins two lists of events in their order. Where both have an event, that of `newer` counts.
std::vector<events::Event> merged(std::vector<events::Event> older, std::vector<events::Event> newer);

class TraceKeeper {
  public:
    void add_faulted(const base::Xid& xid) { watch(xid, false); }
    // The traces that have grown since they were last taken. Reading one scans the hub's history, so each call takes only a few, and an
    // open payment only every few seconds. `last` ignores that interval.
    std::vector<storage::JournalFile::Trace> take(Hub& hub, const storage::JournalFile& file, bool last);

  private:
    struct Watched {
        bool important = false;
        std::int64_t saved_hlc = 0, saved_change_hlc = 0;
    };
    void watch(const base::Xid& xid, bool important);

    std::map<base::Xid, Watched> m_watched;
};

}  // namespace indoubt::operators
