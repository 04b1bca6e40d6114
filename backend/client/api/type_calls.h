// SPDX-License-Identifier: GPL-3.0-or-later
// The calls for payment types and follow-ups. They block, and are thread-safe. OperatorClient::submit takes a payment with a type and
// without legs.
#pragma once
#include <string>
#include <vector>

#include "client/api/rule_calls.h"
#include "rpcs/types.h"

namespace indoubt::client {

using rpcs::ChainedPayment;
using rpcs::PaymentType;

Result<std::vector<PaymentType>> list_types(OperatorClient& client, const std::string& filter = {});
// Returns all types that are in force afterwards.
Result<std::vector<PaymentType>> load_types(OperatorClient& client, const std::string& text, const By& by);
// The original payment and its follow-ups, each after the one that it follows up. `xid` may be any of them.
Result<std::vector<ChainedPayment>> chain_of(OperatorClient& client, const Xid& xid);

// The amount that the original payment has paid or reserved, and that has not come back.
std::int64_t left_of(const std::vector<ChainedPayment>& chain);

}  // namespace indoubt::client
