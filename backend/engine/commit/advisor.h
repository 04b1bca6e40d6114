// SPDX-License-Identifier: GPL-3.0-or-later
// The safe-resolution advisor: from durable facts to a verdict. Rules only; ages, retries and trace are no evidence, and a crashed
// node's file is never read. Facts are stable (a decision, a value that a quorum has chosen, a forced refusal, presumption by the
// recovered coordinator), so readings of different times combine.
//
// What is common to the family is here: a decision, a refusal, a coordinator that still collects. Who else keeps a decision the registry
// says of each protocol (declared_of), and what a quorum of them makes certain is one rule for all (quorum.h).
//
// A fence is safe only where it can make nothing wrong that was forced: else the verdict is undetermined, and `against` says why.
//
// Sound: no continuation without heuristic orders contradicts a safe verdict. Complete: undetermined only where both outcomes are still
// reachable. Both are explored for small clusters with one manager (verify/simulation/explore/advisor_check.h); for several there are examples only.
// Source: the protocols' own rules; Bernstein, Hadzilacos, Goodman 1987, section 7.4 for what a peer may tell.
#pragma once
#include <cstdint>
#include <vector>

#include "engine/commit/quorum.h"

namespace indoubt::commit {

enum class Fact : std::uint8_t {
    unknown,    // not reached, and nothing durable was received from it before
    nothing,    // reached, or away and certain: no record of this XID (a branch that has not voted; a coordinator that has forgotten)
    preparing,  // coordinator reached: still collects
    prepared,   // durable YES
    read_only,  // voted READ-ONLY: out of it
    refusing,   // voted NO, and its refusal is not on disk yet: it settles the doubt once it is, and a crash may lose it
    refused,    // refusal on disk
    committed,  // durable COMMIT: at the coordinator its decision, at a branch learnt from it
    aborted,    // durable or presumed ABORT
    forced_commit, forced_rollback,  // heuristic: says nothing about the decision
};

struct Reading {
    base::NodeId node;
    bool coordinator = false;
    bool updater = true;
    bool reached = false;          // now; a fact may be older
    Fact fact = Fact::unknown;
    std::uint64_t lsn = 0;         // the record it rests on
    std::int64_t as_of_ns = 0;
    bool lost = false;             // the coordinator's records of that time are gone: it will never know
    Outcome leans = Outcome::none; // three-phase commit, on disk and undecided: pre-committed or pre-aborted
};

std::string_view word(const Reading& reading);  // what the node says, in few words: "collecting votes", "not responding", ...

enum class Verdict : std::uint8_t { safe_to_commit, safe_to_roll_back, safe_once_fenced, undetermined, settled };
inline constexpr int verdict_kinds = 5;
std::string_view word(Verdict verdict);  // "safe to commit", ...

enum class Ground : std::uint8_t {
    all_agree,               // settled: nothing to do
    decision_record,         // the coordinator's COMMIT or ABORT is known (node, lsn)
    branch_outcome,          // a branch learnt the decision (node, lsn)
    presumed_abort,          // the recovered coordinator has no record: presumed abort
    forced_refusal,          // an updater refused for good (node, lsn)
    abort_at_coordinator,    // fence: the coordinator still collects, an abort there is safe
    ask_to_refuse,           // fence: this updater has not voted (node)
    only_coordinator_knows,  // undetermined: every reachable updater is prepared
    quorum_chose,            // a quorum holds it in one ballot (rests_on)
    quorum_in_reach,         // fence: enough of those who keep the decision are reached to end it; what they accept in one ballot is final
    one_way_left,            // fence: nobody can choose otherwise any more; it is safe once a quorum holds it too (rests_on, toward)
    quorum_out_of_reach,     // undetermined: too few of those who keep the decision are reached
    records_lost,            // undetermined: the coordinator has lost its records (node), and no branch in reach knows
    forced_for_good,         // settled: so it is, and every branch was forced; nobody will ever know more
    forced_apart,            // undetermined: the same, and not all the same way. Somebody has to say which stands
    ended_apart,             // undetermined: some have committed and others aborted, unforced: the protocol did not hold (rests_on: who committed)
    only_store_knows,        // undetermined: no log in reach has the decision, but etcd may
};

struct Advice {
    Verdict verdict = Verdict::undetermined;
    Ground ground = Ground::only_coordinator_knows;
    base::NodeId node;                     // of the ground
    std::uint64_t lsn = 0;
    std::vector<base::NodeId> to_tell;     // branches that still wait for the outcome
    std::vector<base::NodeId> would_settle;  // whose answer would end the doubt
    std::vector<base::NodeId> rests_on = {};  // of a quorum
    events::Outcome toward = events::Outcome::none;  // what the fence makes certain; none: either, as the quorum decides. Settled: how
    std::vector<base::NodeId> against = {};  // undetermined, though there is a fence: what was forced at these would be damage behind it
    friend bool operator==(const Advice&, const Advice&) = default;
};

Advice advise(const std::vector<Reading>& readings, const Quorum& quorum = {});

}  // namespace indoubt::commit
