// SPDX-License-Identifier: GPL-3.0-or-later
// Lanes, messages, writes and locks of one payment's diagram. Marks are in timeline_marks.cpp, bands in timeline_bands.cpp, breaks and cost
// in timeline_axes.cpp.
#include "view/timeline/timeline_model.h"

#include <algorithm>
#include <limits>
#include <map>

#include "base/duration_text.h"
#include "events/clearing_leg.h"
#include "events/replication.h"
#include "view/fold/outcomes/damage.h"
#include "view/timeline/timeline_parts.h"
#include "view/fold/retries.h"
#include "view/fold/view.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;
using events::EventRef;
using events::MessageKind;
using events::RecordKind;

std::string_view word(LaneRole role) {
    switch (role) {
        case LaneRole::coordinator: return translatable("coordinator");
        case LaneRole::manager: return translatable("replica");
        case LaneRole::debit: return translatable("debit");
        case LaneRole::credit: return translatable("credit");
        case LaneRole::fee: return translatable("fee");
        case LaneRole::check: return translatable("check");
        case LaneRole::none: return "";
    }
    return "";
}

int TimelineModel::lane_index(NodeId node) const {
    for (std::size_t i = 0; i < lanes.size(); ++i)
        if (lanes[i].node == node) return static_cast<int>(i);
    return -1;
}

int TimelineModel::index_of(const EventRef& ref) const {
    for (std::size_t i = 0; i < events.size(); ++i)
        if (events[i].ref() == ref) return static_cast<int>(i);
    return -1;
}

