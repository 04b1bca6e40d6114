// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/account_change.h"

#include <algorithm>

#include "base/text.h"

namespace indoubt::runtime {

// A forced branch may turn out to contradict the decision. Its legs must then be posted after all, which a closed account would prevent.
static bool is_forced_on(const std::vector<events::RecordPtr>& records, const std::string& account) {
    const bool forced =
        std::any_of(records.begin(), records.end(), [](const auto& record) { return record->kind == events::RecordKind::heuristic; });
    return forced && std::any_of(records.begin(), records.end(), [&](const auto& record) {
               if (!record->payment) return false;
               const auto& legs = record->payment->legs;
               return std::any_of(legs.begin(), legs.end(),
                                  [&](const events::Leg& leg) { return leg.moves_money() && leg.name() == account; });
           });
}

base::Result<> can_set(const Core& core, const std::string& account, const events::AccountLine& after) {
    if (auto may = core.books().may_set(account, after); !may || after.state != events::AccountState::closed) return may;
    for (const Xid& xid : core.open())
        if (const auto* records = core.records(xid, false); records && is_forced_on(*records, account))
            return base::failed_precondition(msg(
                "payment %1 has a forced outcome here and may need compensation on this account; close that case first", xid.short_text()));
    return base::Ok{};
}

}  // namespace indoubt::runtime
