// SPDX-License-Identifier: GPL-3.0-or-later
// Cause before cases: what is wrong, grouped by why, and the counters beside it.
#include <algorithm>
#include <charconv>
#include <set>

#include "events/notes.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/majority.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/pace.h"
#include "view/fold/tables/state.h"
#include "view/fold/text_match.h"
#include "view/fold/causes/why.h"

namespace indoubt::view {

namespace {

using Kind = Cause::Kind;

// Payments by why they are stuck.
struct Groups {
    struct Group {
        Cause cause;
        std::size_t broken;  // in the state's outages
        std::vector<const Transaction*> members = {};
    };
    std::vector<Group> all;

    Group& of(Kind kind, NodeId node, std::int64_t since_hlc, std::size_t broken) {
        for (Group& one : all) {
            if (root(one.cause.kind) != root(kind) || one.cause.node != node || one.broken != broken) continue;
            if (one.cause.kind != kind) one.cause.kind = root(kind);
            one.cause.since_hlc = std::min(one.cause.since_hlc, since_hlc);
            return one;
        }
        Cause cause;
        cause.kind = kind;
        cause.node = node;
        cause.since_hlc = since_hlc;
        all.push_back({std::move(cause), broken});
        return all.back();
    }
};

// Those due first stand first; the money is what they hold, or what is at stake.
void sum_up(Cause& cause, std::vector<const Transaction*>& payments) {
    const auto due = [](const Transaction* tx) { return tx->payment && tx->payment->due_at_ns != 0 ? tx->payment->due_at_ns : INT64_MAX; };
    std::stable_sort(payments.begin(), payments.end(), [&](const Transaction* a, const Transaction* b) { return due(a) < due(b); });
    if (!payments.empty() && due(payments.front()) != INT64_MAX) cause.first_due_ns = due(payments.front());
    for (const Transaction* tx : payments) {
        cause.payments.push_back(tx->xid);
        for (const auto& [currency, minor] : cause.kind == Kind::damage ? known_damage_sums(*tx) : tx->held())
            if (minor != 0 && !currency.is_instrument()) events::add(cause.held_minor, currency, minor);
    }
}

}  // namespace

std::string_view word(Kind kind) {
    switch (kind) {
        case Kind::node_down: return "node-down";
        case Kind::node_suspended: return "node-suspended";
        case Kind::node_unreachable: return "node-unreachable";
        case Kind::external_accounts: return "external-accounts";
        case Kind::no_answer: return "no-answer";
        case Kind::held_message: return "held-message";
        case Kind::cut_link: return "cut-link";
        case Kind::lock_wait: return "lock-wait";
        case Kind::not_delivered: return "not-delivered";
        case Kind::heuristic: return "heuristic";
        case Kind::damage: return "damage";
        case Kind::lost_records: return "lost-records";
        case Kind::not_known: return "not-known";
        case Kind::rule: return "rule";
    }
    return "no-answer";
}

std::optional<Kind> cause_kind(std::string_view written) {
    for (auto kind = Kind::node_down; kind <= Kind::rule; kind = static_cast<Kind>(static_cast<int>(kind) + 1))
        if (same_but_for_case(word(kind), written)) return kind;
    return std::nullopt;
}

bool is_expected_while_drained(const Cause& cause) {
    return cause.payments.empty() &&
           (cause.kind == Kind::node_down || cause.kind == Kind::node_unreachable || cause.kind == Kind::external_accounts);
}

std::int64_t cause_time(std::string_view digits) {
    std::int64_t hlc = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), hlc);
    return digits.size() >= 15 && error == std::errc() && end == digits.data() + digits.size() ? hlc : 0;
}

std::string Cause::id() const { return place() + "." + std::to_string(since_hlc); }
std::string Cause::place() const { return std::string(word(root(kind))) + "." + (kind == Kind::rule ? rule : node.name()) + (peer.empty() ? "" : "." + peer.name()); }

// The payment involves the node of the episode and is not stuck yet, so it may still be affected.
static bool under_way(const Episode& episode, const Transaction& tx) {
    const Branch* branch = tx.branch(episode.node);
    if (episode.kind == Kind::lock_wait) return branch && branch->waiting;
    if (episode.kind == Kind::lost_records) return tx.orphaned;
    return episode.node == tx.xid.coordinator || (branch && (branch->in_doubt() || vote_missing(tx, *branch)));
}