namespace {

LaneRole role_of(events::LegKind kind) {
    switch (kind) {
        case events::LegKind::debit:
        case events::LegKind::own_out: return LaneRole::debit;
        case events::LegKind::credit:
        case events::LegKind::own_in: return LaneRole::credit;
        case events::LegKind::fee: return LaneRole::fee;
        case events::LegKind::check: return LaneRole::check;
    }
    return LaneRole::none;
}

// A replicated coordinator's group serves all payments at once. Of what it says and writes, this one's are: what carries its decision, the
// answers to that, and the elections while it was open.
void adopt_replication(std::vector<Event>& events, const Xid& xid, bool open) {
    std::int64_t begin = INT64_MAX, end = open ? INT64_MAX : 0;
    for (const Event& event : events) {
        if (event.xid != xid) continue;
        begin = std::min(begin, event.hlc);
        end = std::max(end, event.hlc);
    }
    constexpr std::int64_t soon_ns = 1'000'000'000;  // a slow replica answers when all is over; one that is down is sent it again and again
    std::vector<EventRef> told;
    std::size_t kept = 0;
    for (std::size_t i = 0; i < events.size(); ++i) {
        Event& event = events[i];
        if (events::of_group(event) || events::of_election(event)) {
            const auto decisions = events::decisions_in(event);
            const bool answer = event.message() && event.message()->kind == MessageKind::raft_append_reply &&
                                std::any_of(event.causes.begin(), event.causes.end(), [&](const EventRef& cause) { return std::find(told.begin(), told.end(), cause) != told.end(); });
            const bool carries = answer || std::find(decisions.begin(), decisions.end(), xid) != decisions.end();
            const bool elects = events::of_election(event) && event.hlc >= begin && event.hlc <= end;
            if ((!carries || (end != INT64_MAX && event.hlc > end + soon_ns)) && !elects) continue;
            if (carries) told.push_back(event.ref());
            event.xid = xid;
        }
        if (kept != i) events[kept] = std::move(event);
        ++kept;
    }
    events.resize(kept);
}

bool is_by_operator(const Event& event) {
    return event.kind == EventKind::order || event.kind == EventKind::approval ||
           (event.record() && event.record()->kind == events::RecordKind::order);
}

// A note on a finished payment does not prolong it, so the crashes and restarts between its end and the note are left out. Only the
// return of a node that was unavailable at the end stays, because it closes that node's band.
void drop_node_events_after_end(std::vector<Event>& events, const Xid& xid) {
    std::int64_t end = 0, last = 0;
    for (const Event& event : events) {
        if (event.xid != xid) continue;
        last = event.hlc;
        if (!is_by_operator(event)) end = last;
    }
    if (end == last) return;
    std::vector<NodeId> unavailable;
    std::vector<Event> kept;
    for (Event& event : events) {
        const bool leaves = event.kind == EventKind::crash || event.kind == EventKind::suspend;
        const bool returns = event.kind == EventKind::restart || event.kind == EventKind::resume;
        const bool closes_band = returns && std::erase(unavailable, event.node) > 0;
        if ((leaves || returns) && event.hlc > end && !closes_band) continue;
        if (leaves) unavailable.push_back(event.node);
        kept.push_back(std::move(event));
    }
    events = std::move(kept);
}

void build_lanes(TimelineModel& model, const Transaction& tx, const View& cluster, const TimelineOptions& options) {
    const auto add = [&](NodeId node, LaneRole role) -> TimelineLane& {
        TimelineLane lane;
        lane.node = node;
        lane.role = role;
        lane.title = node.name();
        for (const auto& [id, title] : options.titles)
            if (id == node && !title.empty()) lane.title = title;
        model.lanes.push_back(std::move(lane));
        return model.lanes.back();
    };
    TimelineLane& coordinator = add(model.xid.coordinator, LaneRole::coordinator);
    if (coordinator.title == coordinator.node.name()) coordinator.title = "Coordinator";
    const bool only_read = tx.decided_at.empty() && tx.ended;
    if (tx.decision_durable && !tx.contradictory() && (tx.decided_at == tx.xid.coordinator || only_read)) coordinator.outcome = tx.decision;  // branches may have ended it without
    for (const Branch& branch : tx.branches) {
        TimelineLane& lane = add(branch.node, LaneRole::none);
        const BranchVote vote = vote_of(cluster, tx, branch);
        lane.vote = vote.vote;
        lane.vote_received = vote.stage == VoteStage::received;
        lane.vote_stage = vote.stage;
        lane.vote_wait = vote_wait(cluster, tx, branch, std::max(options.now_hlc, tx.last_hlc));
        lane.outcome = branch.phase == BranchPhase::committed ? Outcome::commit : branch.phase == BranchPhase::aborted ? Outcome::abort : Outcome::none;
        lane.heuristic = branch.heuristic;
        lane.damage = branch.damage && !compensated(tx, branch);
        lane.reason = branch.reason;
        if (!tx.payment) continue;
        for (const auto& leg : tx.payment->legs) {
            if (leg.node != branch.node || events::keeps_position(leg)) continue;
            const LaneRole role = role_of(leg.kind);
            if (lane.role != LaneRole::none && role >= lane.role) continue;
            lane.role = role;
            lane.amount = leg.amount;
            lane.account = leg.name();
        }
    }
    // Whoever else took part: another manager, or a branch whose enrolment was not seen.
    for (const Event& event : model.events) {
        if (event.xid != model.xid) continue;
        const int known = model.lane_index(event.node);
        if (known < 0 && (is_by_operator(event) || event.kind == EventKind::durable)) continue;  // Any node may store a note.
        TimelineLane& lane = known < 0 ? add(event.node, LaneRole::none) : model.lanes[static_cast<std::size_t>(known)];
        const events::Message* message = event.message();
        const bool as_manager = (event.record() && event.record()->coordinator) || (message && message->xid.empty()) || (event.kind == EventKind::receive && message && events::for_coordinator(message->kind));
        if (as_manager && lane.role == LaneRole::none && !tx.branch(event.node)) lane.role = LaneRole::manager;
    }
    // The order does not depend on the direction of the payment, so that a node keeps its position from one diagram to the next.
    std::ranges::sort(model.lanes.begin() + 1, model.lanes.end(), {},
                      [](const TimelineLane& lane) { return std::pair(lane.role != LaneRole::manager, lane.node.name()); });
}

// The lane's node is down at this event, or crashes later.
bool down_at_or_after(const TimelineModel& model, int lane, int event) {
    for (std::size_t i = model.events.size(); i-- > 0;) {
        if (model.lane_of[i] != lane) continue;
        if (model.events[i].kind == EventKind::crash) return true;
        if (model.events[i].kind == EventKind::restart && static_cast<int>(i) <= event) return false;
    }
    return false;
}

// Since when the node could have received what was sent to it: from its last resumption on; never while it is suspended.
std::int64_t awake_since(const TimelineModel& model, NodeId node) {
    std::int64_t since = 0;
    for (const Event& event : model.events) {
        if (event.node != node) continue;
        if (event.kind == EventKind::suspend) since = std::numeric_limits<std::int64_t>::max();
        if (event.kind == EventKind::resume || event.kind == EventKind::restart) since = event.hlc;
    }
    return since;
}

void build_messages(TimelineModel& model, bool finished, std::int64_t now_hlc) {
    std::map<EventRef, std::size_t> by_send;
    std::map<std::tuple<MessageKind, NodeId, NodeId>, int> counts;
    const auto add = [&](const Event& event) -> TimelineMessage& {
        const events::Message& content = *event.message();
        TimelineMessage message;
        message.kind = content.kind;
        message.from = model.lane_index(content.from);
        message.to = model.lane_index(content.to);
        message.repeat = content.repeat;
        message.presumed = content.presumed;
        message.number = ++counts[{content.kind, content.from, content.to}];
        message.name = content.kind == MessageKind::inquiry ? msg("asks %1", content.to.name()) : base::verbatim(events::word(content.kind));
        message.label = message.number > 1 ? msg("%1 #%2", message.name, message.number) : message.name;
        return model.messages.emplace_back(std::move(message));
    };
    const auto message_of = [&](const Event& event) -> TimelineMessage& {
        if (!event.causes.empty())
            if (const auto [known, added] = by_send.try_emplace(event.causes.front(), model.messages.size()); !added) return model.messages[known->second];
        return add(event);  // its send was not kept: the message stands alone at its other end
    };
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const Event& event = model.events[i];
        const auto* content = event.message();
        const int at = static_cast<int>(i);
        if (const auto kind = message_tried_again(event)) counts[{*kind, event.node, event.peer}] += static_cast<int>(event.note()->count);
        if (!content || event.xid != model.xid) continue;
        if (event.kind == EventKind::send) {
            by_send[event.ref()] = model.messages.size();
            TimelineMessage& message = add(event);
            message.sent = at;
            message.injected = event.fault != 0;
        } else if (event.kind == EventKind::receive) {
            TimelineMessage& message = message_of(event);
            if (message.received >= 0) {
                message.again.push_back(at);
                continue;
            }
            message.received = at;
            message.fate = MessageFate::received;
        } else if (event.kind == EventKind::drop) {
            TimelineMessage& message = message_of(event);
            message.dropped = at;
            message.injected = message.injected || event.fault != 0;
            if (message.received < 0) message.fate = MessageFate::lost;
        } else if (event.kind == EventKind::hold) {
            TimelineMessage& message = message_of(event);
            message.held = at;
            message.injected = message.injected || event.fault != 0;
            if (message.received < 0) message.fate = MessageFate::held;
        } else if (event.kind == EventKind::release) {
            TimelineMessage& message = message_of(event);
            message.released = at;
            if (message.fate == MessageFate::held) message.fate = MessageFate::under_way;
        }
    }
    // Nobody says that a message died with its recipient, or with a connection; silence does.
    constexpr std::int64_t longest_way_ns = 1'000'000'000;
    for (TimelineMessage& message : model.messages) {
        if (message.fate != MessageFate::under_way && message.fate != MessageFate::held) continue;
        const bool gone = message.to >= 0 && message.sent >= 0 && down_at_or_after(model, message.to, message.held >= 0 ? message.held : message.sent);
        const auto overdue = [&] {  // a fault that delays it may do so for longer
            if (message.injected || message.sent < 0) return false;
            const std::int64_t sent = model.events[static_cast<std::size_t>(message.sent)].hlc;
            const std::int64_t awake = message.to < 0 ? 0 : awake_since(model, model.lanes[static_cast<std::size_t>(message.to)].node);
            return std::max(sent, awake) < now_hlc - longest_way_ns;
        };
        if (gone || (message.fate == MessageFate::under_way && ((finished && !message.injected) || overdue()))) message.fate = MessageFate::lost;
    }
}

