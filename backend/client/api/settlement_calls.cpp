// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/settlement_calls.h"

#include "client/api/call.h"

namespace indoubt::client {

Result<PositionList> positions(OperatorClient& client, const std::string& filter) { return call(client, rpcs::PositionQuery{filter}); }

Result<SettleResult> settle(OperatorClient& client, const SettleOrder& order) {
    constexpr std::chrono::seconds timeout{130};  // There is a payment for each currency, and one may wait for a node.
    return call(client, order, timeout);
}

}  // namespace indoubt::client
