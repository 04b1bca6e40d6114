// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/retries.h"

#include <algorithm>
#include <limits>
#include <map>
#include <string>
#include <tuple>

#include "base/hash.h"
#include "base/text.h"
#include "view/fold/history_gaps.h"

namespace indoubt::view {

namespace {

using base::NodeId;
using events::Event;
using events::EventKind;
using events::EventRef;
using events::RecordKind;

constexpr std::size_t alone = std::numeric_limits<std::size_t>::max();

// The fate of a message, or the sync of a record. Such an event is kept or dropped together with the event that it follows.
bool follows(EventKind kind) {
    return kind == EventKind::receive || kind == EventKind::drop || kind == EventKind::hold || kind == EventKind::release ||
           kind == EventKind::durable;
}

// The records that each new attempt of an election, a termination or a takeover writes. Only the last ones matter.
bool of_an_attempt(const events::Record& record) {
    return record.kind == RecordKind::promised || record.kind == RecordKind::accepted || record.kind == RecordKind::elected ||
           record.kind == RecordKind::pre_committed || record.kind == RecordKind::pre_aborted;
}

using Key = std::tuple<EventKind, NodeId, NodeId, std::uint64_t, EventKind>;

// Equal for two events that repeat the same attempt. The last element is its result; the fourth is 0 if the event is not an attempt.
Key key_of(const Event& event, EventKind fate) {
    std::uint64_t what = 0;
    if (const events::Message* message = event.message()) {
        what = static_cast<std::uint64_t>(message->kind);
    } else if (const events::Record* record = event.record()) {
        if (event.kind == EventKind::append && of_an_attempt(*record)) {
            base::Hasher hasher;
            hasher.add(static_cast<std::uint64_t>(record->kind)).add(record->coordinator ? 1u : 0u);
            if (record->agreement)
                for (const auto& vote : record->agreement->votes) hasher.add(vote.node.packed());
            what = hasher.value() | 1;
        }
    } else if (event.kind == EventKind::ask || event.kind == EventKind::timer) {
        base::Hasher hasher;
        if (event.kind == EventKind::timer && event.note()) hasher.add(event.note()->text.english());
        what = hasher.value() | 1;
    }
    return {event.kind, event.node, event.peer, what, fate};
}

// What a gap calls this event; empty if it needs no gap.
std::string tried(const Event& event) {
    if (event.kind == EventKind::send) return std::string(events::word(event.message()->kind));
    if (event.kind == EventKind::ask) return std::string(events::word(event.kind));
    if (event.kind == EventKind::append) return std::string(events::word(event.record()->kind));
    return {};
}

void count(Event& gap, std::uint64_t more, std::int64_t until_hlc) {
    auto note = std::make_shared<events::Note>(*gap.note());
    note->count += more;
    note->duration_ns = std::max(note->duration_ns, until_hlc - gap.hlc);
    gap.payload = std::shared_ptr<const events::Note>(std::move(note));
}

Event gap_at(const Event& first, const std::string& text) {
    Event gap = synthetic_event(EventKind::gap, first.node, first.hlc,
                                msg("of trying again: %1", first.kind == EventKind::ask ? base::term(text) : base::verbatim(text)),
                                events::NoteTopic::retries);
    gap.incarnation = first.incarnation;
    gap.seq = first.seq;
    gap.at_ns = first.at_ns;
    gap.xid = first.xid;
    gap.peer = first.peer;
    return gap;
}

}  // namespace

std::string tried_again(const Event& event) {
    if (event.kind != EventKind::gap || event.xid.empty() || event.topic() != events::NoteTopic::retries) return {};
    return event.note()->detail().english();
}

std::optional<events::MessageKind> message_tried_again(const Event& event) {
    const std::string what = event.peer.empty() ? std::string() : tried_again(event);
    if (what.empty()) return std::nullopt;
    for (int i = 1; i <= events::message_kinds; ++i)
        if (const auto kind = static_cast<events::MessageKind>(i); events::word(kind) == what) return kind;
    return std::nullopt;
}

Text gap_label(const Event& gap) {
    const events::Note* note = gap.note();
    if (!note) return msg("events missing");
    if (tried_again(gap).empty()) return note->count == 1 ? msg("1 event missing") : msg("%1 events missing", note->count);
    const Text what = note->detail();
    if (gap.peer.empty()) return note->count == 1 ? msg("1 more attempt: %1", what) : msg("%1 more attempts: %2", note->count, what);
    return note->count == 1 ? msg("1 more attempt: %1 to %2", what, gap.peer.name())
                            : msg("%1 more attempts: %2 to %3", note->count, what, gap.peer.name());
}

void leave_out_tries(std::vector<Event>& events) {
    std::map<EventRef, std::size_t> leads;
    std::vector<std::size_t> leader(events.size(), alone);
    std::vector<EventKind> fate(events.size(), EventKind::note);
    for (std::size_t i = 0; i < events.size(); ++i) {
        const Event& event = events[i];
        if (event.kind == EventKind::send || event.kind == EventKind::append) leads[event.ref()] = i;
        if (!follows(event.kind) || event.causes.empty()) continue;
        const auto lead = leads.find(event.causes.front());
        if (lead == leads.end()) continue;
        leader[i] = lead->second;
        if (event.kind != EventKind::durable) fate[lead->second] = event.kind;
    }

    std::map<Key, std::vector<std::size_t>> tries;
    for (std::size_t i = 0; i < events.size(); ++i) {
        if (leader[i] != alone || events[i].kind == EventKind::gap) continue;
        const Key key = key_of(events[i], fate[i]);
        if (std::get<3>(key) != 0) tries[key].push_back(i);
    }
    std::vector<bool> goes(events.size());
    for (const auto& [key, places] : tries)
        for (std::size_t n = first_tries; n + last_tries < places.size(); ++n) goes[places[n]] = true;

    std::map<std::tuple<NodeId, NodeId, std::string>, std::size_t> gaps;  // their indexes in `kept`
    std::vector<Event> kept;
    for (std::size_t i = 0; i < events.size(); ++i) {
        Event& event = events[i];
        const bool out = leader[i] != alone ? goes[leader[i]] : goes[i];
        if (!out) {
            if (const auto what = tried_again(event); !what.empty()) gaps[{event.node, event.peer, what}] = kept.size();
            kept.push_back(std::move(event));
            continue;
        }
        if (leader[i] != alone) continue;
        const std::string text = tried(event);
        if (text.empty()) continue;
        const auto [gap, is_new] = gaps.try_emplace({event.node, event.peer, text}, kept.size());
        if (is_new) kept.push_back(gap_at(event, text));
        count(kept[gap->second], 1, event.hlc);
    }
    events = std::move(kept);
}

}  // namespace indoubt::view
