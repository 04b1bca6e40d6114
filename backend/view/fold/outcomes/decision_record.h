// SPDX-License-Identifier: GPL-3.0-or-later
// What proves a decision: a record of it that is on disk. A lazy record proves nothing before a sync has covered it, for a crash could
// still take it back. The advice rests on such records, and an order to deliver the decision names one.
#pragma once
#include <optional>

#include "view/fold/transaction.h"

namespace indoubt::view {

struct DecisionRecord {
    Outcome outcome = Outcome::none;
    NodeId node;
    std::uint64_t lsn = 0;
};

// The record to name for how a branch stands: of its end, or its PREPARED. 0: there is none, or a crash could still take it back.
inline std::uint64_t evidence_lsn(const Branch& branch) {
    if (branch.decided_lsn == 0) return branch.prepared_lsn;
    return branch.decided_on_disk ? branch.decided_lsn : 0;
}

// Of whoever decided the payment.
inline std::optional<DecisionRecord> record_of_decider(const Transaction& tx) {
    if (tx.decision == Outcome::none || !tx.decision_on_disk) return std::nullopt;
    return DecisionRecord{tx.decision, tx.decided_at, tx.decision_lsn};
}

// Of a branch: the COMMIT or ABORT that it has learned, or its refusal. What was forced is no decision; where that was damage and is made
// good since, the record which did so says what was decided.
inline std::optional<DecisionRecord> decision_record(const Branch& branch) {
    if (!branch.decided_on_disk || (branch.phase != BranchPhase::committed && branch.phase != BranchPhase::aborted)) return std::nullopt;
    const Outcome outcome = branch.phase == BranchPhase::committed ? Outcome::commit : Outcome::abort;
    if (branch.heuristic == (outcome == Outcome::commit ? Heuristic::commit : Heuristic::rollback)) return std::nullopt;
    return DecisionRecord{outcome, branch.node, branch.decided_lsn};
}

// The one to show to others. A branch that only checks has none to show: it may have voted READ-ONLY in an earlier life.
inline std::optional<DecisionRecord> decision_record(const Transaction& tx) {
    if (auto record = record_of_decider(tx)) return record;
    for (const Branch& branch : tx.branches)
        if (branch.updater)
            if (auto record = decision_record(branch)) return record;
    return std::nullopt;
}

// How it was decided, as far as anybody can know: by such a record, or because who decides has said ABORT, which it takes back no more,
// with a record or without one (lsn 0).
inline std::optional<DecisionRecord> known_decision(const Transaction& tx) {
    if (auto record = decision_record(tx)) return record;
    if (tx.decision == Outcome::abort && tx.decision_durable && !tx.decided_at.empty())
        return DecisionRecord{Outcome::abort, tx.decided_at, 0};
    return std::nullopt;
}

}  // namespace indoubt::view
