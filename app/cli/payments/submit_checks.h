// SPDX-License-Identifier: GPL-3.0-or-later
// What `submit` checks about a single payment before it sends it.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

// A payment with a UETR and without a key gets a key that is derived from it. Fails if that UETR belongs to a payment with another key.
base::Result<> key_by_uetr(client::OperatorClient& client, events::Payment& payment);

// Compares the payee's name with the holder of the account. Returns false after Context::fail().
bool accept_payee(Context& context, client::OperatorClient& client, const events::Payment& payment);

}  // namespace indoubt::cli
