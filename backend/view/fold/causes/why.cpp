// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/why.h"

#include <algorithm>

#include "base/money.h"
#include "base/text.h"
#include "engine/commit/declared.h"
#include "events/legacy_notes.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/accounts/external.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/fold/node_names.h"
#include "view/fold/xa.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::view {

namespace {

const LostNode* lost_of(const Broken& broken, NodeId node) {
    const auto found = std::find_if(broken.nodes.begin(), broken.nodes.end(), [node](const LostNode& one) { return one.node == node; });
    return found == broken.nodes.end() ? nullptr : &*found;
}

// "T is down"; empty: it can be reached.
Text away(const Broken& broken, NodeId node) {
    const LostNode* found = lost_of(broken, node);
    return found ? found->text : Text();
}

// Empty unless so many replicas or acceptors are unavailable that the payment cannot be decided.
Text no_majority_text(const Transaction& tx, const Broken& broken) {
    const commit::Declared& protocol = commit::declared_of(tx.protocol.name);
    if (tx.decision_durable || protocol.keepers != commit::Keepers::managers || protocol.uses_store) return {};
    std::vector<NodeId> gone = broken.managers;
    std::erase_if(gone, [&](NodeId node) { return !lost_of(broken, node); });
    if (gone.size() < 2 || 2 * gone.size() < broken.managers.size()) return {};
    return msg("the coordinators have no majority without %1", base::join_and(names_of(gone)));
}

// What is broken between the payment and its end, in the order in which causes blame it. Who has nothing to say or to hear any more is not.
Text lock_blockers(const Transaction& tx, const Broken& broken) {
    if (Text so = no_majority_text(tx, broken); !so.empty()) return so;
    if (Text so = away(broken, answer_at(tx)); !so.empty()) return so;
    for (const Branch& branch : tx.branches)
        if (Text so = away(broken, branch.node); !so.empty() && branch.in_doubt()) return so;
    for (const CutLink& cut : broken.cuts)
        if (keeps_apart(cut, tx, broken.life_of(tx.xid.coordinator))) return cut_text(cut);
    const bool commits = tx.decision == Outcome::commit;
    for (const Branch& branch : tx.branches) {
        const bool to_commit = commits && branch.updater && (branch.phase == BranchPhase::none || branch.phase == BranchPhase::active);
        if (Text so = away(broken, branch.node); !so.empty() && (to_commit || vote_missing(tx, branch))) return so;
    }
    return {};
}

// Every branch in doubt has its outcome, and waits only for its external accounts.
bool all_booking(const Transaction& tx) {
    const auto booking = std::ranges::count_if(tx.branches, [](const Branch& branch) { return branch.booking != Outcome::none; });
    return booking > 0 && booking == std::ranges::count_if(tx.branches, &Branch::in_doubt);
}

bool owes_an_ack(const Branch& branch) { return branch.updater && !branch.acked && branch.phase != BranchPhase::read_only; }

Text amounts(const events::Sums& sums) {
    std::vector<Text> all;
    for (const auto& [currency, minor] : sums) all.push_back(base::verbatim(base::text({minor, currency}, true)));
    return base::join_and(all);
}

// What keeps the outcome from a branch that is prepared.
Text kept_from(const Transaction& tx, const Branch& branch, const Broken& broken) {
    const std::string coordinator = tx.xid.coordinator.name();
    if (Text so = no_majority_text(tx, broken); !so.empty()) return so;
    for (const NodeId node : {branch.node, answer_at(tx)})
        if (Text so = away(broken, node); !so.empty()) return so;
    for (const CutLink& cut : broken.cuts)
        if ((cut.from == branch.node || cut.to == branch.node) && keeps_apart(cut, tx, broken.life_of(tx.xid.coordinator))) return cut_text(cut);
    if (tx.decision != Outcome::none && tx.decision_durable) {
        if (tx.decided_at.empty()) return msg("%1 not yet delivered", events::word(tx.decision));
        return msg("%1 from %2 not yet delivered", events::word(tx.decision), tx.decided_at.name());
    }
    if (tx.orphaned) return msg("%1 has lost its records", coordinator);
    if (branch.asked_hlc != 0 && branch.asks > 1) return msg("no response from %1 after %2 inquiries", coordinator, branch.asks);
    if (branch.asked_hlc != 0) return branch.asks == 1 ? msg("no response from %1 after 1 inquiry", coordinator) : msg("no response from %1", coordinator);
    const auto missing = branches_where(tx, [](const Branch& other) { return other.vote == Vote::none; });
    return missing.empty() ? msg("waiting for the decision from %1", coordinator) : msg("no vote from %1", base::join(names_of(missing)));
}

}  // namespace

