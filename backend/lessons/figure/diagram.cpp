// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/diagram.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "engine/commit/etcd/store.h"
#include "events/notes.h"
#include "lessons/figure/folding.h"

namespace indoubt::lessons {

namespace {

using events::Event;
using events::EventKind;
using events::MessageKind;
using events::RecordKind;
using simulation::NodeSituation;
using simulation::Progress;
using MoveKind = simulation::PlannedMove::Kind;

// Distances along the order axis.
constexpr double flight = 1.7, next_arrival = 0.45, next_mark = 0.9, overtaken = 0.25;

Ink outcome_ink(events::Outcome outcome) {
    return outcome == events::Outcome::commit ? Ink::commit : outcome == events::Outcome::abort ? Ink::abort : Ink::text;
}

bool is_etcd_rejection(const events::Message& message) {
    const auto reply = commit::etcd::reply_in(message);
    return reply && reply->operation == commit::etcd::Operation::append && reply->head && reply->head->closed &&
           reply->head->batch < reply->batch;
}

Ink message_ink(const events::Message& message) {
    if (events::is_etcd(message.kind)) return is_etcd_rejection(message) ? Ink::blocked : Ink::text;
    if (message.kind == MessageKind::commit || message.knowledge == events::Knowledge::committed) return Ink::commit;
    if (message.kind == MessageKind::raft_vote && !message.agreement->granted) return Ink::abort;
    const bool aborts = message.kind == MessageKind::abort || message.knowledge == events::Knowledge::aborted;
    return aborts || message.kind == MessageKind::vote_no ? Ink::abort : Ink::text;
}

Text message_name(const events::Message& message) {
    Text name = simulation::message_word(message);
    if (is_etcd_rejection(message)) return msg("%1: %2", name, msg("rejected"));
    if (Text purpose = simulation::raft_purpose(message); !purpose.empty()) return purpose;
    if (message.kind == MessageKind::raft_append)
        return message.agreement->entries.size() == 1 ? msg("append entry %1", message.agreement->index + 1) : msg("append entries");
    if (message.kind == MessageKind::raft_append_reply) return msg("has entry %1", message.agreement->index);
    if (message.presumed && message.kind != MessageKind::ack) return msg("presumed %1", name);
    const bool tells_state = message.kind == MessageKind::peer_answer || message.kind == MessageKind::state_report;
    return tells_state ? msg("%1: %2", name, base::term(events::word(message.knowledge))) : name;
}

std::vector<NodeSituation> lanes_of(const simulation::Stepper& stepper, std::vector<base::NodeId> side) {
    for (const simulation::MoveRecord& record : stepper.history())
        if (record.offered.move.kind == MoveKind::partition) side = record.offered.move.side;
    std::vector<NodeSituation> lanes = stepper.situation().nodes;
    const bool first_inside = std::ranges::count(side, lanes.front().node) > 0;
    std::ranges::stable_partition(lanes,
                                  [&](const NodeSituation& lane) { return (std::ranges::count(side, lane.node) > 0) == first_inside; });
    if (const auto& client = stepper.situation().client) lanes.insert(lanes.begin(), *client);
    return lanes;
}

// Reads the trace once, move by move.
class DiagramBuilder {
  public:
    DiagramBuilder(const simulation::Stepper& stepper, const FigureOptions& options)
        : m_stepper(stepper),
          m_nodes(lanes_of(stepper, options.coming_partition)),
          m_folding(fold_repetitions(stepper, !options.overview)),
          m_current_from(options.current_from),
          m_hide(options.hide_answer),
          m_overview(options.overview),
          m_lanes(m_nodes.size()) {}

