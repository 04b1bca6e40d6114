// SPDX-License-Identifier: GPL-3.0-or-later
// What must be on disk before what is said.
#include <algorithm>

#include "base/text.h"
#include "verify/checks/checkers.h"
#include "verify/checks/etcd.h"
#include "verify/checks/raft.h"
#include "verify/checks/rules.h"

namespace indoubt::checks {

namespace {

// A record of this node that was durable before `until`, in the order of its own events.
template <class Fits>
bool durable_before(const std::vector<Written>& list, NodeId node, Index until, Fits&& fits) {
    return std::any_of(list.begin(), list.end(), [&](const Written& w) { return w.node == node && w.durable != never && w.durable < until && fits(*w.record); });
}

bool any(const events::Record&) { return true; }

auto branch_stands(RecordKind kind) {
    return [kind](const events::Record& r) { return r.kind == kind && !r.coordinator; };
}

// A COMMIT of the coordinator's half here. Where it is lazy the decision rests on what others hold: their own checkers look at that.
bool commits_before(const Story& story, NodeId node, Index until) {
    const bool elsewhere = rules_of(story.protocol).decides_elsewhere;
    return std::any_of(story.decisions.begin(), story.decisions.end(), [&](const Written& w) {
        const Index since = elsewhere ? w.append : w.durable;
        return w.node == node && w.record->coordinator && w.record->outcome == Outcome::commit && since != never && since < until;
    });
}

// An acceptor's state on disk that says as much: this ballot promised or a later one; and for a 2b these very votes in it.
bool accepted_before(const Story& story, const Event& event, Index until) {
    const events::Agreement& says = *event.message()->agreement;
    return durable_before(story.accepted, event.node, until, [&](const events::Record& record) {
        if (!record.agreement || record.agreement->ballot < says.ballot) return false;
        return event.message()->kind == MessageKind::phase_1b || (record.agreement->ballot == says.ballot && record.agreement->votes == says.votes);
    });
}

// The record that this message needs and its sender's log lacks; empty if none is missing.
Text unbacked(const Trace& trace, const Story& story, const Event& event, Index at) {
    const events::Message& message = *event.message();
    const auto commits = [](const events::Record& r) { return r.outcome == Outcome::commit; };
    const auto branch_settled = [](const events::Record& r) { return !r.coordinator; };
    const auto branch_commits = [](const events::Record& r) { return r.outcome == Outcome::commit && !r.coordinator; };
    switch (message.kind) {
        case MessageKind::vote_yes: return durable_before(story.prepared, event.node, at, any) ? Text() : msg("a durable PREPARED");
        case MessageKind::prepare: return durable_before(story.begins, event.node, at, any) ? Text() : msg("a durable BEGIN");
        case MessageKind::commit:
            if (message.presumed && rules_of(story.protocol).presumes_commit) return {};  // rests on what is not there
            if (message.to_manager || event.node != story.xid.coordinator)  // from the branch that led a termination
                if (durable_before(story.decisions, event.node, at, branch_commits) || durable_before(story.damages, event.node, at, commits)) return {};
            return commits_before(story, event.node, at) ? Text() : msg("a durable COMMIT decision");
        case MessageKind::ack: {
            if (durable_before(story.decisions, event.node, at, branch_settled) || durable_before(story.damages, event.node, at, any)) return {};
            const bool promised = durable_before(story.prepared, event.node, at, any);
            return !promised && rules_of(story.protocol).acks_abort ? Text() : msg("a durable outcome of the branch");  // nothing was ever promised here
        }
        case MessageKind::phase_1b: return accepted_before(story, event, at) ? Text() : msg("a durable promise");
        case MessageKind::phase_2b:
        case MessageKind::phase_2b_all: return accepted_before(story, event, at) ? Text() : msg("the durable state of the acceptor");
        case MessageKind::pre_commit: return durable_before(story.stands, event.node, at, [](const events::Record& r) { return r.coordinator; }) ? Text() : msg("a durable PRE-COMMITTED");
        case MessageKind::pre_commit_ack: return durable_before(story.stands, event.node, at, branch_stands(RecordKind::pre_committed)) ? Text() : msg("a durable PRE-COMMITTED of the branch");
        case MessageKind::moved:
        case MessageKind::state_report: {
            if (message.knowledge == events::Knowledge::pre_committed && !durable_before(story.stands, event.node, at, branch_stands(RecordKind::pre_committed)))
                return msg("a durable PRE-COMMITTED of the branch");
            if (message.knowledge == events::Knowledge::pre_aborted && !durable_before(story.stands, event.node, at, branch_stands(RecordKind::pre_aborted)))
                return msg("a durable PRE-ABORTED of the branch");
            const auto grants = [&](const events::Record& r) { return r.agreement && !r.coordinator && r.agreement->ballot >= message.agreement->ballot; };
            if (message.agreement && message.agreement->granted && message.agreement->ballot > 0 && !durable_before(story.stands, event.node, at, grants)) return msg("a durable ELECTED");
            [[fallthrough]];
        }
        case MessageKind::peer_answer:
            if (message.knowledge == events::Knowledge::refused) return durable_before(story.refused, event.node, at, any) ? Text() : msg("a durable NO vote");
            if (message.knowledge == events::Knowledge::committed) {
                const bool known = durable_before(story.decisions, event.node, at, branch_commits) || durable_before(story.damages, event.node, at, commits);
                // Where a branch's own COMMIT is lazy, its word rests on the coordinator's.
                const bool passed_on = !rules_of(story.protocol).acks_commit && std::any_of(story.decisions.begin(), story.decisions.end(), [&](const Written& w) {
                    return w.record->coordinator && w.record->outcome == Outcome::commit && w.durable != never && trace.before(w.durable, at);
                });
                return known || passed_on ? Text() : msg("a durable COMMIT of the branch");
            }
            return {};
        default: return {};
    }
}

bool claims(const Story& story, const events::Message& message) {
    switch (message.kind) {
        case MessageKind::prepare: return rules_of(story.protocol).collects;
        case MessageKind::vote_yes:
        case MessageKind::commit:
        case MessageKind::ack:
        case MessageKind::pre_commit:
        case MessageKind::pre_commit_ack:
        case MessageKind::moved: return true;
        case MessageKind::phase_1b:
        case MessageKind::phase_2b:
        case MessageKind::phase_2b_all: return message.agreement != nullptr;
        case MessageKind::state_report: return message.knowledge != events::Knowledge::unknown && message.knowledge != events::Knowledge::prepared;
        case MessageKind::peer_answer: return message.knowledge == events::Knowledge::refused || message.knowledge == events::Knowledge::committed;
        default: return false;
    }
}

}  // namespace

// 6. YES after a durable prepare; COMMIT and the client's answer after a durable decision; ACK after its durable record; presumed
// commit's PREPARE after a durable collecting record; Paxos 1b after the promise and 2b after the acceptor's state; a Raft vote after the term, an acknowledgement after the entries;
// what three-phase commit says of a stand or an election after its record.
void check_log_before_send(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!finding.can_judge(story, !story.prepared.empty())) continue;
        for (Index i : story.events) {
            const Event& event = trace[i];
            if (event.kind == EventKind::answer && event.note() && event.note()->outcome == Outcome::commit && story.updaters() > 0) {
                finding.exercised();
                if (!commits_before(story, event.node, i)) finding.broken(i, msg("the client of %1 receives COMMIT before the decision "
                                                                                 "is durable", story.xid.short_text()));
            }
            if (event.kind != EventKind::send || !event.message() || !claims(story, *event.message())) continue;
            finding.exercised();
            if (const Text missing = unbacked(trace, story, event, i); !missing.empty())
                finding.broken(i, msg("%1 sends %2 for %3 before %4", event.node.name(), word(event.message()->kind), story.xid.short_text(), missing));
        }
    }
    Finding rules(trace);  // reported by check_raft
    if (trace.whole()) watch_raft(trace, RaftStory(trace), rules, finding);
    if (traces_store(trace)) check_stored_commits(trace, finding);
}

