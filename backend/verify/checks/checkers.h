// SPDX-License-Identifier: GPL-3.0-or-later
// The checkers themselves, one function per invariant; check.h runs them all.
#pragma once
#include "verify/checks/check.h"
#include "verify/checks/trace.h"

namespace indoubt::checks {

// Keeps the first violation and the count.
class Finding {
  public:
    explicit Finding(const Trace& trace, std::string_view name = {}) : m_trace(trace) { m_result.name = name; }
    void exercised() { ++m_result.checked; }
    void untraced() { ++m_result.untraced; }
    // Whether the trace holds all of this story. If it does not, a story that `concerns` the invariant counts as untraced.
    bool can_judge(const Story& story, bool concerns = true) {
        if (!story.told && concerns) untraced();
        return story.told;
    }
    void broken(Index at, Text why) {
        if (m_result.checked == 0) m_result.checked = 1;
        if (!m_result.holds) return;
        m_result.holds = false;
        if (at != never) m_result.event = m_trace[at].ref();
        m_result.why = std::move(why);
    }
    // It holds, but whoever reads that has to know this, too.
    void except(Text why) {
        if (m_result.holds) m_result.why = std::move(why);
    }
    CheckResult take() { return std::move(m_result); }

  private:
    const Trace& m_trace;
    CheckResult m_result;
};

using Check = void(const Trace&, const CheckContext&, Finding&);

Check check_consistency, check_stability, check_commit_validity, check_abort_validity, check_no_unilateral_exit;  // outcomes.cpp
Check check_log_before_send, check_forgetting, check_abort_forgetting;                                            // log_order.cpp
Check check_exactly_once, check_conservation;                                                                     // money.cpp
Check check_non_triviality, check_liveness, check_determinism;                                                    // progress.cpp
Check check_skeen, check_quorum_three_phase;                                                                      // three_phase.cpp
Check check_positions, check_windows, check_agent;                                                                // clearing.cpp
// Each of these is in the file of its name.
Check check_locks, check_blocked_label, check_paxos, check_raft, check_follow_ups, check_scheduled, check_bounds, check_heuristics;

}  // namespace indoubt::checks