    Diagram build() {
        const auto& trace = m_stepper.trace();
        const auto& history = m_stepper.history();
        for (const Event& event : trace) {
            if (event.kind == EventKind::durable && !event.causes.empty()) m_on_disk.insert(event.causes.front());
            if (event.kind == EventKind::submit && event.note() && event.note()->payment)
                m_references[event.xid] = events::best_reference(*event.note()->payment);
        }
        // The figure omits the start of the nodes and the opening of the accounts.
        const std::size_t first_move = history.empty() ? trace.size() : history.front().first_event;
        std::size_t begin = 0;
        while (begin < first_move && trace[begin].kind != EventKind::submit && trace[begin].kind != EventKind::crash) ++begin;
        m_recency = history.empty() ? Recency::last_move : m_current_from == 0 ? Recency::current : Recency::earlier;
        read_events(begin, first_move);
        // Unforced writes often end a page, but they are not what it is about.
        std::size_t end = history.size();
        while (end > 1 && end - 1 > m_current_from && only_writes_lazily(history[end - 1])) --end;
        m_diagram.main_events_only = m_overview && std::ranges::count(m_nodes, NodeSituation::Role::manager, &NodeSituation::role) > 0;
        const std::size_t drawn = m_diagram.main_events_only ? fold_to_main_events(m_stepper, m_folding) : history.size();
        for (std::size_t i = 0; i < drawn; ++i) {
            m_recency = i + 1 == end && !m_overview ? Recency::last_move : i >= m_current_from ? Recency::current : Recency::earlier;
            if (i == m_current_from) m_diagram.current_begin = m_diagram.length;
            m_moves = i + 1;
            m_folded = m_folding.moves.contains(i) && m_recency != Recency::last_move;
            read_move(history[i]);
        }
        if (m_current_from >= history.size()) m_diagram.current_begin = m_diagram.length;
        if (drawn == history.size()) add_undelivered();
        m_diagram.lanes = m_nodes;
        m_diagram.folded_moves = m_folding.moves.size();
        return std::move(m_diagram);
    }

  private:
    enum Track : std::uint8_t { state_track, wait_track, stall_track, partition_track };
    struct Lane {
        double at = 0;  // of its latest event
        double down_since = 0;
        double lost_at = 0;  // where the latest message to it was lost
        std::array<std::optional<std::size_t>, 4> open_bands;
        std::optional<DiagramMark> writing;  // a forced write that has begun and is not drawn yet
        std::string lazy_record;             // the latest record that was not forced
    };
    struct Sent {
        std::size_t event = 0;
        double at = 0;
        Recency recency = Recency::earlier;
        bool received = false, dropped = false;
        std::optional<Barrier> barrier = {};
    };
    struct Queued {
        simulation::ClientEvent send;
        double at = 0;
        Recency recency = Recency::earlier;
        bool received = false;
    };

    bool only_writes_lazily(const simulation::MoveRecord& record) const {
        const auto made = std::span(m_stepper.trace()).subspan(record.first_event, record.end_event - record.first_event);
        return record.offered.move.kind == MoveKind::sync && std::ranges::count(made, EventKind::durable, &Event::kind) == 0 &&
               record.client_effects.empty();
    }

    std::size_t lane_of(base::NodeId node) const {
        const auto found = std::ranges::find(m_nodes, node, &NodeSituation::node);
        return found == m_nodes.end() ? 0 : static_cast<std::size_t>(found - m_nodes.begin());
    }

    bool names_payments() const { return m_references.size() > 1 || m_stepper.plan().client; }

    Text of_payment(const base::Xid& xid, const Text& text) const {
        const auto found = m_references.find(xid);
        return !names_payments() || found == m_references.end() ? text : msg("%1 (%2)", text, found->second);
    }

    double move_to(std::size_t lane, double at) {
        m_lanes[lane].at = m_latest = std::max(m_lanes[lane].at, at);
        m_diagram.length = std::max(m_diagram.length, m_latest);
        return m_latest;
    }

    // The position of something that this move draws, if the causes alone would put it at `earliest`.
    double in_order(double earliest) {
        const double at =
            earliest < m_earlier_moves_end - 0.001 ? m_earlier_moves_end + overtaken : std::max(earliest, m_earlier_moves_end);
        m_drawn_end = std::max(m_drawn_end, at);
        return at;
    }

    void mark(std::size_t lane, double gap, Symbol symbol, Ink ink, Text label) {
        m_diagram.marks.push_back(
            {lane, move_to(lane, in_order(m_lanes[lane].at + gap)), symbol, ink, std::move(label), m_recency, m_moves});
        if (ink == Ink::fault && !m_diagram.first_failure) m_diagram.first_failure = m_latest;
    }

    // An external event has no cause in the figure, so it is placed to the right of all earlier events.
    void outside_mark(std::size_t lane, Symbol symbol, Ink ink, Text label) {
        const bool first = m_diagram.marks.empty() && m_diagram.arrows.empty();
        const double gap = first ? 0 : std::max(next_mark, m_diagram.length + next_arrival - m_lanes[lane].at);
        mark(lane, gap, symbol, ink, std::move(label));
    }

