// SPDX-License-Identifier: GPL-3.0-or-later
// Which payments had to wait, and for which cause. One rule for Watch, which sees them come and go, and for reports, which look back: both
// count the same. Any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "view/fold/transaction.h"
#include "view/fold/view.h"

namespace indoubt::view {

// It took longer than a payment may (base::limits::stuck_after_ms), and some of that was between these two.
bool had_to_wait(const Transaction& payment, std::int64_t from_hlc, std::int64_t until_hlc, std::int64_t now_hlc);

// `until_hlc`: when the cause was over; 0: it lasts. `listed`: causes() had the payment among those of this cause at some moment. Of a
// broken node or link that says little once the payment is over: most come and go between two looks, so what it took decides.
bool waited_for(const Transaction& payment, const Cause& cause, std::int64_t until_hlc, std::int64_t now_hlc, bool listed);
// What a payment took tells of such a cause who waited for it, also long after: a broken node or link. Of another one only those know that
// were listed.
bool reported_afterwards(Cause::Kind kind);

// A cause that is over, as `cause:` of a filter names it, with when it began and when it was over:
// "node-down.T.1700000000000000000.1700000041000000000". It finds what waited_for() says of it.
struct EndedCause {
    Cause cause;
    std::int64_t until_hlc = 0;
};
std::string ended_id(const Cause& cause, std::int64_t until_hlc);
std::optional<EndedCause> ended_cause(std::string_view written);  // nothing: it names no such cause

// Since when a payment is in its current state, so that all screens and reports show the same duration.
// Blocked: since the first branch that still is could no longer learn the outcome. In doubt: since the first one said YES.
// Committing, aborting: since it was decided. Over: since it ended.
std::int64_t stands_since(const Transaction& transaction);

}  // namespace indoubt::view