std::vector<Cause> View::causes(std::int64_t now_hlc) const {
    const State& state = *m_state;
    constexpr std::size_t none = Reason::none;
    Groups groups;
    std::vector<const Transaction*> well;  // open, and nothing is wrong with them
    const auto add = [&](const std::optional<Reason>& reason, const Transaction& tx) {
        if (!reason && tx.open() && !state.causes.episodes().empty()) well.push_back(&tx);
        if (reason) groups.of(reason->kind, reason->node, reason->since_hlc, reason->broken).members.push_back(&tx);
    };
    for (const auto slot : state.payments.open_slots()) add(state.diagnosis().why_open(slot, *state.payments.get(slot), now_hlc), *state.payments.get(slot));
    for (const auto slot : state.payments.forced()) add(why_forced(*state.payments.get(slot)), *state.payments.get(slot));
    // A node that is not there is a cause before anything waits for it: new payments go unanswered. A cut link is one from the first payment
    // that got stuck for it, until it is mended.
    for (std::size_t i = 0; i < state.causes.outages().size(); ++i) {
        const Outage& one = state.causes.outages()[i];
        const auto splits_replicas = [&] {
            Cause cut;
            cut.kind = one.kind;
            cut.node = one.node;
            cut.peer = one.peer;
            return lost_majority(*this, cut).has_value();
        };
        if (one.lasts() && (one.hurts || one.kind != Kind::cut_link || splits_replicas())) groups.of(one.kind, one.node, one.since_hlc, i);
    }
    for (const Episode& one : state.causes.episodes()) {
        const auto stuck = [&](const Groups::Group& group) { return group.broken == none && root(group.cause.kind) == root(one.kind) && group.cause.node == one.node; };
        if (!one.again || now_hlc - one.until_hlc > quiet_ns || one.kind == Kind::held_message) continue;
        if (one.nameless() && one.in_time) continue;  // nobody was waited for, who could answer in time again
        if (one.took_ns != 0 && std::any_of(groups.all.begin(), groups.all.end(), stuck)) continue;
        groups.of(one.kind, one.node, one.since_hlc, none);
    }
    for (Groups::Group& group : groups.all) {
        Cause& cause = group.cause;
        if (group.broken != none) {
            const Outage& broken = state.causes.outages()[group.broken];
            cause.peer = broken.peer;
            cause.bidirectional = broken.bidirectional;
            cause.repaired_hlc = broken.repaired_hlc;
        } else if (const Episode* episode = state.causes.episode(cause.kind, cause.node, cause.since_hlc)) {
            cause.since_hlc = episode->since_hlc;
            const bool slow = episode->took_ns != 0 && group.members.empty();  // else it does not just take a while any more
            if (slow) cause.said = pace_text(*episode);
            cause.late = root(cause.kind) == Kind::no_answer && (slow || episode->gets_on);
            const auto unsure = [episode](const Transaction* tx) { return under_way(*episode, *tx); };
            const bool goes_on = slow && !episode->in_time;  // the next payment is as slow
            if (group.members.empty() && !goes_on && (episode->in_time || std::none_of(well.begin(), well.end(), unsure))) {
                cause.repaired_hlc = episode->until_hlc;
                cause.leaves_hlc = episode->until_hlc + quiet_ns;
                cause.in_time = episode->in_time;
            }
        }
        sum_up(cause, group.members);
    }
    for (const AlertRow& row : state.alerts.firing()) {
        auto alert = *events::alert_of(*row.record->order);
        Cause cause;
        cause.kind = Kind::rule;
        cause.since_hlc = alert.since_ns;
        cause.rule = std::move(alert.rule);
        cause.said = std::move(alert.text);
        cause.filter = std::move(alert.filter);
        groups.all.push_back({std::move(cause), none});
    }
    std::vector<Cause> causes;
    for (Groups::Group& group : groups.all) causes.push_back(std::move(group.cause));
    std::set<std::string> alerts;
    for (const Cause& cause : causes) alerts.insert(cause.rule);
    std::erase_if(causes, [&](const Cause& cause) { return is_expected_while_drained(cause) && alerts.contains("drain." + cause.node.name()); });
    sort_causes(*this, causes);
    return causes;
}