void build_writes(TimelineModel& model) {
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const Event& event = model.events[i];
        if (event.kind != EventKind::append || event.xid != model.xid || !event.record()) continue;
        TimelineWrite write;
        write.lane = model.lane_index(event.node);
        if (write.lane < 0) continue;
        write.append = static_cast<int>(i);
        write.forced = event.durable;
        write.lsn = event.lsn;
        write.label = base::verbatim(events::word(*event.record()));
        for (std::size_t j = i + 1; j < model.events.size() && write.durable < 0; ++j) {
            const Event& later = model.events[j];
            if (later.node != event.node) continue;
            const bool covers = later.lsn >= event.lsn;
            if ((later.kind == EventKind::durable || later.kind == EventKind::sync) && covers) write.durable = static_cast<int>(j);
            else if (later.kind == EventKind::restart) {
                if (covers) write.durable = static_cast<int>(j);  // the sync under way had landed
                else write.lost = true;
                break;
            }
        }
        // The payment's own durable event says it nicer than the sync of the whole group before it.
        if (write.durable >= 0 && model.events[static_cast<std::size_t>(write.durable)].kind == EventKind::sync)
            for (std::size_t j = static_cast<std::size_t>(write.durable) + 1; j < model.events.size(); ++j) {
                const Event& later = model.events[j];
                if (later.node == event.node && later.kind == EventKind::durable && later.lsn == event.lsn && later.incarnation == event.incarnation) {
                    write.durable = static_cast<int>(j);
                    break;
                }
            }
        model.writes.push_back(std::move(write));
    }
}

