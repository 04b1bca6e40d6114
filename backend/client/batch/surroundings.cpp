// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/surroundings.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <optional>

#include "client/api/operator_client.h"
#include "client/api/read_state.h"
#include "client/api/type_calls.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::batch {

namespace {

using events::EventKind;

constexpr auto asked_again_after = std::chrono::milliseconds(500);

// Adds a synthetic event about the node, dated about when it was last heard from.
void say(view::View& known, base::NodeId node, base::Incarnation incarnation, EventKind kind, std::uint64_t lsn,
         events::Payload payload = {}) {
    events::Event event;
    event.node = node;
    event.incarnation = incarnation;
    event.kind = kind;
    event.lsn = lsn;
    const auto* row = known.node(node);
    event.hlc = (row ? row->last_hlc : 0) + 1;
    event.payload = std::move(payload);
    known.fold(event);
}

// The view already has this incarnation in this state. Reporting it again would reset the time at which the state began.
bool delivered_already(const view::View& known, const client::NodeStatus& node) {
    const auto* row = known.node(node.node);
    return row && row->incarnation == node.incarnation && view::word(row->state) == node.state;
}

// An outage of external accounts may have begun before the recent events.
void say_accounts_state(view::View& known, const client::NodeStatus& node) {
    const auto* row = known.node(node.node);
    if (!row || row->accounts_problem == node.accounts_problem) return;
    events::Note note;
    note.topic = node.accounts_problem.empty() ? events::NoteTopic::accounts_available : events::NoteTopic::accounts_unavailable;
    note.text = node.accounts_problem;
    say(known, node.node, node.incarnation, EventKind::note, 0, std::make_shared<const events::Note>(std::move(note)));
}

void say_how_nodes_are(view::View& known, const client::ClusterInfo& info) {
    for (const auto& node : info.nodes) {
        const bool delivered = delivered_already(known, node);
        if (node.synced_lsn > 0) say(known, node.node, node.incarnation, EventKind::sync, node.synced_lsn);
        say_accounts_state(known, node);
        if (delivered) continue;
        if (node.state == "unreachable") {
            known.fold(view::unreachable_event(node.node, node.host, node.unreachable_since_ns, known.last_hlc() + 1));
            continue;
        }
        const EventKind state = node.state == "up" ? EventKind::resume : node.state == "suspended" ? EventKind::suspend : EventKind::crash;
        say(known, node.node, node.incarnation, state, 0);
    }
}

// The last event that explains why the node is down, if it is. Empty if the cluster does not know or has not logged it yet.
std::optional<events::Event> went(const std::vector<events::Event>& marks, const client::NodeStatus& node) {
    if (node.state == "unreachable") return std::nullopt;
    const auto of_node = [&](const events::Event& mark) {
        return mark.node == node.node && (mark.kind == EventKind::crash || mark.kind == EventKind::restart ||
                                          mark.kind == EventKind::suspend || mark.kind == EventKind::resume);
    };
    const auto last = std::find_if(marks.rbegin(), marks.rend(), of_node);
    const EventKind kind = node.state == "suspended" ? EventKind::suspend : EventKind::crash;
    if (node.state == "up" || last == marks.rend() || last->kind != kind || last->incarnation != node.incarnation) return std::nullopt;
    return *last;
}

bool has_not_voted(const view::Transaction& payment, base::NodeId node) {
    const view::Branch* branch = payment.branch(node);
    return payment.open() && branch && branch->vote == events::Vote::none;
}

// Adds later captures, refunds and returns, which the description of a payment must reflect.
void add_follow_ups(client::OperatorClient& client, std::vector<events::Event>& events) {
    view::View alone;
    for (const auto& event : events) alone.fold(event);
    for (std::size_t i = 0; i < alone.size(); ++i) {
        const view::Transaction& payment = alone.at(i);
        if (!payment.payment || !view::is_paid(payment)) continue;
        const auto chain = client::chain_of(client, payment.xid);
        if (!chain) continue;
        std::vector<std::string> keys{payment.payment->idempotency_key};
        for (const client::ChainedPayment& one : *chain) {
            if (one.outcome != events::Outcome::commit || std::find(keys.begin(), keys.end(), one.payment->follows) == keys.end()) continue;
            keys.push_back(one.payment->idempotency_key);
            if (alone.find(one.xid)) continue;
            if (auto more = client.timeline(one.xid, nullptr)) std::move(more->begin(), more->end(), std::back_inserter(events));
        }
    }
}

}  // namespace

