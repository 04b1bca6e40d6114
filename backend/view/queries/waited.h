// SPDX-License-Identifier: GPL-3.0-or-later
// Which payments had to wait, and for which cause. One rule for Watch, which sees them come and go, and for reports, which look back: both
// count the same. Any thread.
#pragma once
#include <optional>
#include <string>
#include <string_view>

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

}  // namespace indoubt::view