    void read_move(const simulation::MoveRecord& record) {
        const simulation::PlannedMove& move = record.offered.move;
        const std::size_t lane = lane_of(move.node);
        m_synced = false;
        m_earlier_moves_end = m_drawn_end;
        m_latest = m_lanes[lane].at;
        if (!m_folded && move.kind == MoveKind::timer) show_stalled_writes();
        if (Sent* sent = move.kind == MoveKind::drop ? find_sent(record.offered.sent) : nullptr) drop(*sent);
        if (move.kind == MoveKind::report) {
            const std::string other = move.other.name();
            outside_mark(lane, Symbol::warning, record.offered.mistaken ? Ink::fault : Ink::text,
                         record.offered.mistaken   ? msg("wrongly suspects %1", other)
                         : m_nodes[lane].term != 0 ? msg("no heartbeat from %1", other)
                                                   : msg("learns that %1 is down", other));
        }
        if (move.kind == MoveKind::partition || move.kind == MoveKind::heal) {
            const double at = in_order(m_diagram.length + next_arrival);
            if (!m_diagram.first_failure) m_diagram.first_failure = at;
            for (std::size_t i = 0; i < m_lanes.size(); ++i) move_to(i, at);
        }
        for (const simulation::ClientEvent& event : record.client_causes) read_client_event(event);
        read_events(record.first_event, record.end_event);
        for (const simulation::ClientEvent& event : record.client_effects) read_client_event(event);
        if (m_stepper.plan().client)
            set_band(0, wait_track, record.money_in_transit.empty() ? std::nullopt : std::optional(BandStyle::transit),
                     record.money_in_transit);
        if (m_recency == Recency::last_move) label_last_move(record.offered);
        read_states(record.nodes);
        follow_barriers(record.nodes);
    }

    void read_client_event(const simulation::ClientEvent& event) {
        using Kind = simulation::ClientEvent::Kind;
        const std::size_t lane = lane_of(event.node);
        const Ink ink = m_hide && event.kind == Kind::note ? Ink::text : ink_of(event.line.tone);
        switch (event.kind) {
            case Kind::send:
                m_queued[event.message] = {event, move_to(lane, in_order(m_lanes[lane].at)), m_recency};
                if (m_recency == Recency::last_move && event.node == simulation::client_node) mark(lane, 0, Symbol::dot, ink, msg("sends"));
                return;
            case Kind::receive:
            case Kind::receive_copy: {
                Queued& queued = m_queued.at(event.message);
                move_to(lane, add_queued_arrow(queued, std::exchange(queued.received, true) ? Fate::duplicate : Fate::delivered));
                if (event.kind == Kind::receive) m_queued.erase(event.message);
                return;
            }
            case Kind::note:
                mark(lane, next_arrival, Symbol::decision, ink, event.line.text);
                m_diagram.marks.back().recency = std::min(m_recency, Recency::current);  // An earlier read still explains the total.
                return;
            case Kind::write:
                return mark(lane, next_arrival, Symbol::forced_write, ink, event.line.text);
            case Kind::timeout:
                return outside_mark(lane, Symbol::timeout, ink, event.line.text);
            case Kind::crash:
                outside_mark(lane, Symbol::crash, Ink::fault, event.line.text);
                return set_band(lane, state_track, BandStyle::down, msg("down"));
            case Kind::restart:
                outside_mark(lane, Symbol::restart, ink, event.line.text);
                return set_band(lane, state_track, {}, {});
        }
    }

    // Returns where the arrow ends.
    double add_queued_arrow(const Queued& queued, Fate fate) {
        const std::size_t to = lane_of(queued.send.to);
        double arrives = std::max(queued.at + flight, m_lanes[to].at + next_arrival);
        if (fate != Fate::pending) arrives = in_order(arrives);
        const Text& name = queued.send.line.text;
        const bool repeats = fate == Fate::duplicate || (fate == Fate::pending && queued.received);
        m_diagram.arrows.push_back({lane_of(queued.send.node),
                                    to,
                                    queued.at,
                                    arrives,
                                    fate,
                                    ink_of(queued.send.line.tone),
                                    repeats ? msg("%1 (duplicate)", name) : name,
                                    fate == Fate::pending ? queued.recency : m_recency,
                                    {},
                                    m_moves});
        return arrives;
    }