LostNode lost(NodeId node, std::string_view state) {
    const std::string name = node.name();
    if (state == word(NodeState::down)) return {node, msg("%1 is down", name)};
    if (state == word(NodeState::suspended)) return {node, msg("%1 is suspended", name)};
    return {node, msg("%1 is unreachable", name)};
}

Incarnation Broken::life_of(NodeId node) const {
    const auto found = std::find_if(lives.begin(), lives.end(), [node](const auto& one) { return one.first == node; });
    return found == lives.end() ? 0 : found->second;
}

bool undelivered(const Transaction& tx, std::int64_t now_hlc) {
    return !all_booking(tx) && tx.decision != Outcome::none && tx.decision_durable && tx.in_doubt_hlc != 0 && now_hlc - tx.decided_hlc > base::limits::stuck_after_ms * 1'000'000;
}

bool past_due(const Transaction& tx, std::int64_t now_hlc) {
    return tx.open() && tx.payment && tx.payment->due_at_ns != 0 && tx.payment->due_at_ns < now_hlc;
}

bool blocked(const Transaction& tx, const Branch& branch) {
    return branch.blocked || (tx.state == PaymentState::blocked && branch.in_doubt() && branch.asked_hlc != 0 && branch.booking == Outcome::none);
}

Text refusal_text(events::Refusal refusal) {
    return refusal == events::Refusal::wrong_incarnation ? msg("a participant restarted") : base::term(events::word(refusal));
}

Text why_aborted(const Transaction& tx) {
    const auto late = events::missing_voters(tx.refusal, tx.reason.english());
    const bool voted = std::any_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) {
        return branch.vote != Vote::none && std::find(late.begin(), late.end(), branch.node.name()) != late.end();
    });
    return voted ? msg("%1 received %2", tx.xid.coordinator.name(), tx.reason) : tx.reason;  // it was cast, and came too late or never
}

Text why(const Transaction& tx, const Broken& broken) {
    const std::string coordinator = tx.xid.coordinator.name();
    if (compensated(tx)) return msg("a forced outcome contradicted the decision and was compensated");
    if (was_kept(tx)) return is_paid(tx) ? msg("closed as paid") : msg("closed as unpaid");
    if (tx.damage && ended_externally(tx)) return msg("a branch was ended outside Indoubt, against the decision");
    if (tx.damage) return msg("a forced outcome contradicts the decision");
    if (tx.contradictory()) {
        const auto in = [&](BranchPhase phase) { return names_of(branches_where(tx, [&](const Branch& branch) { return branch.enrolled && branch.phase == phase; })); };
        if (const auto aborted = in(BranchPhase::aborted); !aborted.empty())
            return msg("mixed outcome: %1 committed, but %2 aborted", base::join(in(BranchPhase::committed)), base::join(aborted));
    }
    if (!tx.open()) return forced_text(tx);
    if (Text so = lock_blockers(tx, broken); !so.empty() && !all_booking(tx)) return so;
    if (tx.orphaned) return msg("%1 has lost its records, and no reachable branch knows the outcome", coordinator);
    for (const Branch& branch : tx.branches)
        if (blocked(tx, branch)) return msg("blocked at %1: no response from %2", branch.node.name(), coordinator);
    for (const Branch& branch : tx.branches) {
        if (Text external = accounts_wait_text(branch); !external.empty()) return external;
        if (!branch.waiting) continue;
        const Text waits = msg("waiting at %1 for the lock on %2", branch.node.name(), events::mask_account(branch.waits_at));
        return branch.waits_for.empty() ? waits : msg("%1 held by %2", waits, events::text(branch.waits_for));
    }
    for (const Branch& branch : tx.branches)
        if (branch.in_doubt() && branch.asked_hlc != 0) return msg("%2 has no response from %1", coordinator, branch.node.name());
    if (tx.decision != Outcome::none) {
        const bool acknowledges = tx.decision == Outcome::commit && !is_xa(tx.xid);  // a database server sends no ACK
        const auto missing = branches_where(tx, [&](const Branch& branch) { return acknowledges ? owes_an_ack(branch) : branch.in_doubt(); });
        return missing.empty() ? msg("decided; not yet acknowledged by all branches") : msg("decided; not yet acknowledged by %1", base::join(names_of(missing)));
    }
    for (const Branch& branch : tx.branches)
        if (branch.vote == Vote::none) return msg("no vote from %1", branch.node.name());
    return msg("waiting for the decision from %1", coordinator);
}

