// SPDX-License-Identifier: GPL-3.0-or-later
// How a payment's bookings relate to its decision. It tells whether a key is spent, and is the `booked_result` of JSON. To learn whether
// the payment was paid, use result.h. Pure; any thread.
#pragma once
#include "view/fold/transaction.h"

namespace indoubt::view {

enum class BookedResult : std::uint8_t {
    as_decided,     // no booking contradicts the decision, or will do so without another forced outcome
    pending,        // a forced branch awaits the decision or contradicts it, and an operator has to close the case
    kept_commit,    // every bank was forced to commit, and that was kept
    kept_rollback,  // every bank was forced to roll back against COMMIT, and that was kept
    dismissed,      // damage was forgotten, so the payment is only partly booked or was settled outside
};
std::string_view word(BookedResult result);  // in JSON: "kept-commit"

BookedResult booked_result(const Transaction& tx);
// Whether the branch's accounts show the payment.
bool is_booked(const Transaction& tx, const Branch& branch);
// Whether forgetting this branch declares that its external accounts were corrected by hand. `shape` may be null.
bool declares_correction(const events::ClusterShape* shape, const Branch& branch);

}  // namespace indoubt::view
