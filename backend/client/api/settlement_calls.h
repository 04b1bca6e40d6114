// SPDX-License-Identifier: GPL-3.0-or-later
// The calls for interbank settlement. They block, and are thread-safe.
#pragma once
#include <cstdint>
#include <string>

#include "client/api/replies.h"
#include "rpcs/settlement.h"

namespace indoubt::client {

using rpcs::BankFlow;
using rpcs::BankPosition;
using rpcs::ClearingWindow;
using rpcs::CurrencyPositions;
using rpcs::PositionList;
using rpcs::SettleAction;
using rpcs::SettlementPayment;
using rpcs::SettleOrder;
using rpcs::SettleResult;

// A cap of 0 means no cap. With this one, a bank can be paid but sends only what it is owed.
inline constexpr std::int64_t least_cap_minor = 1;

Result<PositionList> positions(OperatorClient& client, const std::string& filter = {});
Result<SettleResult> settle(OperatorClient& client, const SettleOrder& order);

}  // namespace indoubt::client
