// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/why.h"

#include <algorithm>

#include "base/money.h"
#include "base/text.h"
#include "events/refusal_details.h"
#include "view/fold/cause_text.h"
#include "view/fold/damage.h"
#include "view/fold/forced_outcomes.h"
#include "view/fold/obstacles.h"

namespace indoubt::view {

namespace {

const LostNode* lost_of(const Broken& broken, NodeId node) {
    const auto found = std::find_if(broken.nodes.begin(), broken.nodes.end(), [node](const LostNode& one) { return one.node == node; });
    return found == broken.nodes.end() ? nullptr : &*found;
}

// "T is down"; empty: it can be reached.
std::string away(const Broken& broken, NodeId node) {
    const LostNode* found = lost_of(broken, node);
    return found ? found->text : std::string();
}

// What is broken between the payment and its end, in the order in which causes blame it. Who has nothing to say or to hear any more is not.
std::string lock_blockers(const Transaction& tx, const Broken& broken) {
    if (std::string so = away(broken, answer_at(tx)); !so.empty()) return so;
    for (const Branch& branch : tx.branches)
        if (std::string so = away(broken, branch.node); !so.empty() && branch.in_doubt()) return so;
    for (const CutLink& cut : broken.cuts)
        if (keeps_apart(cut, tx, broken.life_of(tx.xid.coordinator))) return cut_text(cut);
    const bool commits = tx.decision == Outcome::commit;
    for (const Branch& branch : tx.branches) {
        const bool to_commit = commits && branch.updater && (branch.phase == BranchPhase::none || branch.phase == BranchPhase::active);
        if (std::string so = away(broken, branch.node); !so.empty() && (to_commit || vote_missing(tx, branch))) return so;
    }
    return {};
}

bool owes_an_ack(const Branch& branch) { return branch.updater && !branch.acked && branch.phase != BranchPhase::read_only; }

std::string amounts(const events::Sums& sums) {
    std::string text;
    for (const auto& [currency, minor] : sums) text += (text.empty() ? "" : " and ") + base::text({minor, currency}, true);
    return text;
}

std::string holder_of(const Branch& branch) { return branch.waits_for.empty() ? std::string() : ", held by " + events::text(branch.waits_for); }

// What keeps the outcome from a branch that is prepared.
std::string kept_from(const Transaction& tx, const Branch& branch, const Broken& broken) {  // untranslated: the command line says this
    const std::string coordinator = tx.xid.coordinator.name();
    for (const NodeId node : {branch.node, answer_at(tx)})
        if (std::string so = away(broken, node); !so.empty()) return so;
    for (const CutLink& cut : broken.cuts)
        if ((cut.from == branch.node || cut.to == branch.node) && keeps_apart(cut, tx, broken.life_of(tx.xid.coordinator))) return cut_text(cut);
    if (tx.decision != Outcome::none && tx.decision_durable)
        return std::string(tx.decision == Outcome::commit ? "COMMIT" : "ABORT") + (tx.decided_at.empty() ? "" : " of " + tx.decided_at.name()) + " has not reached it";
    if (tx.orphaned) return coordinator + " has lost its records of that time";
    if (branch.asked_hlc != 0)
        return "no answer from " + coordinator + (branch.asks > 1 ? ", asked " + std::to_string(branch.asks) + " times" : branch.asks == 1 ? ", asked once" : "");
    std::string missing;
    for (const Branch& other : tx.branches)
        if (other.vote == Vote::none) missing += (missing.empty() ? "" : ", ") + other.node.name();
    return missing.empty() ? "waits for the decision of " + coordinator : "no vote from " + missing;
}

}  // namespace

LostNode lost(NodeId node, std::string_view state) {  // translated: longer sentences hold these
    const std::string name = node.name();
    if (state == word(NodeState::down)) return {node, name + " is down"};
    if (state == word(NodeState::suspended)) return {node, name + " is suspended"};
    return {node, name + " is not reached"};
}

Incarnation Broken::life_of(NodeId node) const {
    const auto found = std::find_if(lives.begin(), lives.end(), [node](const auto& one) { return one.first == node; });
    return found == lives.end() ? 0 : found->second;
}

bool undelivered(const Transaction& tx, std::int64_t now_hlc) {
    return tx.decision != Outcome::none && tx.decision_durable && tx.in_doubt_hlc != 0 && now_hlc - tx.decided_hlc > base::limits::stuck_after_ms * 1'000'000;
}

bool past_due(const Transaction& tx, std::int64_t now_hlc) {
    return tx.open() && tx.payment && tx.payment->due_at_ns != 0 && tx.payment->due_at_ns < now_hlc;
}

bool blocked(const Transaction& tx, const Branch& branch) {
    return branch.blocked || (tx.state == PaymentState::blocked && branch.in_doubt() && branch.asked_hlc != 0);
}

Text why_aborted(const Transaction& tx) {
    const auto late = events::missing_voters(tx.refusal, tx.reason);
    const bool voted = std::any_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) {
        return branch.vote != Vote::none && std::find(late.begin(), late.end(), branch.node.name()) != late.end();
    });
    return voted ? tx.xid.coordinator.name() + " heard " + tx.reason : tx.reason;  // it was cast, and came too late or never
}

