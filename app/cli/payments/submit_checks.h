// SPDX-License-Identifier: GPL-3.0-or-later
// What `submit` checks about a single payment before it sends it.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

// A payment with a UETR and without a key of the user's gets one that is derived from it. Returns whether a repetition has the same key.
// Fails if that UETR belongs to another payment.
base::Result<bool> key_by_uetr(client::OperatorClient& client, events::Payment& payment, bool has_key);

// Compares the payee's name with the holder of the account. Returns false after Context::fail().
bool accept_payee(Context& context, client::OperatorClient& client, const events::Payment& payment);

}  // namespace indoubt::cli
