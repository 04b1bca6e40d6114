// SPDX-License-Identifier: GPL-3.0-or-later
// Cause before cases: what is wrong, grouped by why, and the counters beside it.
#include <algorithm>
#include <cctype>
#include <limits>
#include <tuple>

#include "events/alert.h"
#include "view/fold/cause_text.h"
#include "view/fold/causes.h"
#include "view/fold/damage.h"
#include "view/fold/obstacles.h"
#include "view/fold/pace.h"
#include "view/fold/state.h"
#include "view/fold/why.h"

namespace indoubt::view {

namespace {

using Kind = Cause::Kind;

// Wrong money first; then what holds up most payments, and of those alike what broke before what follows from it.
std::tuple<int, std::size_t, std::size_t, std::int64_t> urgency(const Cause& cause, bool hurts) {
    static constexpr Kind order[] = {Kind::node_down, Kind::node_suspended, Kind::cut_link, Kind::lost_records, Kind::no_answer, Kind::held_message, Kind::lock_wait, Kind::not_known, Kind::heuristic};
    enum Rank { wrong, holds_up, forced, firing, hurts_nobody, over };  // a forced outcome holds up nothing: it waits for a person
    const Rank rank = cause.over()                    ? over
                      : cause.kind == Kind::damage    ? wrong
                      : cause.kind == Kind::heuristic ? forced
                      : cause.kind == Kind::rule      ? firing  // somebody wants to know; a broken node that nobody waits for can wait
                      : hurts                         ? holds_up
                                                      : hurts_nobody;
    const auto place = static_cast<std::size_t>(std::find(std::begin(order), std::end(order), root(cause.kind)) - std::begin(order));
    return {rank, std::numeric_limits<std::size_t>::max() - cause.payments.size(), place, cause.since_hlc};
}

// Payments by why they are stuck.
struct Groups {
    struct Group {
        Cause cause;
        std::size_t broken;  // in the state's breaks
        bool hurts = true;   // payments wait for it, or have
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
        for (const auto& [currency, minor] : cause.kind == Kind::damage ? tx->damages() : tx->held())
            if (minor != 0) events::add(cause.held_minor, currency, minor);
    }
}

}  // namespace

std::string_view word(Kind kind) {
    switch (kind) {
        case Kind::node_down: return "node-down";
        case Kind::node_suspended: return "node-suspended";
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

std::string Cause::id() const { return place() + "." + std::to_string(since_hlc); }
std::string Cause::place() const { return std::string(word(root(kind))) + "." + (kind == Kind::rule ? rule : node.name()) + (peer.empty() ? "" : "." + peer.name()); }

std::optional<View::State::Reason> View::State::broken_node(NodeId id) const {
    for (std::size_t i = breaks.size(); i-- > 0;)
        if (breaks[i].lasts() && breaks[i].kind != Kind::cut_link && breaks[i].node == id) return Reason{breaks[i].kind, id, breaks[i].since_hlc, i};
    return std::nullopt;
}

static bool keeps_apart(const Break& cut, const Transaction& tx, const NodeRow* coordinator) {
    return keeps_apart(CutLink{cut.node, cut.peer, cut.both_ways, cut.since_hlc, cut.xid}, tx, coordinator ? coordinator->incarnation : 0);
}

// Asked there and not stuck so far: it may still come to wait as others did.
static bool under_way(const Spell& spell, const Transaction& tx) {
    const Branch* branch = tx.branch(spell.node);
    if (spell.kind == Kind::lock_wait) return branch && branch->waiting;
    if (spell.kind == Kind::lost_records) return tx.orphaned;
    return spell.node == tx.xid.coordinator || (branch && (branch->in_doubt() || vote_missing(tx, *branch)));
}

// Something has yet to pass there, or has to come from there.
static bool concerns(const Break& broken, const Transaction& tx, const NodeRow* coordinator) {
    if (broken.kind == Kind::cut_link) return keeps_apart(broken, tx, coordinator);
    const Branch* branch = tx.branch(broken.node);
    return broken.node == tx.xid.coordinator || (branch && (branch->in_doubt() || vote_missing(tx, *branch)));
}

// A cut between a branch and where the answer is, in the direction in which something has yet to pass. The node behind it is up, and asking it
// again would change nothing.
std::optional<View::State::Reason> View::State::broken_link(const Transaction& tx) const {
    for (std::size_t i = 0; i < breaks.size(); ++i)
        if (breaks[i].lasts() && breaks[i].kind == Kind::cut_link && keeps_apart(breaks[i], tx, find_node(tx.xid.coordinator))) return Reason{Kind::cut_link, breaks[i].node, breaks[i].since_hlc, i};
    return std::nullopt;
}

// All is well again and nobody has asked since: to say that somebody does not answer would be a lie.
std::optional<View::State::Reason> View::State::repaired(const Transaction& tx, std::int64_t now_hlc) const {
    for (std::size_t i = breaks.size(); i-- > 0;) {
        const Break& one = breaks[i];
        if (one.lasts() || tx.begun_hlc > one.mended_hlc || now_hlc - one.mended_hlc > catch_up_ns) continue;
        if (concerns(one, tx, find_node(tx.xid.coordinator))) return Reason{one.kind, one.node, one.since_hlc, i};
    }
    return std::nullopt;
}

// Several wait for what was decided, or have got it late, all of them: what is slow is where it comes from.
static bool reached_nobody_in_time(const Transaction& tx) {
    std::size_t late = 0;
    for (const Branch& branch : tx.branches) {
        if (branch.prepared_hlc == 0) continue;
        if (!branch.in_doubt() && branch.decided_hlc - tx.decided_hlc <= stuck_after_ns) return false;
        ++late;
    }
    return late > 1;
}

// Several have voted, and no vote has been received.
static bool heard_nobody(const Transaction& tx) {
    std::size_t voted = 0;
    for (const Branch& branch : tx.branches) {
        if (!vote_missing(tx, branch) || branch.vote == Vote::none) return false;
        ++voted;
    }
    return voted > 1;
}

std::optional<View::State::Reason> View::State::why_in_doubt(Slot slot, const Transaction& tx, std::int64_t now_hlc) const {
    if (const auto broken = broken_node(answer_at(tx))) return broken;
    for (const Branch& branch : tx.branches)
        if (branch.in_doubt())
            if (const auto broken = broken_node(branch.node)) return broken;
    for (const Held& message : held)
        if (message.slot == slot) return Reason{Kind::held_message, message.node, message.hlc};
    if (const auto cut = broken_link(tx)) return cut;
    for (const Branch& branch : tx.branches)  // its vote is still out, and its node is not there to cast it
        if (vote_missing(tx, branch))
            if (const auto broken = broken_node(branch.node)) return broken;
    if (!tx.stuck(now_hlc)) return std::nullopt;  // one unanswered question is no cause yet
    for (const Branch& branch : tx.branches)
        if (branch.waiting) return Reason{Kind::lock_wait, branch.node, branch.waiting_hlc};
    if (tx.orphaned) return Reason{Kind::lost_records, tx.xid.coordinator, lost_since(tx) != 0 ? lost_since(tx) : tx.in_doubt_hlc};
    if (const auto healed = repaired(tx, now_hlc)) return healed;
    std::int64_t since = tx.in_doubt_hlc;  // while something else kept it nobody could have answered
    for (const Break& one : breaks)
        if (!one.lasts() && tx.begun_hlc < one.mended_hlc && concerns(one, tx, find_node(tx.xid.coordinator))) since = std::max(since, one.mended_hlc);
    if (tx.decision != Outcome::none && tx.decision_durable) since = std::max(since, tx.decided_hlc);
    if (now_hlc - since <= stuck_after_ns) return std::nullopt;  // it gets on
    if (tx.decision != Outcome::none && tx.decision_durable) {
        if (reached_nobody_in_time(tx)) return Reason{Kind::no_answer, answer_at(tx), since};
        for (const Branch& branch : tx.branches)  // whom it does not reach is at fault, not the coordinator that keeps sending it
            if (branch.in_doubt()) return Reason{undelivered(tx, now_hlc) ? Kind::not_delivered : Kind::no_answer, branch.node, since};
    }
    // The coordinator collects: it is the missing vote that does not come. Of a node that has voted on others since, this one was lost.
    const NodeRow* coordinator = find_node(tx.xid.coordinator);
    const bool collects = tx.decision == Outcome::none && coordinator && coordinator->incarnation == tx.xid.incarnation;
    const auto silent = [&](NodeId id, std::int64_t from) {
        const bool lost = collects && answers_since(id, tx);
        return Reason{lost ? Kind::not_delivered : Kind::no_answer, id, from, Reason::none, lost};
    };
    if (collects && !heard_nobody(tx))
        for (const Branch& branch : tx.branches)
            if (vote_missing(tx, branch)) return silent(branch.node, since);
    if (const auto vote = late_votes.find(slot); vote != late_votes.end()) since = std::max(since, vote->second);  // it could not decide before
    if (now_hlc - since <= stuck_after_ns) return std::nullopt;
    return silent(tx.xid.coordinator, since);
}

std::optional<View::State::Reason> View::State::why_unsettled(Slot slot, const Transaction& tx, std::int64_t now_hlc) const {
    if (tx.in_doubt_hlc != 0 && (tx.stuck(now_hlc) || tx.state == PaymentState::blocked)) return why_in_doubt(slot, tx, now_hlc);
    for (const Branch& branch : tx.branches) {
        if (!branch.waiting || now_hlc - branch.waiting_hlc <= stuck_after_ns) continue;
        // Behind a stuck payment's lock: that payment's cause is the one to remedy.
        const auto& holders = branch.waits_for.xids;
        const bool behind_stuck = std::any_of(holders.begin(), holders.end(), [&](const Xid& xid) {
            const auto holder = transactions.find(xid);
            return holder != TransactionTable::none && transactions.get(holder)->stuck(now_hlc);
        });
        if (behind_stuck) continue;
        return Reason{Kind::lock_wait, branch.node, branch.waiting_hlc};
    }
    if (tx.state == PaymentState::committing && tx.decided_hlc != 0 && now_hlc - tx.decided_hlc > stuck_after_ns) {
        const auto not_delivered_yet = [](const Branch& branch) { return branch.updater && branch.phase != BranchPhase::committed; };
        for (const Branch& branch : tx.branches)
            if (not_delivered_yet(branch))
                if (const auto broken = broken_node(branch.node)) return broken;
        if (const auto cut = broken_link(tx)) return cut;
        if (const auto healed = repaired(tx, now_hlc)) return healed;
        const auto branch = std::find_if(tx.branches.begin(), tx.branches.end(), not_delivered_yet);
        return Reason{Kind::not_delivered, branch == tx.branches.end() ? tx.xid.coordinator : branch->node, tx.decided_hlc};
    }
    return std::nullopt;
}

const View::State::NodeBook* View::State::find_book(NodeId id) const {
    for (std::size_t i = 0; i < nodes.size(); ++i)
        if (nodes[i].node == id) return &books[i];
    return nullptr;
}

// That somebody does not answer follows from knowing that nothing else is wrong. Where nobody wrote down who was up, or only the records of a
// past are left, which tell of no lock and of no message that was held back, it would be a guess, and people act on it.
std::optional<View::State::Reason> View::State::why_open(Slot slot, const Transaction& tx, std::int64_t now_hlc) const {
    auto reason = why_unsettled(slot, tx, now_hlc);
    if (!reason || root(reason->kind) != Kind::no_answer) return reason;
    const auto unreported = [this](NodeId id) { return find_book(id) && find_book(id)->unreported; };
    const bool nobody_knows =
        unreported(tx.xid.coordinator) || std::any_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) { return unreported(branch.node); });
    const NodeBook* silent = find_book(reason->node);
    const bool on_disk = tx.decision != Outcome::none && tx.decision_durable;  // then records alone show whom it has not reached
    if (nobody_knows || ((reason->kind == Kind::no_answer || reason->of_vote) && silent && silent->from_log && !on_disk)) return Reason{Kind::not_known, tx.xid.coordinator, reason->since_hlc};
    return reason;
}

std::optional<View::State::Reason> View::State::why_forced(const Transaction& tx) const {
    const bool damage = tx.damage_open();  // it is the graver one, wherever it stands
    for (const Branch& branch : tx.branches)
        if (branch.heuristic != Heuristic::none && branch.phase != BranchPhase::forgotten && view::damage_open(tx, branch) == damage)
            return Reason{damage ? Kind::damage : Kind::heuristic, branch.node, branch.decided_hlc};
    return std::nullopt;
}

std::vector<Cause> View::causes(std::int64_t now_hlc) const {
    const State& state = *m_state;
    constexpr std::size_t none = State::Reason::none;
    Groups groups;
    std::vector<const Transaction*> well;  // open, and nothing is wrong with them
    const auto add = [&](const std::optional<State::Reason>& reason, const Transaction& tx) {
        if (!reason && tx.open() && !state.spells.empty()) well.push_back(&tx);
        if (reason) groups.of(reason->kind, reason->node, reason->since_hlc, reason->broken).members.push_back(&tx);
    };
    for (const auto slot : state.open_slots()) add(state.why_open(slot, *state.transactions.get(slot), now_hlc), *state.transactions.get(slot));
    for (const auto slot : state.notable) add(state.why_forced(*state.transactions.get(slot)), *state.transactions.get(slot));
    // A node that is not there is a cause before anything waits for it: new payments go unanswered. A cut link is one from the first payment
    // that got stuck for it, until it is mended.
    for (std::size_t i = 0; i < state.breaks.size(); ++i) {
        const Break& one = state.breaks[i];
        if (one.lasts() && (one.hurts || one.kind != Kind::cut_link)) groups.of(one.kind, one.node, one.since_hlc, i);
    }
    for (const Spell& one : state.spells) {
        const auto stuck = [&](const Groups::Group& group) { return group.broken == none && root(group.cause.kind) == root(one.kind) && group.cause.node == one.node; };
        if (!one.again || now_hlc - one.until_hlc > quiet_ns || one.kind == Kind::held_message) continue;
        if (one.nameless() && one.in_time) continue;  // nobody was waited for, who could answer in time again
        if (one.took_ns != 0 && std::any_of(groups.all.begin(), groups.all.end(), stuck)) continue;
        groups.of(one.kind, one.node, one.since_hlc, none);
    }
    for (Groups::Group& group : groups.all) {
        Cause& cause = group.cause;
        if (group.broken != none) {
            const Break& broken = state.breaks[group.broken];
            cause.peer = broken.peer;
            cause.both_ways = broken.both_ways;
            cause.mended_hlc = broken.mended_hlc;
            group.hurts = broken.hurts || !group.members.empty();
        } else if (const Spell* spell = state.spell(cause.kind, cause.node, cause.since_hlc)) {
            cause.since_hlc = spell->since_hlc;
            const bool slow = spell->took_ns != 0 && group.members.empty();  // else it does not just take a while any more
            if (slow) cause.said = pace_text(*spell);
            cause.late = root(cause.kind) == Kind::no_answer && (slow || spell->gets_on);
            const auto unsure = [spell](const Transaction* tx) { return under_way(*spell, *tx); };
            const bool goes_on = slow && !spell->in_time;  // the next payment is as slow
            if (group.members.empty() && !goes_on && (spell->in_time || std::none_of(well.begin(), well.end(), unsure))) {
                cause.mended_hlc = spell->until_hlc;
                cause.leaves_hlc = spell->until_hlc + quiet_ns;
                cause.in_time = spell->in_time;
            }
        }
        sum_up(cause, group.members);
    }
    for (const AlertRow& row : state.alerts) {
        auto alert = *events::alert_of(*row.record->order);
        Cause cause;
        cause.kind = Kind::rule;
        cause.since_hlc = alert.since_ns;
        cause.rule = std::move(alert.rule);
        cause.said = std::move(alert.text);
        cause.filter = std::move(alert.filter);
        groups.all.push_back({std::move(cause), none});
    }
    std::stable_sort(groups.all.begin(), groups.all.end(), [](const Groups::Group& a, const Groups::Group& b) {
        return urgency(a.cause, a.hurts) < urgency(b.cause, b.hurts);
    });
    std::vector<Cause> causes;
    for (Groups::Group& group : groups.all) causes.push_back(std::move(group.cause));
    return causes;
}

bool View::waits_for(const Transaction& tx, std::string_view written, std::int64_t now_hlc) const {
    const std::string id = cause_id(written);
    const std::string_view named = id;
    const State& state = *m_state;
    const auto slot = state.transactions.find(tx.xid);
    if (slot == TransactionTable::none) return false;
    const auto since_then = [&](const State::Reason& reason, std::string_view since) {
        const auto begins = [since](std::int64_t hlc) { return std::to_string(hlc) == since; };
        if (reason.broken != State::Reason::none) return begins(state.breaks[reason.broken].since_hlc);
        if (reason.kind == Kind::heuristic || reason.kind == Kind::damage)
            return std::any_of(state.notable.begin(), state.notable.end(), [&](State::Slot other) {
                const auto same = state.why_forced(*state.transactions.get(other));
                return same && same->kind == reason.kind && same->node == reason.node && begins(same->since_hlc);
            });
        if (const Spell* spell = state.spell(reason.kind, reason.node, reason.since_hlc)) return begins(spell->since_hlc);
        if (begins(reason.since_hlc)) return true;
        const auto open = state.open_slots();  // the cause began with the first of those that wait for the same
        return std::any_of(open.begin(), open.end(), [&](State::Slot other) {
            const auto same = state.why_open(other, *state.transactions.get(other), now_hlc);
            return same && root(same->kind) == root(reason.kind) && same->node == reason.node && begins(same->since_hlc);
        });
    };
    const auto is_meant = [&](const std::optional<State::Reason>& reason) {
        if (!reason) return false;
        Cause cause;
        cause.kind = reason->kind;
        cause.node = reason->node;
        if (reason->broken != State::Reason::none) cause.peer = state.breaks[reason->broken].peer;
        const std::string place = cause.place() + ".";
        const auto alike = [](char a, char b) { return std::tolower(static_cast<unsigned char>(a)) == std::tolower(static_cast<unsigned char>(b)); };
        const std::size_t both = std::min(place.size(), named.size());
        if (!std::equal(named.begin(), named.begin() + static_cast<std::ptrdiff_t>(both), place.begin(), alike)) return false;
        return named.size() >= place.size() ? named.size() == place.size() || since_then(*reason, named.substr(place.size())) : place[named.size()] == '.';
    };
    return (tx.open() && is_meant(state.why_open(slot, tx, now_hlc))) || (tx.forced_open() && is_meant(state.why_forced(tx)));
}

// Both directions of a link, cut one by one, are one cut link.
std::vector<CutLink> View::cuts() const {
    std::vector<CutLink> cuts;
    for (const Break& one : m_state->breaks) {
        if (!one.lasts() || one.kind != Kind::cut_link || !one.xid.empty()) continue;
        const auto same = std::find_if(cuts.begin(), cuts.end(), [&](const CutLink& cut) { return (cut.from == one.node && cut.to == one.peer) || (cut.from == one.peer && cut.to == one.node); });
        if (same == cuts.end()) cuts.push_back({one.node, one.peer, one.both_ways, one.since_hlc});
        else same->both_ways = same->both_ways || one.both_ways || same->from != one.node;
    }
    return cuts;
}

Counters View::counters(std::int64_t now_hlc) const {
    Counters counters;
    const State& state = *m_state;
    for (const auto slot : state.open_slots()) {
        const Transaction& tx = *state.transactions.get(slot);
        ++counters.open;
        if (tx.in_doubt_hlc != 0) ++counters.in_doubt;
        if (tx.stuck(now_hlc)) ++counters.stuck;
        if (tx.state == PaymentState::blocked) ++counters.blocked;
        if (undelivered(tx, now_hlc)) ++counters.not_delivered;
        if (tx.waiting()) ++counters.waiting;
        if (past_due(tx, now_hlc)) ++counters.past_due;
    }
    for (const auto slot : state.notable) {
        const Transaction& tx = *state.transactions.get(slot);
        if (tx.damage_open()) ++counters.damage;
        else if (tx.forced_open()) ++counters.heuristic;
    }
    return counters;
}

std::int64_t View::oldest_in_doubt_ns(std::int64_t now_hlc) const {
    std::int64_t oldest = 0;
    for (const auto slot : m_state->open_slots()) {
        const Transaction& tx = *m_state->transactions.get(slot);
        if (tx.in_doubt_hlc != 0) oldest = std::max(oldest, now_hlc - tx.in_doubt_hlc);
    }
    return oldest;
}

}  // namespace indoubt::view
