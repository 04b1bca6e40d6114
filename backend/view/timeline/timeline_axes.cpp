// SPDX-License-Identifier: GPL-3.0-or-later
// The long pauses of a payment, and what the payment has cost beside what its protocol declares.
#include <algorithm>
#include <map>

#include "base/duration_text.h"
#include "view/timeline/timeline_parts.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;
using events::MessageKind;
using events::RecordKind;

namespace {

constexpr std::int64_t fold_least_ns = 20'000'000, fold_most_ns = 2'000'000'000;
constexpr std::int64_t pace_factor = 50;

std::int64_t fold_threshold(const TimelineModel& model) {
    std::vector<std::int64_t> gaps;
    for (std::size_t i = 1; i < model.events.size(); ++i) gaps.push_back(model.events[i].hlc - model.events[i - 1].hlc);
    if (gaps.empty()) return fold_least_ns;
    std::nth_element(gaps.begin(), gaps.begin() + static_cast<std::ptrdiff_t>(gaps.size() / 2), gaps.end());
    return std::clamp(gaps[gaps.size() / 2] * pace_factor, fold_least_ns, fold_most_ns);
}

}  // namespace

void build_breaks(TimelineModel& model) {
    model.pause_ns = fold_threshold(model);
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const bool last = i + 1 == model.events.size();
        const std::int64_t from = model.events[i].hlc, to = last ? model.end_hlc : model.events[i + 1].hlc;
        if (to - from > model.pause_ns) model.breaks.push_back({static_cast<int>(i), last ? -1 : static_cast<int>(i + 1), from, to, base::short_duration_text(to - from)});
    }
}

namespace {

// Presumed abort tells a branch whose YES comes after the decision by its presumption: no repeat of anything, and no inquiry's answer.
bool answers_vote(const TimelineModel& model, const TimelineMessage& message) {
    if (message.sent < 0) return false;
    const Event& send = model.events[static_cast<std::size_t>(message.sent)];
    return std::any_of(model.messages.begin(), model.messages.end(), [&](const TimelineMessage& vote) {
        if (vote.kind != MessageKind::vote_yes || vote.repeat || vote.received < 0) return false;
        return std::find(send.causes.begin(), send.causes.end(), model.events[static_cast<std::size_t>(vote.received)].ref()) != send.causes.end();
    });
}

// Of a takeover: Paxos' ballots above 0 are paid for only where somebody was slow or gone.
bool of_takeover(const events::AgreementPtr& agreement) { return agreement && agreement->ballot > 0; }

// A message of the fault-free protocol; all others are extra.
bool billed(const TimelineModel& model, const TimelineMessage& message) {
    if (message.repeat || message.number > 1 || (message.presumed && !answers_vote(model, message))) return false;
    switch (message.kind) {
        case MessageKind::phase_2b:
        case MessageKind::phase_2b_all: return message.sent < 0 || !of_takeover(model.events[static_cast<std::size_t>(message.sent)].message()->agreement);
        case MessageKind::prepare:
        case MessageKind::vote_yes:
        case MessageKind::vote_no:
        case MessageKind::vote_read_only:
        case MessageKind::commit:
        case MessageKind::abort:
        case MessageKind::ack:
        case MessageKind::pre_commit:
        case MessageKind::pre_commit_ack:
        case MessageKind::raft_append:
        case MessageKind::raft_append_reply: return true;
        default: return false;
    }
}

// A forced write of the fault-free protocol.
bool billed(const events::Record& record) {
    switch (record.kind) {
        case RecordKind::prepared:
        case RecordKind::decision:
        case RecordKind::begin:
        case RecordKind::pre_committed:
        case RecordKind::raft_entries: return true;
        case RecordKind::accepted: return !of_takeover(record.agreement);
        default: return false;
    }
}

// Longest chain of billed messages from the first event until a participant learns the decision.
std::uint32_t delays(const TimelineModel& model) {
    std::map<events::EventRef, std::size_t> index;
    std::map<int, bool> extra_receive;
    for (const TimelineMessage& message : model.messages)
        if (message.received >= 0) extra_receive[message.received] = !billed(model, message);
    std::vector<std::uint32_t> hops(model.events.size(), 0), lane_hops(model.lanes.size(), 0);
    std::uint32_t longest = 0;
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const Event& event = model.events[i];
        std::uint32_t hop = 0;
        for (const auto& cause : event.causes)
            if (const auto found = index.find(cause); found != index.end()) hop = std::max(hop, hops[found->second] + (event.kind == EventKind::receive && event.node != cause.node ? 1u : 0u));
        if (event.causes.empty() && model.lane_of[i] >= 0) hop = lane_hops[static_cast<std::size_t>(model.lane_of[i])];
        hops[i] = hop;
        if (model.lane_of[i] >= 0) lane_hops[static_cast<std::size_t>(model.lane_of[i])] = hop;
        index.emplace(event.ref(), i);
        const bool learns = event.kind == EventKind::receive && event.message() && (event.message()->kind == MessageKind::commit || event.message()->kind == MessageKind::abort || event.message()->kind == MessageKind::phase_2b_all);
        if (learns && !extra_receive[static_cast<int>(i)]) longest = std::max(longest, hop);
    }
    return longest;
}

}  // namespace

void build_cost(TimelineModel& model, const Transaction& tx, const TimelineOptions& options) {
    TimelineCost& cost = model.cost;
    for (const TimelineMessage& message : model.messages) {
        if (message.sent < 0 || message.from == message.to) continue;
        cost.traced = true;
        if (billed(model, message)) {
            ++cost.messages;
            continue;
        }
        ++cost.extra_messages;
        const std::string_view name = events::word(message.kind);
        ++cost.extra[message.repeat || message.number > 1 ? msg("%1 (repeat)", name) : base::verbatim(name)];
    }
    for (const Event& event : model.events) {
        const auto* record = event.record();
        if (event.kind != EventKind::append || !record || event.xid.empty()) continue;
        if (!event.durable && !record->forced) continue;  // An event that was replayed from a log is not marked as durable.
        if (billed(*record)) {
            ++cost.forced_writes;
            continue;
        }
        ++cost.extra_forced;
        ++cost.extra[msg("forced %1", events::word(*record))];
        if (record->kind < RecordKind::pre_committed && record->kind != RecordKind::accepted) continue;  // orders and what they led to bear signs of their own
        for (TimelineWrite& write : model.writes)
            if (write.append >= 0 && &model.events[static_cast<std::size_t>(write.append)] == &event) write.surplus = true;
    }
    cost.delays = delays(model);
    if (is_stored_in_etcd(model)) ++cost.forced_writes;  // etcd has no events.

    const auto n = static_cast<std::uint32_t>(tx.branches.size());
    std::uint32_t readers = 0, refusers = 0;
    for (const Branch& branch : tx.branches) {
        readers += branch.vote == Vote::read_only;
        refusers += branch.vote == Vote::no;
    }
    const bool commit = tx.state == PaymentState::committed;
    if (options.bill && n != 0 && tx.heuristic == Heuristic::none && !tx.open() && commit == (refusers == 0)) {
        const TimelineBill due = options.bill(tx.protocol.name, n, refusers, readers);
        cost.messages_due = due.messages;
        cost.forced_writes_due = due.forced_writes;
        cost.delays_due = due.delays;
    }
    if (!cost.traced) model.untraced = cost.messages_due != 0 ? cost.messages_due : 4 * n;
}

}  // namespace indoubt::view