Text why(const Transaction& tx, const Branch& branch, const Broken& broken) {
    using base::term;
    if (compensated(tx, branch)) return msg("the forced outcome contradicted the decision and was compensated");
    if (branch.heuristic != Heuristic::none && was_kept(tx)) return msg("the forced outcome was kept instead of the decision");
    if (branch.damage) {
        const events::Sums stake = tx.payment ? events::stake_of(*tx.payment, branch.node) : events::Sums{};
        const Text harm = stake.empty() ? term(meaning::contradicts) : msg("%1: %2 at risk", term(meaning::contradicts), amounts(stake));
        return branch.ended_externally ? msg("%1; %2", ended_externally_text(branch.heuristic), harm) : harm;
    }
    if (branch.heuristic != Heuristic::none) {
        const Text forced = branch.ended_externally ? ended_externally_text(branch.heuristic) : msg("an operator forced %1", term(events::word(branch.heuristic)));
        if (branch.phase == BranchPhase::forgotten) return msg("%1; %2", forced, term(meaning::forgotten));
        if (tx.decision == Outcome::none || !tx.decision_durable) return tx.open() ? msg("%1; %2", forced, term(meaning::no_evidence)) : forced;
        const bool agrees = (tx.decision == Outcome::commit) == (branch.heuristic == Heuristic::commit);
        return agrees ? msg("%1, which matches the decision", forced) : msg("%1: %2", forced, term(meaning::contradicts));
    }
    if (Text external = accounts_wait_text(branch); !external.empty()) return external;
    if (branch.waiting) return branch.waits_for.empty() ? msg("waiting for %1", branch.waits_at) : msg("waiting for %1, held by %2", branch.waits_at, events::text(branch.waits_for));
    if (branch.in_doubt()) return msg("%1: %2", kept_from(tx, branch, broken), term(meaning::prepared));
    if (!branch.reason.empty()) return branch.reason;
    if (branch.refusal != Refusal::none) return term(events::word(branch.refusal));
    if (!tx.open()) return {};
    if (branch.phase == BranchPhase::none || branch.phase == BranchPhase::active) {
        if (const LostNode* gone = lost_of(broken, branch.node)) {
            if (branch.vote != Vote::none) return gone->text;
            const bool never_asked = gone->since_hlc != 0 && gone->since_hlc < tx.begun_hlc;
            return never_asked ? msg("%1 and has not voted: %2", gone->text, term(meaning::not_voted)) : msg("%1: %2", gone->text, term(meaning::out_of_reach));
        }
        if (branch.vote == Vote::none) return msg("has not voted: %1", term(meaning::not_voted));
    }
    if (branch.phase == BranchPhase::committed && owes_an_ack(branch) && !is_xa(tx.xid)) return msg("committed; %1 has not received the ACK", tx.xid.coordinator.name());
    return {};
}

}  // namespace indoubt::view