// 8. END of a commit only after the ACK of every updater; only then is "unknown means abort" sound.
void check_forgetting(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        for (const Written& end : story.ends) {
            if (end.record->outcome != Outcome::commit || !rules_of(story.protocol).acks_commit) continue;
            if (!finding.can_judge(story)) break;
            for (const Enrolled& enrolled : story.enrolled) {
                if (!enrolled.updater) continue;
                finding.exercised();
                const auto acknowledges = [&](const Event& event) {
                    return receives(event, MessageKind::ack) && event.message()->from == enrolled.node;
                };
                // Where several managers may collect them, one tells the others.
                const bool elsewhere = rules_of(story.protocol).decides_elsewhere &&
                                       std::any_of(story.events.begin(), story.events.end(), [&](Index i) { return acknowledges(trace[i]) && trace.before(i, end.append); });
                // A branch tells the manager on its own node without a message: its durable COMMIT is its ACK. Another manager hears of it
                // by that one's word that all is done.
                const bool told = enrolled.node == end.node || std::any_of(story.events.begin(), story.events.end(), [&](Index i) {
                    const events::Message* message = trace[i].kind == EventKind::send ? trace[i].message() : nullptr;
                    return message && message->kind == MessageKind::learned && message->from == enrolled.node && message->agreement && message->agreement->granted && trace.before(i, end.append);
                });
                const bool at_home = told && std::any_of(story.decisions.begin(), story.decisions.end(), [&](const Written& w) {
                    return w.node == enrolled.node && !w.record->coordinator && w.record->outcome == Outcome::commit && w.durable != never && trace.before(w.durable, end.append);
                });
                const Index ack = trace.find_between(story, end.node, 0, end.append, acknowledges);
                if (ack == never && !elsewhere && !at_home) finding.broken(end.append, msg("%1 forgets %2 without the ACK of %3", end.node.name(), story.xid.short_text(), enrolled.node.name()));
            }
        }
    }
}

// 8. END of an abort only after the ACK of every YES voter; only then is "unknown means commit" sound. A YES voter that turns a repeated
// PREPARE away has ended it too, for a prepared branch would repeat its YES: what it told the coordinator before was lost.
void check_abort_forgetting(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!rules_of(story.protocol).acks_abort) continue;
        for (const Written& end : story.ends) {
            if (end.record->outcome != Outcome::abort) continue;
            if (!finding.can_judge(story)) break;
            for (const Written& prepared : story.prepared) {  // also one that prepares later: it will find nobody who knows
                if (prepared.durable == never) continue;
                finding.exercised();
                const Index ack = trace.find_between(story, end.node, 0, end.append, [&](const Event& event) {
                    const events::Message* message = event.kind == EventKind::receive ? event.message() : nullptr;
                    if (!message || message->from != prepared.node) return false;
                    return message->kind == MessageKind::ack || message->kind == MessageKind::vote_no;
                });
                if (ack == never) finding.broken(end.append, msg("%1 forgets %2 without the ACK of %3", end.node.name(), story.xid.short_text(), prepared.node.name()));
            }
        }
    }
}

}  // namespace indoubt::checks