Text why(const Transaction& tx, const Broken& broken) {  // untranslated: the command line says this
    const std::string coordinator = tx.xid.coordinator.name();
    if (compensated(tx)) return "a forced outcome contradicted the decision; the damage is compensated";
    if (tx.damage) return "a forced outcome contradicts the decision";
    if (!tx.open()) return forced_text(tx);
    if (std::string so = lock_blockers(tx, broken); !so.empty()) return so;
    if (tx.orphaned) return coordinator + " has lost its records of that time, and no branch that answers knows the outcome";
    for (const Branch& branch : tx.branches)
        if (blocked(tx, branch)) return "blocked at " + branch.node.name() + ": no answer from " + coordinator;
    for (const Branch& branch : tx.branches)
        if (branch.waiting) return "waits at " + branch.node.name() + " for the lock of " + events::mask_account(branch.waits_at) + (branch.waits_for.empty() ? "" : " held by " + events::text(branch.waits_for));
    for (const Branch& branch : tx.branches)
        if (branch.in_doubt() && branch.asked_hlc != 0) return "no answer from " + coordinator + " at " + branch.node.name();
    if (tx.decision != Outcome::none) {
        std::string missing;
        for (const Branch& branch : tx.branches)
            if (tx.decision == Outcome::commit ? owes_an_ack(branch) : branch.in_doubt()) missing += (missing.empty() ? "" : ", ") + branch.node.name();
        return "decided; not confirmed by " + (missing.empty() ? "all" : missing);
    }
    for (const Branch& branch : tx.branches)
        if (branch.vote == Vote::none) return "no vote from " + branch.node.name();
    return "waits for the decision of " + coordinator;
}

Text why(const Transaction& tx, const Branch& branch, const Broken& broken) {  // untranslated: the command line says this
    if (compensated(tx, branch)) return "what was forced contradicted the decision; it is compensated";
    if (branch.damage) {
        const events::Sums stake = tx.payment ? events::stake_of(*tx.payment, branch.node) : events::Sums{};
        return meaning::contradicts + (stake.empty() ? "" : ": " + amounts(stake) + " at stake");
    }
    if (branch.heuristic != Heuristic::none) {
        const std::string forced = "an operator forced " + std::string(events::word(branch.heuristic));
        if (branch.phase == BranchPhase::forgotten) return forced + "; " + meaning::forgotten;
        if (tx.decision == Outcome::none || !tx.decision_durable) return tx.open() ? forced + "; " + meaning::no_evidence : forced;
        const bool agrees = (tx.decision == Outcome::commit) == (branch.heuristic == Heuristic::commit);
        return agrees ? forced + "; the decision agrees" : forced + ": " + meaning::contradicts;
    }
    if (branch.waiting) return "waits for " + branch.waits_at + holder_of(branch);
    if (branch.in_doubt()) return kept_from(tx, branch, broken) + ": " + meaning::prepared;
    if (!branch.reason.empty()) return branch.reason;
    if (branch.refusal != Refusal::none) return std::string(events::word(branch.refusal));
    if (!tx.open()) return "";
    if (branch.phase == BranchPhase::none || branch.phase == BranchPhase::active) {
        if (const LostNode* gone = lost_of(broken, branch.node)) {
            if (branch.vote != Vote::none) return gone->text;
            const bool never_asked = gone->since_hlc != 0 && gone->since_hlc < tx.begun_hlc;
            return gone->text + (never_asked ? ", and has not voted: " : ": ") + (never_asked ? meaning::not_voted : meaning::out_of_reach);
        }
        if (branch.vote == Vote::none) return std::string("has not voted: ") + meaning::not_voted;
    }
    if (branch.phase == BranchPhase::committed && owes_an_ack(branch)) return "has committed; " + tx.xid.coordinator.name() + " has not heard so";
    return "";
}

}  // namespace indoubt::view
