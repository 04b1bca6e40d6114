// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/folding.h"
#include "lessons/course/playback.h"

#include <algorithm>
#include <tuple>
#include <vector>

namespace indoubt::lessons {

namespace {

using events::EventKind;
using events::MessageKind;
using MoveKind = simulation::PlannedMove::Kind;

// What happens to a message, and everything about it that a reader could tell apart.
auto occurrence(EventKind what, const events::Message& message) {
    static const events::Agreement nothing;
    const events::Agreement& body = message.agreement ? *message.agreement : nothing;
    return std::tuple(what, message.kind, message.from, message.to, message.xid, message.knowledge, body.ballot, body.index, body.granted,
                      body.entries.size(), message.kind == MessageKind::raft_vote ? body.attempt : 0);
}

bool is_heartbeat(const events::Message& message, bool answers_heartbeat) {
    if (message.kind == MessageKind::raft_append) return message.agreement->entries.empty();
    return message.kind == MessageKind::raft_append_reply && (answers_heartbeat || message.agreement->attempt == 1);
}

bool is_effect(const events::Event& event) {
    return !event.message() && event.kind != EventKind::timer && event.kind != EventKind::ask && event.kind != EventKind::note;
}

// A message to a node that is down is dropped by a default move.
bool can_be_folded(const simulation::MoveRecord& record) {
    const simulation::PlannedMove& move = record.offered.move;
    if (move.kind == MoveKind::drop) return !std::ranges::find(record.nodes, move.node, &simulation::NodeSituation::node)->up;
    return move.kind == MoveKind::deliver || move.kind == MoveKind::timer;
}

}  // namespace

Folding fold_repetitions(const simulation::Stepper& stepper, bool keep_last_move) {
    const auto& trace = stepper.trace();
    const auto& history = stepper.history();
    Folding folding;
    std::set<std::size_t> heartbeats;  // The sends that are heartbeats of Raft, their replies, or probes for a leader.
    std::vector<bool> kept(history.size());
    std::set<decltype(occurrence({}, {}))> seen;
    std::set<std::tuple<base::NodeId, std::uint64_t, events::Outcome>> leads;
    const auto is_first = [&](EventKind what, std::size_t send) {
        return !heartbeats.contains(send) && seen.insert(occurrence(what, *trace[send].message())).second;
    };
    for (std::size_t i = 0; i < history.size(); ++i) {
        const simulation::OfferedMove& made = history[i].offered;
        const auto received = static_cast<std::size_t>(made.sent);
        const bool is_last = keep_last_move && i + 1 == history.size();
        if (made.move.kind == MoveKind::crash || made.move.kind == MoveKind::restart || made.move.kind >= MoveKind::partition) {
            seen.clear();
            leads.clear();
        }
        kept[i] = made.sent >= 0 && is_first(made.move.kind == MoveKind::drop ? EventKind::drop : EventKind::receive, received);
        kept[i] = kept[i] || is_last || !can_be_folded(history[i]);
        for (std::size_t at = history[i].first_event; at < history[i].end_event; ++at) {
            if (trace[at].kind != EventKind::send) {
                // A node of 3PC without a quorum takes the lead again and again.
                const bool repeats = trace[at].kind == EventKind::elect &&
                                     !leads.emplace(trace[at].node, trace[at].note()->count, trace[at].note()->outcome).second;
                kept[i] = kept[i] || (is_effect(trace[at]) && !repeats);
                continue;
            }
            if (is_heartbeat(*trace[at].message(), heartbeats.contains(received))) heartbeats.insert(at);
            if (is_first(EventKind::send, at) || is_last)
                kept[i] = true;
            else
                folding.sends.insert(at);
        }
    }
    std::set<std::size_t> needed;
    for (std::size_t i = history.size(); i-- > 0;) {
        const auto cause = needed.lower_bound(history[i].first_event);
        if (!kept[i] && (cause == needed.end() || *cause >= history[i].end_event)) {
            folding.moves.insert(i);
        } else if (history[i].offered.sent >= 0) {
            needed.insert(static_cast<std::size_t>(history[i].offered.sent));
            folding.sends.erase(static_cast<std::size_t>(history[i].offered.sent));
        }
    }
    return folding;
}

std::size_t fold_to_main_events(const simulation::Stepper& stepper, Folding& folding) {
    const auto& history = stepper.history();
    std::size_t main_moves = 0;
    for (std::size_t i = 0; i < history.size(); ++i) {
        const simulation::PlannedMove& move = history[i].offered.move;
        const bool inquires =
            move.kind == MoveKind::deliver && (move.message == MessageKind::inquiry || move.message == MessageKind::undecided);
        if (inquires || (move.kind == MoveKind::drop && can_be_folded(history[i])))
            folding.sends.insert(static_cast<std::size_t>(history[i].offered.sent));
        if (move.kind == MoveKind::timer && move.timer == commit::TimerKind::inquiry) folding.moves.insert(i);
        const auto node = std::ranges::find(history[i].nodes, move.node, &simulation::NodeSituation::node);
        const bool routine = move.kind == MoveKind::sync || can_be_folded(history[i]);
        if (!routine || node->role == simulation::NodeSituation::Role::participant) main_moves = i + 1;
    }
    return all_branches_finished(stepper.situation()) ? main_moves : history.size();
}

}  // namespace indoubt::lessons
