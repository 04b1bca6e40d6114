// SPDX-License-Identifier: GPL-3.0-or-later
// Clearing: who owes whom, before and after netting. Pure functions over one currency; amounts in minor units.
#pragma once
#include <cstdint>
#include <map>
#include <vector>

#include "events/payment.h"

namespace indoubt::clearing {

using base::Currency;
using base::NodeId;

// Money that customers of one bank sent to those of another.
struct Flow {
    NodeId from, to;
    std::int64_t minor = 0;
    friend bool operator==(const Flow&, const Flow&) = default;
};

// What each bank owes all others in total; negative if it is owed. The positions sum to zero.
using Positions = std::map<NodeId, std::int64_t>;

// The change in positions from one committed payment: the negated sum of each bank's legs. Unchanged banks are omitted.
Positions positions_of(const events::Payment& payment, Currency currency);
// The same change as flows between banks. With several payers and payees, each payer's amount is allocated to the payees in order.
std::vector<Flow> flows_of(const events::Payment& payment, Currency currency);

void add(Positions& sum, const Positions& more);
void add(std::vector<Flow>& sum, const std::vector<Flow>& more);  // one flow for each direction, sorted

Positions net(const std::vector<Flow>& flows);  // multilateral netting
std::int64_t total(const std::vector<Flow>& flows);
std::int64_t to_pay(const Positions& positions);  // the total of all debts, which equals the total of all claims

}  // namespace indoubt::clearing
