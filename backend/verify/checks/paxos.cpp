// SPDX-License-Identifier: GPL-3.0-or-later
// 14. Paxos: at most one value chosen per instance; one 2a value per (instance, ballot); ballot 0 only from its own participant; a commit
// iff every instance chose prepared; with nothing reported a later ballot proposes aborted.
#include <algorithm>
#include <map>
#include <set>

#include "base/text.h"
#include "verify/checks/checkers.h"
#include "verify/checks/rules.h"

namespace indoubt::checks {

namespace {

using Vote = events::Vote;

bool ready(Vote vote) { return vote == Vote::yes || vote == Vote::read_only; }
Text value_of(Vote vote) { return ready(vote) ? msg("prepared") : msg("aborted"); }

// The instances of one transaction.
class Instances {
  public:
    Instances(const Trace& trace, const Story& story, std::size_t quorum, Finding& finding) : m_trace(trace), m_story(story), m_quorum(quorum), m_finding(finding) {}

    void check() {
        for (Index i : m_story.events) {
            const Event& event = m_trace[i];
            if (event.kind == EventKind::send && event.message()) sends(i, *event.message());
            if (appends(event, RecordKind::accepted) && event.record()->agreement) accepts(i, *event.record());
            if (announces(event, Outcome::commit)) commits(i);
            if (announces(event, Outcome::abort) && m_aborts == never) m_aborts = i;
        }
        if (m_aborts == never || m_story.enrolled.empty()) return;
        m_finding.exercised();
        const bool all = std::all_of(m_story.enrolled.begin(), m_story.enrolled.end(), [&](const Enrolled& enrolled) { return prepared(enrolled.node); });
        if (all) m_finding.broken(m_aborts, msg("%1 is aborted, but every instance has chosen prepared", m_story.xid.short_text()));
    }

  private:
    using Slot = std::pair<NodeId, std::uint64_t>;  // instance, ballot

    void sends(Index i, const events::Message& message) {
        if (message.kind == MessageKind::vote_yes || message.kind == MessageKind::vote_read_only) m_voted_ready.insert(message.from);
        if (!message.agreement) return;
        if (message.kind == MessageKind::phase_1b) m_reports.push_back(i);
        if (message.kind != MessageKind::phase_2a) return;
        for (const events::InstanceVote& v : message.agreement->votes) {
            const Slot slot{v.node, message.agreement->ballot};
            const auto [known, fresh] = m_proposed.try_emplace(slot, v.vote);
            m_finding.exercised();
            if (message.agreement->ballot == 0) m_finding.broken(i, msg("%1 proposes in ballot 0, which is reserved for %2", message.from.name(), v.node.name()));
            if (!fresh && ready(known->second) != ready(v.vote)) m_finding.broken(i, msg("two values are proposed for %1 in ballot %2", v.node.name(), slot.second));
            if (fresh && ready(v.vote) && !reported(i, v.node, message.agreement->ballot))
                m_finding.broken(i, msg("%1 proposes prepared for %2 in ballot %3, but no acceptor reported that value", message.from.name(), v.node.name(), slot.second));
        }
    }

    // A 1b of this ballot in the leader's past, its own included, that reports this instance as prepared.
    bool reported(Index at, NodeId instance, std::uint64_t ballot) const {
        const auto says = [&](const events::AgreementPtr& agreement) {
            return agreement && agreement->ballot == ballot &&
                   std::any_of(agreement->votes.begin(), agreement->votes.end(), [&](const events::InstanceVote& v) { return v.node == instance && ready(v.vote); });
        };
        if (std::any_of(m_reports.begin(), m_reports.end(), [&](Index i) { return m_trace.before(i, at) && says(m_trace[i].message()->agreement); })) return true;
        return std::any_of(m_story.events.begin(), m_story.events.end(), [&](Index i) {  // its own promise crosses no node
            const events::Record* record = m_trace[i].kind == EventKind::append ? m_trace[i].record() : nullptr;
            return record && m_trace[i].node == m_trace[at].node && i < at && record->kind == RecordKind::promised && says(record->agreement);
        });
    }

    // The branch beside this acceptor votes without a message.
    bool ready_here(NodeId node, Index until) const {
        if (std::any_of(m_story.prepared.begin(), m_story.prepared.end(), [&](const Written& w) { return w.node == node && w.append < until; })) return true;
        return m_trace.find_between(m_story, node, 0, until, [](const Event& event) { return event.kind == EventKind::vote && event.note() && event.note()->vote == Vote::read_only; }) != never;
    }

    void accepts(Index i, const events::Record& record) {
        const bool durable = m_trace.durable_at(i) != never;
        for (const events::InstanceVote& v : record.agreement->votes) {
            if (v.vote == Vote::none) continue;
            m_finding.exercised();
            if (v.ballot == 0 && ready(v.vote) && !m_voted_ready.contains(v.node) && !(m_trace[i].node == v.node && ready_here(v.node, i)))
                m_finding.broken(i, msg("%1 accepts prepared for %2 in ballot 0, but that branch never proposed it", m_trace[i].node.name(), v.node.name()));
            if (!durable) continue;
            auto& holders = m_accepted[{v.node, v.ballot}][ready(v.vote)];
            holders.insert(m_trace[i].node);
            if (holders.size() < m_quorum) continue;
            const auto [chosen, fresh] = m_chosen.try_emplace(v.node, v.vote);
            if (!fresh && ready(chosen->second) != ready(v.vote))
                m_finding.broken(i, msg("the instance of %1 chose %2 and %3", v.node.name(), value_of(chosen->second), value_of(v.vote)));
        }
    }

    // So far this instance has chosen prepared.
    bool prepared(NodeId instance) const {
        return std::any_of(m_accepted.begin(), m_accepted.end(), [&](const auto& entry) {
            const auto at = entry.second.find(true);
            return entry.first.first == instance && at != entry.second.end() && at->second.size() >= m_quorum;
        });
    }

    void commits(Index i) {
        for (const Enrolled& enrolled : m_story.enrolled) {
            m_finding.exercised();
            if (!prepared(enrolled.node)) m_finding.broken(i, msg("%1 is committed, but the instance of %2 has not chosen prepared", m_story.xid.short_text(), enrolled.node.name()));
        }
    }

    const Trace& m_trace;
    const Story& m_story;
    const std::size_t m_quorum;
    Finding& m_finding;
    std::set<NodeId> m_voted_ready;
    std::vector<Index> m_reports;
    std::map<Slot, Vote> m_proposed;
    std::map<Slot, std::map<bool, std::set<NodeId>>> m_accepted;  // durable
    std::map<NodeId, Vote> m_chosen;
    Index m_aborts = never;                                       // the first decision to abort
};

}  // namespace

void check_paxos(const Trace& trace, const CheckContext& context, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!rules_of(story.protocol).acceptors) continue;
        if (finding.can_judge(story)) Instances(trace, story, context.managers.size() / 2 + 1, finding).check();
    }
}

}  // namespace indoubt::checks
