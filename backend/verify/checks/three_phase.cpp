// SPDX-License-Identifier: GPL-3.0-or-later
// What three-phase commit promises beyond the invariants of all: Skeen's of the site-failure rule, and the quorums.
#include <algorithm>
#include <map>
#include <set>

#include "base/text.h"
#include "verify/checks/checkers.h"
#include "verify/checks/rules.h"

namespace indoubt::checks {

namespace {

bool commits(const Written& decision) { return decision.record->outcome == Outcome::commit; }

// Faults that the site-failure rule does not promise for.
bool outside_its_assumptions(const Trace& trace) {
    for (Index i = 0; i < trace.size(); ++i) {
        const EventKind kind = trace[i].kind;
        if (kind == EventKind::drop || kind == EventKind::hold || kind == EventKind::suspend || kind == EventKind::fault_on) return true;
    }
    return false;
}

// Of a part of a trace it is not known whether a link was cut before; but nobody waits in vain for long without a timer.
bool ran_smoothly(const Trace& trace, const Story& story) {
    return std::none_of(story.events.begin(), story.events.end(), [&](Index i) { return trace[i].kind == EventKind::timer || trace[i].kind == EventKind::elect; });
}

}  // namespace

// 12. Site-failure rule, under its assumptions: no operational site is uncertain while any site has committed.
void check_skeen(const Trace& trace, const CheckContext&, Finding& finding) {
    bool promised = false, asked = false;
    for (const Story& story : trace.stories()) {
        if (rules_of(story.protocol).termination != Rules::sites) continue;
        if (!std::exchange(asked, true)) promised = !outside_its_assumptions(trace);
        if (!promised) break;
        if (!finding.can_judge(story) || (!trace.whole() && !ran_smoothly(trace, story))) continue;
        for (const Written& decision : story.decisions) {
            if (!commits(decision) || decision.durable == never) continue;
            const Index committed = decision.durable;
            const auto failed = [&](NodeId node) {  // since the transaction began: from then on it only asks
                for (Index i = story.events.front(); i < committed; ++i)
                    if (trace[i].kind == EventKind::crash && trace[i].node == node) return true;
                return false;
            };
            for (const Written& prepared : story.prepared) {
                if (prepared.durable == never || prepared.durable > committed || story.heuristic_at(prepared.node) || failed(prepared.node)) continue;
                const auto knows = [&](const Written& w) { return w.node == prepared.node && !w.record->coordinator && w.durable != never && w.durable <= committed; };
                finding.exercised();
                if (std::none_of(story.stands.begin(), story.stands.end(), knows) && std::none_of(story.decisions.begin(), story.decisions.end(), knows))
                    finding.broken(committed, msg("%1 is committed at %2 while %3 is uncertain", story.xid.short_text(), decision.node.name(), prepared.node.name()));
            }
        }
    }
}

namespace {

class Quorums {
  public:
    Quorums(const Trace& trace, const Story& story, Finding& finding) : m_trace(trace), m_story(story), m_finding(finding), m_elected(rules_of(story.protocol).termination == Rules::elected) {}

    void judge() {
        if (m_elected) numbers();
        else directions();
        for (const Written& decision : m_story.decisions)
            if (commits(decision) && !m_story.heuristic_at(decision.node)) commit(decision.append);
        for (Index i : m_story.events)
            if (announces(m_trace[i], Outcome::abort)) abort(i, *m_trace[i].note());
    }

  private:
    // Of this branch, not lost in a crash before it was durable.
    bool stood(const Written& w) const { return !w.record->coordinator && w.durable != never; }

    void directions() {
        std::map<NodeId, RecordKind> first;
        for (const Written& w : m_story.stands) {
            if (!stood(w)) continue;
            m_finding.exercised();
            if (first.try_emplace(w.node, w.record->kind).first->second != w.record->kind)
                m_finding.broken(w.append, msg("%1 switches between pre-committed and pre-aborted in %2", w.node.name(), m_story.xid.short_text()));
        }
    }