// When a record was on disk. Of an earlier life of its node only the records are kept: a restart proves them and tells no time.
int on_disk_at(const TimelineModel& model, const TimelineWrite& write) {
    if (write.durable < 0 || model.events[static_cast<std::size_t>(write.durable)].kind != EventKind::restart) return write.durable;
    for (int i = write.append; i < write.durable; ++i)
        if (const Event& event = model.events[static_cast<std::size_t>(i)]; event.kind == EventKind::crash && model.lane_index(event.node) == write.lane) return write.durable;
    return write.append;
}

void build_locks(TimelineModel& model) {
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const Event& event = model.events[i];
        if (event.xid != model.xid) continue;
        const int at = static_cast<int>(i), lane = model.lane_index(event.node);
        const auto* note = event.note();
        if (event.kind == EventKind::lock && note) {
            model.locks.push_back({lane, at, -1, note->account, note->amount, note->leg});
        } else if (event.kind == EventKind::unlock && note) {
            for (TimelineLock& lock : model.locks)
                if (lock.lane == lane && lock.end < 0 && lock.account == note->account) lock.end = at;
        }
    }
    // Of untraced locks the records tell: from the durable PREPARED to the branch's end of doubt.
    for (const TimelineWrite& write : model.writes) {
        const Event& append = model.events[static_cast<std::size_t>(write.append)];
        const events::Record& record = *append.record();
        if (record.coordinator) continue;
        const bool traced = std::any_of(model.locks.begin(), model.locks.end(), [&](const TimelineLock& lock) { return lock.lane == write.lane; });
        if (record.kind == RecordKind::prepared && !traced && write.durable >= 0 && model.payment) {
            for (const auto& leg : model.payment->legs)
                if (leg.node == append.node && leg.moves_money()) model.locks.push_back({write.lane, on_disk_at(model, write), -1, leg.name(), leg.amount, leg.kind});
        }
        if (record.kind == RecordKind::decision || record.kind == RecordKind::heuristic) {
            const int end = write.forced ? on_disk_at(model, write) : write.append;
            if (end < 0) continue;
            // Unless the trace says better: the unlock behind it.
            for (TimelineLock& lock : model.locks)
                if (lock.lane == write.lane && lock.end < 0) lock.end = end;
        }
    }
    // A crash frees what was not prepared.
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        if (model.events[i].kind != EventKind::crash) continue;
        const int lane = model.lane_index(model.events[i].node);
        const bool prepared = std::any_of(model.writes.begin(), model.writes.end(), [&](const TimelineWrite& write) {
            return write.lane == lane && model.events[static_cast<std::size_t>(write.append)].record()->kind == RecordKind::prepared && write.durable >= 0;
        });
        for (TimelineLock& lock : model.locks)
            if (lock.lane == lane && lock.end < 0 && lock.begin < static_cast<int>(i) && !prepared) lock.end = static_cast<int>(i);
    }
}

