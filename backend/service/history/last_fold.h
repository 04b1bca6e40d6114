// SPDX-License-Identifier: GPL-3.0-or-later
// Caches the state before a point in time, and what it was folded from. A caller that requests successive times, such as a report,
// continues from the previous state, so each record is folded only once. Not thread-safe.
#pragma once
#include <atomic>
#include <optional>
#include <utility>
#include <vector>

#include "service/history/keyframes.h"
#include "service/hub/folded_logs.h"

namespace indoubt::operators {

class LastFold {
  public:
    // Whether the fold can continue to `begin`: it has reached `keyframe`, and no event that belongs in it has appeared since. `marks` are
    // the node events since `since_hlc`. Moves the cursor.
    bool leads_to(const LogPlaces& begin, const LogPlaces& keyframe, const std::vector<events::Event>& marks, std::int64_t since_hlc,
                  LogCursor& cursor, const Host& host) const;
    const LogPlaces& places() const { return m_places; }

    // Begins with a keyframe (without one, at the first record), or with the existing state, which `marks` describe further.
    Result<> begin(const std::optional<storage::Keyframe>& keyframe);
    void go_on(std::vector<events::Event>& marks) const;  // removes the marks that are already folded

    // Folds all records before `begin`, and the marks among them. `next` is the first event after them. Fails once `gone` is set.
    Result<> fold(const LogPlaces& begin, std::vector<events::Event>&& marks, const events::Position& next, LogCursor& cursor,
                  const Host& host, const std::atomic<bool>& gone);
    FoldedLogs& state() { return *m_state; }
    void forget() { m_state.reset(); }

  private:
    using NodeIncarnations = std::vector<std::pair<NodeId, base::Incarnation>>;
    static NodeIncarnations incarnations_of(const Host& host);
    std::optional<FoldedLogs> m_state;  // empty: there is no fold to continue
    LogPlaces m_places;                 // of the first records that are not in the state
    events::Position m_next;            // all events in the state are earlier
    std::vector<events::Position> m_marks;
    NodeIncarnations m_lives;  // a log can lose its end only when its node restarts
};

}  // namespace indoubt::operators