    // A disk stalls if a node times out before a forced write has finished.
    void show_stalled_writes() {
        for (std::size_t i = 0; i < m_lanes.size(); ++i) {
            Lane& lane = m_lanes[i];
            if (!lane.writing) continue;
            if (lane.writing->symbol != Symbol::none) m_diagram.marks.push_back(*lane.writing);
            if (!lane.open_bands[stall_track]) {
                lane.open_bands[stall_track] = m_diagram.bands.size();
                m_diagram.bands.push_back({i, lane.writing->at, 0, BandStyle::stalled, msg("waiting for the disk")});
            }
            lane.writing.reset();
        }
    }

    void follow_barriers(const std::vector<NodeSituation>& nodes) {
        std::erase_if(m_in_transit, [](const Sent* sent) { return sent->received || sent->dropped; });
        for (Sent* sent : m_in_transit) {
            const events::Message& message = *m_stepper.trace()[sent->event].message();
            const bool separated =
                std::ranges::count(std::ranges::find(nodes, message.from, &NodeSituation::node)->unreachable, message.to) > 0;
            if (!separated && sent->barrier && !sent->barrier->lifted)
                sent->barrier->lifted = std::max(m_drawn_end, sent->barrier->reached);
            if (!separated || (sent->barrier && !sent->barrier->lifted)) continue;
            const std::size_t from = lane_of(message.from);
            const bool downwards = from < lane_of(message.to);
            std::size_t lane = downwards ? from : from - 1;
            while (!m_lanes.at(lane).open_bands[partition_track]) lane = downwards ? lane + 1 : lane - 1;
            sent->barrier = Barrier{
                lane, std::max(sent->at + flight / 2, m_diagram.bands[*m_lanes[lane].open_bands[partition_track]].begin + overtaken)};
            if (!m_folding.sends.contains(sent->event)) m_diagram.length = std::max(m_diagram.length, sent->barrier->reached);
        }
    }

    // A move that would leave no trace in the picture is still shown while it is the last one.
    void label_last_move(const simulation::OfferedMove& offered) {
        if (std::ranges::count(m_diagram.marks, Recency::last_move, &DiagramMark::recency) > 0) return;
        if (std::ranges::count(m_diagram.arrows, Recency::last_move, &DiagramArrow::recency) > 0) return;
        const std::size_t lane = lane_of(offered.move.node);
        if (offered.move.kind == MoveKind::sync && !m_lanes[lane].lazy_record.empty())
            return mark(lane, next_arrival, Symbol::lazy_write, Ink::text, msg("%1, not forced", m_lanes[lane].lazy_record));
        if (offered.move.kind == MoveKind::heal) return mark(lane, 0, Symbol::none, Ink::text, msg("faults removed"));
        if (offered.move.kind != MoveKind::partition) return mark(lane, next_arrival, Symbol::dot, Ink::text, offered.label);
        std::vector<Text> side;
        for (const base::NodeId node : offered.move.side) side.push_back(base::verbatim(node.name()));
        mark(lane_of(offered.move.side.front()), 0, Symbol::none, Ink::fault, msg("%1 cut off", base::join_and(side)));
    }

    void read_events(std::size_t begin, std::size_t end) {
        for (std::size_t i = begin; i < end; ++i) {
            const Event& event = m_stepper.trace()[i];
            if (event.message()) {
                read_message(event, i);
            } else if (event.record()) {
                read_record(event);
            } else if (event.note() && (event.kind != EventKind::decide || !decision_is_superseded(i, end))) {
                read_note(event, *event.note());
            }
        }
    }

    // A decision is not drawn if its log record shows the same, or if a crash came before it was logged.
    bool decision_is_superseded(std::size_t decide, std::size_t end) const {
        const auto& trace = m_stepper.trace();
        for (std::size_t i = decide + 1; i < end; ++i) {
            if (trace[i].node != trace[decide].node) continue;
            if (trace[i].kind == EventKind::send) return false;
            if (trace[i].kind == EventKind::crash || (trace[i].record() && trace[i].record()->kind == RecordKind::decision)) return true;
        }
        return false;
    }

