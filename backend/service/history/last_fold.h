// SPDX-License-Identifier: GPL-3.0-or-later
// The state before a moment, and what it was folded from. Whoever asks for one moment after another, as a report does, goes on from the
// last one: a record is folded once for all of them. On one thread.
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
    // Whether it may be folded on to `begin`: it lies behind `keyframe`, and nothing has come to light since that belongs into it. `marks`:
    // what happened to nodes since `since_hlc`. Moves the cursor.
    bool leads_to(const LogPlaces& begin, const LogPlaces& keyframe, const std::vector<events::Event>& marks, std::int64_t since_hlc,
                  LogCursor& cursor, const Host& host) const;
    const LogPlaces& places() const { return m_places; }

    // Begins with a keyframe (without one, at the first record), or with the existing state, which `marks` describe further.
    Result<> begin(const std::optional<storage::Keyframe>& keyframe);
    void go_on(std::vector<events::Event>& marks) const;  // those that are folded already leave

    // All records before `begin`, and the marks among them. `next`: the first event behind them. Fails once `gone` is set.
    Result<> fold(const LogPlaces& begin, std::vector<events::Event>&& marks, const events::Position& next, LogCursor& cursor,
                  const Host& host, const std::atomic<bool>& gone);
    FoldedLogs& state() { return *m_state; }
    void forget() { m_state.reset(); }

  private:
    using NodeIncarnations = std::vector<std::pair<NodeId, base::Incarnation>>;
    static NodeIncarnations incarnations_of(const Host& host);
    std::optional<FoldedLogs> m_state;  // nothing: it does not lead anywhere
    LogPlaces m_places;                 // of the first records that are not in it
    events::Position m_next;            // what is in it is sooner
    std::vector<events::Position> m_marks;
    NodeIncarnations m_lives;  // a log may lose its end, but its node starts again then
};

}  // namespace indoubt::operators