base::Result<std::vector<events::Event>> read_timeline(client::OperatorClient& client, const base::Xid& xid, client::ClusterInfo& info,
                                                       client::Coverages& coverage) {
    // A gateway receives records late. With newer node states, a record that is missing from the timeline would be taken as proof.
    auto states = client.info();
    if (!states) return states.error();
    auto events = client.timeline(xid, &coverage);
    if (events && states->hosts.empty()) states = client.info();
    if (!states) return states.error();
    info = std::move(*states);
    for (const auto& covered : coverage) {
        const auto node = std::ranges::find(info.nodes, covered.node, &client::NodeStatus::node);
        if (covered.unreachable_host.empty() || node == info.nodes.end() || node->state == "unreachable") continue;
        node->state = "unreachable";
        node->unreachable_since_ns = covered.as_of_ns;
    }
    return events;
}

view::View known_of(client::OperatorClient& client, std::vector<events::Event> events, const client::ClusterInfo& info) {
    add_follow_ups(client, events);
    auto beside = client::recent_events(client, beside_most,
                                        [](const events::Event& event) { return event.xid.empty() && event.kind != EventKind::balance; });
    if (!info.hosts.empty())  // A restart that is newer than the payment's events proves nothing about them.
        std::erase_if(beside, [&](const events::Event& event) {
            const auto node = std::ranges::find(info.nodes, event.node, &client::NodeStatus::node);
            return node != info.nodes.end() && event.incarnation > node->incarnation;
        });
    std::move(beside.begin(), beside.end(), std::back_inserter(events));
    std::sort(events.begin(), events.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    view::View known;
    auto shape = std::make_shared<events::Record>();
    shape->kind = events::RecordKind::shape;
    shape->shape = std::make_shared<const events::ClusterShape>(info.shape);
    say(known, info.shape.coordinator, 0, EventKind::append, 0, events::RecordPtr(std::move(shape)));
    for (const auto& event : events) known.fold(event);
    const auto unreported = [&](const client::NodeStatus& node) { return node.state != "up" && !delivered_already(known, node); };
    if (std::any_of(info.nodes.begin(), info.nodes.end(),
                    unreported))  // on a busy cluster, the outage soon predates the newest events
        if (const auto span = client.history_span())
            for (const auto& node : info.nodes)
                if (const auto how = unreported(node) ? went(span->marks, node) : std::nullopt) known.fold(*how);
    say_how_nodes_are(known, info);
    return known;
}

view::Broken broken_around(client::OperatorClient& client, const client::Coverages& coverage,
                           const std::vector<view::TransactionPtr>& payments) {
    view::Broken broken;
    if (std::none_of(payments.begin(), payments.end(), [](const auto& tx) { return tx->open(); })) return broken;
    if (const auto faults = client.faults()) broken.cuts = view::cuts_of(*faults);
    // The coverage does not give the state of a node that was not reached, so the cluster is asked.
    const auto info = client.info();
    const auto nodes = info ? info->nodes : std::vector<client::NodeStatus>();
    if (info) broken.managers = info->shape.managers();
    std::optional<client::HistorySpan> span;
    for (const auto& node : nodes) {
        broken.lives.emplace_back(node.node, node.incarnation);
        if (node.state == "up") continue;
        broken.nodes.push_back(view::lost(node.node, node.state));
        if (std::none_of(payments.begin(), payments.end(), [&](const auto& tx) { return has_not_voted(*tx, node.node); })) continue;
        if (!span) {
            auto read = client.history_span();
            span = read ? std::move(*read) : client::HistorySpan();
        }
        if (const auto how = went(span->marks, node)) broken.nodes.back().since_hlc = how->hlc;
    }
    for (const auto& one : coverage)
        if (!one.reached && std::none_of(broken.nodes.begin(), broken.nodes.end(), [&](const auto& lost) { return lost.node == one.node; }))
            broken.nodes.push_back(view::lost(one.node, "unreachable"));
    return broken;
}

base::Result<view::View> Surroundings::read(client::OperatorClient& client) {
    const auto info = client.info();
    if (!info) return info.error();
    return known_of(client, {}, *info);
}

view::View Surroundings::now(client::OperatorClient& client) {
    const std::lock_guard lock(m_mutex);
    if (Clock::now() - m_asked < asked_again_after) return m_known;
    if (const auto info = client.info()) {  // if this fails, the operator action reports the error
        for (const auto& node : info->nodes)
            if (node.state != "unreachable" && view::is_unreachable(m_known, node.node))
                m_known.fold(view::reachable_event(node.node, node.host, m_known.last_hlc() + 1));
        say_how_nodes_are(m_known, *info);
    }
    m_asked = Clock::now();
    return m_known;
}

}  // namespace indoubt::batch