    void numbers() {
        std::map<NodeId, std::uint64_t> last;
        std::map<std::uint64_t, RecordKind> direction;
        for (const Written& w : m_story.stands) {
            if (!stood(w) || !w.record->agreement) continue;
            const events::Agreement& counters = *w.record->agreement;
            m_finding.exercised();
            std::uint64_t& elected = last[w.node];
            const bool grows = counters.ballot > elected || (counters.ballot == elected && w.record->kind != RecordKind::elected);
            if (!grows) m_finding.broken(w.append, msg("LastElected does not increase at %1 in %2", w.node.name(), m_story.xid.short_text()));
            elected = std::max(elected, counters.ballot);
            if (counters.attempt > counters.ballot) m_finding.broken(w.append, msg("LastAttempt exceeds LastElected at %1 in %2", w.node.name(), m_story.xid.short_text()));
            if (w.record->kind == RecordKind::elected) continue;
            if (direction.try_emplace(counters.attempt, w.record->kind).first->second != w.record->kind)
                m_finding.broken(w.append, msg("attempt %1 of %2 moves towards both commit and abort", counters.attempt, m_story.xid.short_text()));
        }
    }

    // Branches that durably stood so in the past of an event; E3PC: in one attempt.
    std::size_t quorum_before(RecordKind kind, Index at) const {
        std::map<std::uint64_t, std::set<NodeId>> nodes;
        for (const Written& w : m_story.stands)
            if (stood(w) && w.record->kind == kind && m_trace.before(w.durable, at)) nodes[m_elected && w.record->agreement ? w.record->agreement->attempt : 0].insert(w.node);
        std::size_t most = 0;
        for (const auto& [attempt, list] : nodes) most = std::max(most, list.size());
        return most;
    }

    // All that have voted YES are as good as a quorum: where nobody else voted, nobody else can go the other way.
    void commit(Index at) {
        std::set<NodeId> voters;
        for (const Written& w : m_story.prepared)
            if (m_trace.before(w.append, at)) voters.insert(w.node);
        m_finding.exercised();
        if (quorum_before(RecordKind::pre_committed, at) < std::min(voters.size(), m_story.updaters() / 2 + 1))
            m_finding.broken(at, msg("%1 is committed at %2 without a pre-committed quorum", m_story.xid.short_text(), m_trace[at].node.name()));
    }

    // An abort needs a quorum unless somebody has refused, the coordinator had not sent PRE-COMMIT, or it is told what was decided so.
    void abort(Index at, const events::Note& note) {
        m_finding.exercised();
        const bool by_coordinator = note.refusal != events::Refusal::terminated;
        const bool pre_committed = std::any_of(m_story.stands.begin(), m_story.stands.end(), [&](const Written& w) { return w.record->coordinator && w.durable != never && m_trace.before(w.durable, at); });
        if (by_coordinator && !pre_committed) return;
        const auto past = [&](const Written& w) { return w.append != at && m_trace.before(w.append, at); };
        const auto aborted = [&](const Written& w) { return w.record->outcome == Outcome::abort && past(w); };
        // A branch that an operator forced the other way learns the outcome in its DAMAGE record.
        const bool decided = std::any_of(m_story.decisions.begin(), m_story.decisions.end(), aborted) || std::any_of(m_story.damages.begin(), m_story.damages.end(), aborted);
        const bool refused = std::any_of(m_story.refused.begin(), m_story.refused.end(), past);
        if (decided || refused || quorum_before(RecordKind::pre_aborted, at) >= m_story.updaters() / 2 + 1) return;
        m_finding.broken(at, msg("%1 is aborted at %2 without a pre-aborted quorum", m_story.xid.short_text(), m_trace[at].node.name()));
    }

    const Trace& m_trace;
    const Story& m_story;
    Finding& m_finding;
    const bool m_elected;
};

}  // namespace

// 13. Quorum 3PC never turns pre-committed into pre-aborted or back; E3PC may, guarded by its counters. COMMIT, and an ABORT by
// termination, need a quorum (E3PC: in one attempt).
void check_quorum_three_phase(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        const auto termination = rules_of(story.protocol).termination;
        if (termination != Rules::quorum && termination != Rules::elected) continue;
        if (finding.can_judge(story)) Quorums(trace, story, finding).judge();
    }
}

}  // namespace indoubt::checks