bool View::waits_for(const Transaction& tx, std::string_view written, std::int64_t now_hlc) const {
    const std::string id = cause_id(written);
    const std::string_view named = id;
    const State& state = *m_state;
    const auto slot = state.payments.find(tx.xid);
    if (slot == TransactionTable::none) return false;
    const auto since_then = [&](const Reason& reason, std::string_view since) {
        const auto begins = [since](std::int64_t hlc) { return std::to_string(hlc) == since; };
        if (reason.broken != Reason::none) return begins(state.causes.outages()[reason.broken].since_hlc);
        if (reason.kind == Kind::heuristic || reason.kind == Kind::damage)
            return std::any_of(state.payments.forced().begin(), state.payments.forced().end(), [&](Slot other) {
                const auto same = why_forced(*state.payments.get(other));
                return same && same->kind == reason.kind && same->node == reason.node && begins(same->since_hlc);
            });
        if (const Episode* episode = state.causes.episode(reason.kind, reason.node, reason.since_hlc)) return begins(episode->since_hlc);
        if (begins(reason.since_hlc)) return true;
        const auto all = state.diagnosis().all_reasons(now_hlc);  // the cause began with the first of those that wait for the same
        return std::any_of(all.begin(), all.end(), [&](const Reason& same) {
            return root(same.kind) == root(reason.kind) && same.node == reason.node && begins(same.since_hlc);
        });
    };
    const auto is_meant = [&](const std::optional<Reason>& reason) {
        if (!reason) return false;
        Cause cause;
        cause.kind = reason->kind;
        cause.node = reason->node;
        if (reason->broken != Reason::none) cause.peer = state.causes.outages()[reason->broken].peer;
        const std::string place = cause.place() + ".";
        const std::size_t both = std::min(place.size(), named.size());
        if (!same_but_for_case(named.substr(0, both), place.substr(0, both))) return false;
        return named.size() >= place.size() ? named.size() == place.size() || since_then(*reason, named.substr(place.size())) : place[named.size()] == '.';
    };
    return (tx.open() && is_meant(state.diagnosis().why_open(slot, tx, now_hlc))) || (tx.forced_open() && is_meant(why_forced(tx)));
}

// Both directions of a link, cut one by one, are one cut link.
std::vector<CutLink> View::cuts() const {
    std::vector<CutLink> cuts;
    for (const Outage& one : m_state->causes.outages()) {
        if (!one.lasts() || one.kind != Kind::cut_link || !one.xid.empty()) continue;
        const auto same = std::find_if(cuts.begin(), cuts.end(), [&](const CutLink& cut) { return (cut.from == one.node && cut.to == one.peer) || (cut.from == one.peer && cut.to == one.node); });
        if (same == cuts.end()) cuts.push_back({one.node, one.peer, one.bidirectional, one.since_hlc});
        else same->bidirectional = same->bidirectional || one.bidirectional || same->from != one.node;
    }
    return cuts;
}

Counters View::counters(std::int64_t now_hlc) const {
    Counters counters;
    const State& state = *m_state;
    for (const auto slot : state.payments.open_slots()) {
        const Transaction& tx = *state.payments.get(slot);
        ++counters.open;
        if (tx.in_doubt_hlc != 0) ++counters.in_doubt;
        if (tx.stuck(now_hlc)) ++counters.stuck;
        if (tx.state == PaymentState::blocked) ++counters.blocked;
        if (undelivered(tx, now_hlc)) ++counters.not_delivered;
        if (tx.waiting()) ++counters.waiting;
        if (past_due(tx, now_hlc)) ++counters.past_due;
    }
    for (const auto slot : state.payments.forced()) {
        const Transaction& tx = *state.payments.get(slot);
        if (damage_known(tx)) ++counters.damage;
        else if (tx.forced_open()) ++counters.heuristic;
    }
    return counters;
}

std::int64_t View::oldest_in_doubt_ns(std::int64_t now_hlc) const {
    std::int64_t oldest = 0;
    for (const auto slot : m_state->payments.open_slots()) {
        const Transaction& tx = *m_state->payments.get(slot);
        if (tx.in_doubt_hlc != 0) oldest = std::max(oldest, now_hlc - tx.in_doubt_hlc);
    }
    return oldest;
}

}  // namespace indoubt::view
