// SPDX-License-Identifier: GPL-3.0-or-later
// The injected faults that can still act, or that hold messages back. Events do not tell when a fault has used up its triggers, so the
// cluster is asked while such a fault is left. GUI thread.
#pragma once
#include <set>
#include <vector>

#include "feed/session/poller.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

class ArmedFaults : public QObject {
    Q_OBJECT
  public:
    ArmedFaults(const Context& context, QObject* parent);
    std::vector<view::FaultRow> list() const;  // now, whatever time is shown

  signals:
    void changed();

  private:
    void ask();
    void compare();

    Context m_context;
    std::set<std::pair<std::uint64_t, std::int64_t>> m_spent;  // id and time, because a restarted cluster uses the ids again
    std::vector<std::uint64_t> m_announced;
    Poller m_poller{500, [this] { ask(); }};
};

}  // namespace indoubt::console::feed
