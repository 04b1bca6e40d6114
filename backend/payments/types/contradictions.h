// SPDX-License-Identifier: GPL-3.0-or-later
// Lists and follow-ups go by a payment's amount and parties, but money moves by its legs. These functions find where the two disagree, and
// return an empty text if they do not. Pure.
#pragma once
#include <functional>

#include "base/text.h"
#include "events/payment.h"
#include "payments/types/type.h"

namespace indoubt::types {

// Whether the leg is on the party's account. Only the ledger's accounts can tell that for an alias, or for a number with its bank.
using IsAccountOf = std::function<bool(const events::Party&, const events::Leg&)>;
// Whether the leg is on one of a bank's own accounts. Its name cannot tell that, because a customer's account may have any name.
using IsInternal = std::function<bool(const events::Leg&)>;

// For the legs of a client, whose accounts have the ledger's names.
Text contradiction_in(const events::Payment& payment, const IsAccountOf& is_account_of);
// Why a follow-up of this type would not send back what each party of the payment has received. Fees are not sent back.
Text why_not_reversible(const Type& type, const events::Payment& payment, const IsAccountOf& is_account_of, const IsInternal& is_internal);

}  // namespace indoubt::types