void note_skew(TimelineModel& model) {
    for (TimelineLane& lane : model.lanes) {
        std::vector<std::int64_t> skews;
        for (const Event& event : model.events)
            if (event.node == lane.node) skews.push_back(event.at_ns - event.hlc);
        if (skews.empty()) continue;
        std::nth_element(skews.begin(), skews.begin() + static_cast<std::ptrdiff_t>(skews.size() / 2), skews.end());
        lane.skew_ns = skews[skews.size() / 2];
        if (std::abs(lane.skew_ns) < 1'000'000) continue;
        const Text skew = base::short_duration_text(std::abs(lane.skew_ns));
        const Text note = lane.skew_ns < 0 ? msg("%1's clock is %2 behind", lane.node.name(), skew) : msg("%1's clock is %2 ahead", lane.node.name(), skew);
        model.skew_note = model.skew_note.empty() ? note : msg("%1; %2", model.skew_note, note);
    }
}

}  // namespace

TimelineModel make_timeline(const Xid& xid, std::vector<Event> events, const TimelineOptions& options) {
    TimelineModel model;
    model.xid = xid;
    std::erase_if(events, [&](const Event& event) { return !event.xid.empty() && event.xid != xid; });
    std::sort(events.begin(), events.end(), [](const Event& a, const Event& b) { return events::position(a) < events::position(b); });
    events.erase(std::unique(events.begin(), events.end(), [](const Event& a, const Event& b) { return a.ref() == b.ref(); }), events.end());
    if (events.empty()) return model;

    View view;
    BlockedTurns turns;
    for (const Event& event : events) {
        view.fold(event);
        if (const TransactionPtr now = view.find(xid)) turns.follow(*now, event);
    }
    TransactionPtr found = view.find(xid);
    if (!found) {  // only its name is known
        auto bare = std::make_shared<Transaction>();
        bare->xid = xid;
        found = bare;
    }
    const Transaction& tx = *found;
    if (!tx.open() && (tx.ended || tx.state == PaymentState::aborted)) drop_node_events_after_end(events, xid);
    adopt_replication(events, xid, tx.open());
    model.events = std::move(events);
    if (model.events.empty()) return model;
    model.payment = tx.payment;
    model.protocol = tx.protocol;
    model.state = tx.state;
    model.begin_hlc = model.events.front().hlc;
    for (const Event& event : model.events)
        if (event.xid == xid) {
            model.begin_hlc = event.hlc;
            break;
        }
    model.end_hlc = std::max(model.events.back().hlc, tx.open() ? options.now_hlc : 0);
    model.age_ns = tx.begun_hlc == 0 ? model.end_hlc - model.begin_hlc : tx.age_ns(model.end_hlc);

    build_lanes(model, tx, options.cluster ? *options.cluster : view, options);
    model.lane_of.reserve(model.events.size());
    for (const Event& event : model.events) model.lane_of.push_back(model.lane_index(event.node));
    build_messages(model, !tx.open() && tx.ended, std::max(model.end_hlc, options.now_hlc));
    build_writes(model);
    infer_messages(model);
    build_locks(model);
    build_marks(model);
    build_bands(model, turns);
    build_breaks(model);
    build_cost(model, tx, options);
    note_skew(model);
    return model;
}

}  // namespace indoubt::view
