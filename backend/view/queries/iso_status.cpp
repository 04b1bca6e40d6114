// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/iso_status.h"

#include <algorithm>

#include "events/iso_status.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::view {

bool booked(const Transaction& tx) {
    return tx.decision == Outcome::commit && !tx.open() && std::none_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) { return contradicts(tx, branch); });
}

std::string_view iso_reason(const Transaction& tx) {
    return tx.payment ? events::iso_reason(tx.refusal, tx.reason.english(), *tx.payment) : events::iso_reason(tx.refusal);
}

std::string iso_text(const Transaction& tx) {
    if (booked_result(tx) != BookedResult::as_decided) return std::string(events::iso_status(kept_outcome(tx)));
    if (tx.decision == Outcome::abort) return std::string(events::iso_status(tx.decision)).append(" ").append(iso_reason(tx));
    return std::string(events::iso_status(booked(tx) ? tx.decision : Outcome::none));
}

}  // namespace indoubt::view