    bool hides_decisions_of(std::size_t lane) const { return m_hide && !m_nodes[lane].up; }

    Sent* find_sent(const events::EventRef& send) {
        const auto found = m_sent.find(send);
        return found == m_sent.end() ? nullptr : &found->second;
    }
    Sent* find_sent(int event) { return event < 0 ? nullptr : find_sent(m_stepper.trace()[static_cast<std::size_t>(event)].ref()); }

    void read_message(const Event& event, std::size_t index) {
        const std::size_t lane = lane_of(event.node);
        if (event.kind == EventKind::send) {
            if (!m_folding.sends.contains(index)) move_to(lane, in_order(m_lanes[lane].at));
            m_in_transit.push_back(&(m_sent[event.ref()] = {index, m_lanes[lane].at, m_recency}));
            return;
        }
        Sent* sent = event.causes.empty() ? nullptr : find_sent(event.causes.front());
        if (!sent) return;
        if (event.kind == EventKind::drop) drop(*sent);
        if (event.kind != EventKind::receive) return;
        if (add_arrow(*sent, sent->received ? Fate::duplicate : Fate::delivered, m_recency)) move_to(lane, m_diagram.arrows.back().arrives);
        sent->received = true;
    }

    void drop(Sent& sent) {
        if (!sent.dropped) add_arrow(sent, Fate::lost, m_recency == Recency::last_move ? m_recency : sent.recency);
        sent.dropped = true;
    }

    bool add_arrow(const Sent& sent, Fate fate, Recency recency) {
        const Event& send = m_stepper.trace()[sent.event];
        const events::Message& message = *send.message();
        const std::size_t from = lane_of(message.from), to = lane_of(message.to);
        if (from == to || m_folding.sends.contains(sent.event)) return false;
        Ink ink = message_ink(message);
        Text name = message_name(message);
        if (ink != Ink::text && !sent.received && fate != Fate::delivered && hides_decisions_of(from)) {
            name = base::verbatim("?");
            ink = Ink::text;
        }
        name = of_payment(send.xid, name);
        if (fate == Fate::lost) name = msg("%1 lost", name);
        if (fate == Fate::duplicate || (fate == Fate::pending && sent.received)) name = msg("%1 (duplicate)", name);
        double arrives = std::max(sent.at + flight, m_lanes[to].at + next_arrival);
        if (fate == Fate::lost) arrives = std::max(sent.at + flight, m_lanes[to].down_since + next_arrival);
        std::optional<Barrier> barrier = sent.barrier;
        if (barrier && fate == Fate::pending) barrier->lifted.reset();  // It is drawn where it waits until it is delivered.
        if (barrier) arrives = barrier->lifted ? std::max(arrives, *barrier->lifted + flight / 2) : barrier->reached;
        if (fate == Fate::delivered || fate == Fate::duplicate) arrives = in_order(arrives);
        if (fate == Fate::lost) m_lanes[to].lost_at = std::max(m_lanes[to].lost_at, arrives);
        m_diagram.arrows.push_back({from, to, sent.at, arrives, fate, ink, std::move(name), recency, sent.event, m_moves, barrier});
        return true;
    }

    void add_undelivered() {
        const std::set<std::size_t> pending(m_stepper.situation().in_flight.begin(), m_stepper.situation().in_flight.end());
        // A message that a fault holds back is not in flight, but it may still arrive.
        for (const auto& [send, sent] : m_sent)
            if (pending.contains(sent.event) || (!sent.received && !sent.dropped)) add_arrow(sent, Fate::pending, sent.recency);
        for (const auto& [number, queued] : m_queued) add_queued_arrow(queued, Fate::pending);
        for (const DiagramArrow& arrow : m_diagram.arrows) m_diagram.length = std::max(m_diagram.length, arrow.arrives);
    }

