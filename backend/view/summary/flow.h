// SPDX-License-Identifier: GPL-3.0-or-later
// Aggregates tallies into the charts of a time range and its longest pause. Pure; any thread.
#pragma once
#include <cstdint>
#include <map>
#include <vector>

#include "view/summary/tally.h"

namespace indoubt::summary {

class FlowCounter {
  public:
    explicit FlowCounter(Span span);

    void add(const Tally& tally);
    void add_rejected(std::uint64_t payments, std::int64_t hlc);
    // No payment that is added from now on began before this time. This lets the counter forget the earlier commits.
    void close_before(std::int64_t hlc);

    Flow flow() const;
    // The times before the first payment and after the last are no pause. `lasts`: something was wrong at the end of the range, so it may
    // have been impossible to pay. Nothing may be added afterwards.
    Pause pause(bool lasts);

  private:
    void add_to_charts(const Second& second);
    void end_pause_at(std::int64_t hlc);

    Span m_span;
    Flow m_flow;
    std::vector<Histogram> m_latencies;  // for each bar
    bool m_any_payment = false;
    std::int64_t m_first_hlc, m_last_hlc;    // of the payments, within the range
    std::map<std::int64_t, Span> m_commits;  // the first and the last of each second that is not closed
    std::int64_t m_closed_commit_hlc = 0;    // the last commit of the closed seconds
    Pause m_longest;
};

}  // namespace indoubt::summary
