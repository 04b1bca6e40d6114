// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a payment was paid. After a forced outcome the bookings can differ from the coordinator's decision, so every reader outside the
// protocols asks here (tests/architecture/one_result_test.cpp). The result is derived from the branches' records. Pure; any thread.
#pragma once
#include <cstdint>
#include <string_view>

#include "view/fold/transaction.h"

namespace indoubt::view {

enum class PaymentResult : std::uint8_t {
    undecided,  // it has no durable decision yet, or is a request that waits for its attempt
    paid,       // every bank has booked it, or will
    unpaid,     // nothing remains booked, or will
    pending,    // a forced branch awaits the decision or contradicts it, and an operator has to close the case
    dismissed,  // heuristic damage was forgotten, so it is only partly booked or was corrected elsewhere
};

// "Not paid" does not mean unpaid. Switch over all results, or ask one of the questions below.
bool operator==(PaymentResult, PaymentResult) = delete;
bool operator!=(PaymentResult, PaymentResult) = delete;

std::string_view word(PaymentResult result);  // in filters and JSON
PaymentResult result_of(const Transaction& tx);

bool is_paid(const Transaction& tx);
bool may_have_paid(const Transaction& tx);  // anything but unpaid: it counts towards limits, and must not be repeated
bool is_unresolved(const Transaction& tx);  // undecided or pending
bool is_pending(const Transaction& tx);
bool is_dismissed(const Transaction& tx);

// Until then, a forced outcome or the closing of its case can still change the result.
inline bool is_final(const Transaction& tx) { return !tx.open() && !is_unresolved(tx); }
inline bool ended_paid(const Transaction& tx) { return !tx.open() && is_paid(tx); }
inline bool ended_unpaid(const Transaction& tx) { return !tx.open() && !may_have_paid(tx); }

// Its case was closed by keeping the forced outcome at every bank, so the result is not what was decided.
bool was_kept(const Transaction& tx);

// For messages whose field has only two outcomes: COMMIT if paid, ABORT if unpaid, and otherwise none.
Outcome as_outcome(PaymentResult result);

}  // namespace indoubt::view