    void read_record(const Event& event) {
        const events::Record& record = *event.record();
        if (record.kind == RecordKind::damage || record.kind == RecordKind::incarnation || record.kind == RecordKind::order ||
            record.kind == RecordKind::account)
            return;
        const std::size_t lane = lane_of(event.node);
        const bool decision = record.kind == RecordKind::decision;
        if (decision && hides_decisions_of(lane)) return;
        const Text name = of_payment(event.xid, base::verbatim(simulation::record_word(record)));
        const Ink ink = decision ? outcome_ink(record.outcome) : Ink::text;
        if (event.kind == EventKind::durable) {
            mark(lane, std::exchange(m_synced, true) ? 0 : next_mark, Symbol::forced_write, ink, msg("logs %1", name));
            end_stall(lane);
        } else if (event.kind == EventKind::append && event.durable) {
            const bool finishes = m_on_disk.contains(event.ref());
            if (!finishes) mark(lane, next_mark, Symbol::unfinished_write, ink, msg("writing %1", name));
            const Symbol symbol = finishes ? Symbol::unfinished_write : Symbol::none;
            m_lanes[lane].writing = {
                lane, std::max(m_lanes[lane].at, m_earlier_moves_end), symbol, ink, msg("writing %1", name), m_recency, m_moves};
        } else if (event.kind == EventKind::append && !event.durable) {
            m_lanes[lane].lazy_record = simulation::record_word(record);
            if (decision) mark(lane, next_arrival, Symbol::lazy_write, ink, msg("%1, not forced", name));
        }
    }

    void end_stall(std::size_t lane) {
        m_lanes[lane].writing.reset();
        set_band(lane, stall_track, {}, {});
    }

    void read_note(const Event& event, const events::Note& note) {
        const std::size_t lane = lane_of(event.node);
        const auto about = [&](const Text& text) { return of_payment(event.xid, text); };
        switch (event.kind) {
            case EventKind::submit:
                return outside_mark(lane, Symbol::dot, Ink::text, msg("payment %1", m_references[event.xid]));
            case EventKind::vote:
                if (note.vote != events::Vote::no) return;
                return mark(lane, next_arrival, Symbol::dot, Ink::abort, about(msg("votes %1", events::word(note.vote))));
            case EventKind::decide:
                if (hides_decisions_of(lane)) return;
                return mark(lane, next_mark, Symbol::decision, outcome_ink(note.outcome),
                            about(msg("decides %1", events::word(note.outcome))));
            case EventKind::apply:
                if (hides_decisions_of(lane)) return;
                mark(lane, 0, Symbol::none, Ink::commit,
                     base::verbatim((note.amount.minor > 0 ? "+" : "") + amount_text(note.amount, m_stepper.situation())));
                m_diagram.marks.back().recency = std::max(m_recency, Recency::current);
                return;
            case EventKind::timer:
                if (m_folded) return;
                return outside_mark(lane, Symbol::timeout, Ink::text, about(msg("%1 timeout", note.text)));
            case EventKind::crash:
                outside_mark(lane, Symbol::crash, Ink::fault, msg("crashes"));
                m_lanes[lane].down_since = m_latest;
                end_stall(lane);
                set_band(lane, wait_track, {}, {});
                return set_band(lane, state_track, BandStyle::down, msg("down"));
            case EventKind::restart:
                m_diagram.length = std::max(m_diagram.length, m_lanes[lane].lost_at);  // those messages found the node down
                outside_mark(lane, Symbol::restart, Ink::text, msg("restarts"));
                return set_band(lane, state_track, {}, {});
            case EventKind::suspend:
                outside_mark(lane, Symbol::warning, Ink::fault, msg("pauses"));
                return set_band(lane, stall_track, BandStyle::stalled, msg("paused"));
            case EventKind::resume:
                outside_mark(lane, Symbol::restart, Ink::text, msg("resumes"));
                return set_band(lane, stall_track, {}, {});
            case EventKind::elect:
                if (note.outcome == events::Outcome::commit || m_folded) return;
                return mark(lane, next_mark, Symbol::decision, Ink::text,
                            note.outcome == events::Outcome::abort ? msg("steps down") : msg("takes the lead"));
            case EventKind::order:
                if (!note.order) return;
                return outside_mark(lane, Symbol::action, Ink::fault, about(msg("operator: %1", events::as_given(*note.order).action)));
            case EventKind::damage:
                if (m_hide) return;
                return mark(lane, next_mark, Symbol::warning, Ink::blocked, about(msg("heuristic damage")));
            case EventKind::refuse:
                return mark(lane, next_mark, Symbol::warning, Ink::abort, about(msg("rejected")));
            default:
                return;
        }
    }

