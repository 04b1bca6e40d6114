// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/settlement_calls.h"

#include <algorithm>

#include "client/api/call.h"

namespace indoubt::client {
namespace {

// An older cluster does not report the shortfall.
void add_shortfalls(std::vector<BankPosition>& banks) {
    for (BankPosition& bank : banks) {
        const std::int64_t available = std::max<std::int64_t>(bank.money_minor.value_or(0) + bank.credit_minor, 0);
        bank.lacks_minor = std::max<std::int64_t>(bank.due_minor - available, 0);
    }
}

}  // namespace

Result<PositionList> positions(OperatorClient& client, const std::string& filter) {
    auto list = call(client, rpcs::PositionQuery{filter});
    if (list)
        for (CurrencyPositions& one : list->currencies) add_shortfalls(one.banks);
    return list;
}

Result<SettleResult> settle(OperatorClient& client, const SettleOrder& order) {
    constexpr std::chrono::seconds timeout{130};  // There is a payment for each currency, and one may wait for a node.
    auto result = call(client, order, timeout);
    if (result)
        for (SettlementPayment& payment : result->payments) add_shortfalls(payment.lacking);
    return result;
}

}  // namespace indoubt::client
