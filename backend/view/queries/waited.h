// SPDX-License-Identifier: GPL-3.0-or-later
// Which payments had to wait, and for which cause. Filters and reports share this rule, so that their counts agree. Any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "view/fold/rows.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

// The payment took longer than base::limits::stuck_after_ms, and was overdue at some time between `from_hlc` and `until_hlc`.
bool had_to_wait(const Transaction& payment, std::int64_t from_hlc, std::int64_t until_hlc, std::int64_t now_hlc);

// `until_hlc`: when the cause ended; 0: it is ongoing. `listed`: causes() listed the payment under this cause at some time. For a broken
// node or link, a finished payment is judged by its duration instead, because most payments come and go between two polls.
bool waited_for(const Transaction& payment, const Cause& cause, std::int64_t until_hlc, std::int64_t now_hlc, bool listed);
// True for a broken node or link, where the durations of payments show afterwards which ones waited. For other causes, only the payments
// that were listed are known.
bool reported_afterwards(Cause::Kind kind);

// A cause that has ended, as a filter's `cause:` names it, with its start and end: "node-down.T.1700000000000000000.1700000041000000000".
// It matches the payments for which waited_for() is true.
struct EndedCause {
    Cause cause;
    std::int64_t until_hlc = 0;
};
std::optional<EndedCause> ended_cause(std::string_view written);  // empty if the text names no such cause

// When a payment entered its current state, so that all screens and reports show the same duration. Blocked: when the first branch that is
// still blocked could no longer learn the outcome. In doubt: when the first branch voted YES. Committing, aborting: when it was decided.
// Finished: when it ended.
std::int64_t stands_since(const Transaction& transaction);

}  // namespace indoubt::view