    // Ends the band on this track and begins another, unless it is the same.
    void set_band(std::size_t lane, Track track, std::optional<BandStyle> style, const Text& label) {
        auto& open = m_lanes[lane].open_bands[track];
        if (open ? m_diagram.bands[*open].style == style && m_diagram.bands[*open].label == label : !style) return;
        const double cause = m_latest, at = move_to(lane, cause);
        m_latest = cause;
        if (open) {
            m_diagram.bands[*open].end = at;
            m_diagram.bands[*open].open = false;
        }
        open.reset();
        if (!style) return;
        open = m_diagram.bands.size();
        m_diagram.bands.push_back({lane, at, at, *style, label});
    }

    void read_states(const std::vector<NodeSituation>& nodes) {
        for (std::size_t lane = m_lanes.size() - nodes.size(); lane < m_lanes.size(); ++lane) {  // The client has the first lane.
            const NodeSituation& node = *std::ranges::find(nodes, m_nodes[lane].node, &NodeSituation::node);
            const bool cut = lane + 1 < m_lanes.size() && std::ranges::count(node.unreachable, m_nodes[lane + 1].node) > 0;
            set_band(lane, partition_track, cut ? std::optional(BandStyle::partition) : std::nullopt, msg("partition"));
            if (node.up && node.role == NodeSituation::Role::participant) read_payments(lane, node);
        }
    }

    void read_payments(std::size_t lane, const NodeSituation& node) {
        std::vector<Text> in_doubt, waiting;
        std::optional<BandStyle> style;
        for (const simulation::PaymentAtNode& payment : node.payments) {
            const auto named = [&](const Text& text) { return !names_payments() ? text : msg("%1 (%2)", text, payment.reference); };
            if (payment.progress == Progress::waiting_for_lock) waiting.push_back(named(simulation::progress_text(payment.progress)));
            if (!simulation::is_in_doubt(payment.progress) || payment.heuristic != events::Heuristic::none) continue;
            const bool blocked = payment.blocked && !m_hide;
            in_doubt.push_back(named(blocked ? msg("blocked") : msg("in doubt")));
            if (style != BandStyle::blocked) style = blocked ? BandStyle::blocked : BandStyle::in_doubt;
        }
        Text label = base::join(in_doubt);
        if (!m_hide && !names_payments() && !node.payments.empty() && node.payments.front().progress >= Progress::committed) {
            style = node.payments.front().progress == Progress::committed ? BandStyle::committed : BandStyle::aborted;
            label = {};
        }
        set_band(lane, state_track, style, label);
        set_band(lane, wait_track, waiting.empty() ? std::nullopt : std::optional(BandStyle::lock_wait), base::join(waiting));
    }

    const simulation::Stepper& m_stepper;
    const std::vector<NodeSituation> m_nodes;
    Folding m_folding;
    std::size_t m_current_from;
    bool m_hide, m_overview;
    Diagram m_diagram;
    std::vector<Lane> m_lanes;
    std::map<events::EventRef, Sent> m_sent;
    std::set<events::EventRef> m_on_disk;  // the appends that became durable
    std::map<base::Xid, std::string> m_references;
    std::vector<Sent*> m_in_transit;
    std::map<std::size_t, Queued> m_queued;  // the client's messages
    double m_drawn_end = 0;                  // the position of the latest mark, send or arrival
    // Of the move that is being read:
    std::size_t m_moves = 0;
    bool m_folded = false;
    double m_earlier_moves_end = 0;
    Recency m_recency = Recency::earlier;
    double m_latest = 0;    // the position of its latest event
    bool m_synced = false;  // it has a forced write already; the records of one sync share a symbol
};

}  // namespace

Ink ink_of(simulation::ClientTone tone) {
    using enum simulation::ClientTone;
    return tone == good ? Ink::commit : tone == bad ? Ink::blocked : tone == pending ? Ink::doubt : Ink::text;
}

std::string amount_text(const base::Amount& amount, const simulation::Situation& situation) {
    return situation.totals.size() > 1 ? base::text(amount, true) : base::decimal_text(amount.minor, amount.currency.minor_digits(), true);
}

Diagram make_diagram(const simulation::Stepper& stepper, const FigureOptions& options) { return DiagramBuilder(stepper, options).build(); }

}  // namespace indoubt::lessons
