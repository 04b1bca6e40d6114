// SPDX-License-Identifier: GPL-3.0-or-later
// The result of a payment according to its bookings. After a forced outcome it can differ from the decision, and it is the result that
// answers to clients, payment states, follow-ups and reports follow. Pure; any thread.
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
// COMMIT: it is paid, or will be. ABORT: nothing remains booked, or will. None: it is undecided, pending or dismissed.
Outcome booked_outcome(const Transaction& tx);
// None unless a forced outcome was kept.
Outcome kept_outcome(const Transaction& tx);
// The decision, unless a forced outcome was kept instead.
Outcome standing_outcome(const Transaction& tx);

// Whether the branch's accounts show the payment.
bool is_booked(const Transaction& tx, const Branch& branch);
// Whether forgetting this branch declares that its external accounts were corrected by hand. `shape` may be null.
bool declares_correction(const events::ClusterShape* shape, const Branch& branch);

}  // namespace indoubt::view
