// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/advisor.h"
#include "engine/commit/machine.h"

namespace indoubt::commit {

std::string_view word(TimerKind kind) {
    switch (kind) {
        case TimerKind::prepare: return "prepare";
        case TimerKind::retry: return "retry";
        case TimerKind::inquiry: return "inquiry";
        case TimerKind::lock: return "lock";
        case TimerKind::election: return "election";
        case TimerKind::heartbeat: return "heartbeat";
        case TimerKind::collect: return "collect";
        case TimerKind::scheduled: return "parked payments";
    }
    return "unknown";
}

std::string_view word(Verdict verdict) {  // translated: reports and the Desk show these words
    switch (verdict) {
        case Verdict::safe_to_commit: return "safe to commit";
        case Verdict::safe_to_roll_back: return "safe to roll back";
        case Verdict::safe_once_fenced: return "safe once fenced";
        case Verdict::undetermined: return "undetermined";
        case Verdict::settled: return "settled";
    }
    return "unknown";
}

std::string_view word(const Reading& reading) {  // translated: reports and the Desk show these words
    switch (reading.fact) {
        case Fact::unknown: return reading.lost ? "records lost" : !reading.reached ? "no answer" : reading.leans == events::Outcome::commit ? "pre-committed" : "cannot tell";
        case Fact::nothing: return reading.coordinator ? "no decision" : "has not voted";
        case Fact::preparing: return "collects votes";
        case Fact::prepared: return reading.leans == events::Outcome::none ? "prepared" : reading.leans == events::Outcome::commit ? "pre-committed" : "pre-aborted";
        case Fact::read_only: return "read-only";
        case Fact::refusing: return "refused, not on disk yet";
        case Fact::refused: return "refused";
        case Fact::committed: return "COMMIT";
        case Fact::aborted: return "ABORT";
        case Fact::forced_commit: return "forced COMMIT";
        case Fact::forced_rollback: return "forced ROLLBACK";
    }
    return "unknown";
}

std::string_view word(Phase phase) {
    switch (phase) {
        case Phase::none: return "none";
        case Phase::active: return "active";
        case Phase::preparing: return "preparing";
        case Phase::prepared: return "prepared";
        case Phase::deciding: return "deciding";
        case Phase::committing: return "committing";
        case Phase::aborting: return "aborting";
        case Phase::committed: return "committed";
        case Phase::aborted: return "aborted";
        case Phase::heuristic: return "heuristic";
        case Phase::pre_committed: return "pre-committed";
        case Phase::pre_aborted: return "pre-aborted";
        case Phase::read_only: return "read-only";
    }
    return "unknown";
}

}  // namespace indoubt::commit
