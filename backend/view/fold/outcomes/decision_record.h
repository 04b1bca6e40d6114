// SPDX-License-Identifier: GPL-3.0-or-later
// A decision is proved by a record of it that is on disk. A lazy record proves nothing until it is synced, because a crash could still lose
// it. Advice is based on such records, and an operator action that delivers a decision cites one.
#pragma once
#include <optional>

#include "view/fold/transaction.h"

namespace indoubt::view {

struct DecisionRecord {
    Outcome outcome = Outcome::none;
    NodeId node;
    std::uint64_t lsn = 0;
};

// The record to cite for a branch's state: its outcome, or else its PREPARED. 0 if there is none, or if a crash could still lose it.
inline std::uint64_t evidence_lsn(const Branch& branch) {
    if (branch.decided_lsn == 0) return branch.prepared_lsn;
    return branch.decided_on_disk ? branch.decided_lsn : 0;
}

// The record of the node that decided the payment.
inline std::optional<DecisionRecord> record_of_decider(const Transaction& tx) {
    if (tx.decision == Outcome::none || !tx.decision_on_disk) return std::nullopt;
    return DecisionRecord{tx.decision, tx.decided_at, tx.decision_lsn};
}

// The record of a branch: the COMMIT or ABORT that it has learned, or its refusal. A forced outcome is not a decision, but if it caused
// damage that has been repaired, the record of the repair states the decision.
inline std::optional<DecisionRecord> decision_record(const Branch& branch) {
    if (!branch.decided_on_disk || (branch.phase != BranchPhase::committed && branch.phase != BranchPhase::aborted)) return std::nullopt;
    const Outcome outcome = branch.phase == BranchPhase::committed ? Outcome::commit : Outcome::abort;
    if (branch.heuristic == (outcome == Outcome::commit ? Heuristic::commit : Heuristic::rollback)) return std::nullopt;
    return DecisionRecord{outcome, branch.node, branch.decided_lsn};
}

// The record to present to other nodes. A branch that only checks is skipped, because it may have voted READ-ONLY in an earlier
// incarnation.
inline std::optional<DecisionRecord> decision_record(const Transaction& tx) {
    if (auto record = record_of_decider(tx)) return record;
    for (const Branch& branch : tx.branches)
        if (branch.updater)
            if (auto record = decision_record(branch)) return record;
    return std::nullopt;
}

// The decision, if it is known: from such a record, or because the deciding node has announced ABORT, which is final with or without a
// record (lsn 0).
inline std::optional<DecisionRecord> known_decision(const Transaction& tx) {
    if (auto record = decision_record(tx)) return record;
    if (tx.decision == Outcome::abort && tx.decision_durable && !tx.decided_at.empty())
        return DecisionRecord{Outcome::abort, tx.decided_at, 0};
    return std::nullopt;
}

}  // namespace indoubt::view
