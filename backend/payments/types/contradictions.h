// SPDX-License-Identifier: GPL-3.0-or-later
// Lists and follow-ups go by a payment's amount and parties, but money moves by its legs. These functions find where the two disagree, and
// return an empty text if they do not. Pure.
#pragma once
#include "base/text.h"
#include "events/payment.h"
#include "payments/types/type.h"

namespace indoubt::types {

// For the legs of a client, whose accounts have the ledger's names.
Text contradiction_in(const events::Payment& payment);
// Why a follow-up of this type would not send back what each party of the payment has received. Fees are not sent back.
Text why_not_reversible(const Type& type, const events::Payment& payment);

}  // namespace indoubt::types
