// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/iso_status.h"

#include <algorithm>

#include "events/iso_status.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::view {

std::string_view iso_reason(const Transaction& tx) {
    return tx.payment ? events::iso_reason(tx.refusal, tx.reason.english(), *tx.payment) : events::iso_reason(tx.refusal);
}

std::string iso_text(const Transaction& tx) {
    if (may_have_paid(tx)) return std::string(events::iso_status(ended_paid(tx) ? Outcome::commit : Outcome::none));
    std::string text(events::iso_status(Outcome::abort));
    return was_kept(tx) ? text : text.append(" ").append(iso_reason(tx));
}

}  // namespace indoubt::view
