// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text.h"
#include "engine/commit/advisor.h"
#include "engine/commit/machine.h"

namespace indoubt::commit {

std::string_view word(TimerKind kind) {
    switch (kind) {
        case TimerKind::prepare: return translatable("prepare");
        case TimerKind::retry: return translatable("retry");
        case TimerKind::inquiry: return translatable("inquiry");
        case TimerKind::lock: return translatable("lock");
        case TimerKind::election: return translatable("election");
        case TimerKind::heartbeat: return translatable("heartbeat");
        case TimerKind::collect: return translatable("collect");
        case TimerKind::scheduled: return translatable("scheduled payments");
    }
    return translatable("unknown");
}

std::string_view word(Verdict verdict) {
    switch (verdict) {
        case Verdict::safe_to_commit: return translatable("safe to commit");
        case Verdict::safe_to_roll_back: return translatable("safe to roll back");
        case Verdict::safe_once_fenced: return translatable("safe once fenced");
        case Verdict::undetermined: return translatable("undetermined");
        case Verdict::settled: return translatable("settled");
    }
    return translatable("unknown");
}

std::string_view word(const Reading& reading) {
    switch (reading.fact) {
        case Fact::unknown: return reading.lost ? translatable("records lost") : !reading.reached ? translatable("not responding") : reading.leans == events::Outcome::commit ? translatable("pre-committed") : translatable("unknown");
        case Fact::nothing: return reading.coordinator ? translatable("no decision") : translatable("has not voted");
        case Fact::preparing: return translatable("collecting votes");
        case Fact::prepared: return reading.leans == events::Outcome::none ? translatable("prepared") : reading.leans == events::Outcome::commit ? translatable("pre-committed") : translatable("pre-aborted");
        case Fact::read_only: return translatable("read-only");
        case Fact::refusing: return translatable("voted NO, not yet on disk");
        case Fact::refused: return translatable("voted NO");
        case Fact::committed: return "COMMIT";
        case Fact::aborted: return "ABORT";
        case Fact::forced_commit: return translatable("forced COMMIT");
        case Fact::forced_rollback: return translatable("forced ROLLBACK");
    }
    return translatable("unknown");
}

std::string_view word(Phase phase) {
    switch (phase) {
        case Phase::none: return translatable("none");
        case Phase::active: return translatable("active");
        case Phase::preparing: return translatable("preparing");
        case Phase::prepared: return translatable("prepared");
        case Phase::deciding: return translatable("deciding");
        case Phase::committing: return translatable("committing");
        case Phase::aborting: return translatable("aborting");
        case Phase::committed: return translatable("committed");
        case Phase::aborted: return translatable("aborted");
        case Phase::heuristic: return translatable("heuristic");
        case Phase::pre_committed: return translatable("pre-committed");
        case Phase::pre_aborted: return translatable("pre-aborted");
        case Phase::read_only: return translatable("read-only");
    }
    return translatable("unknown");
}

}  // namespace indoubt::commit
