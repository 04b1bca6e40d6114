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

// What each bank owes all others together; below zero it is owed. Sums to zero.
using Positions = std::map<NodeId, std::int64_t>;

// What one committed payment adds: minus the sum of each bank's legs. Banks that it leaves as they were are not named.
Positions positions_of(const events::Payment& payment, Currency currency);
// The same as flows between banks. Where several pay several, each payer's money goes to the payees in their order.
std::vector<Flow> flows_of(const events::Payment& payment, Currency currency);

void add(Positions& sum, const Positions& more);
void add(std::vector<Flow>& sum, const std::vector<Flow>& more);  // one flow for each direction, sorted

Positions net(const std::vector<Flow>& flows);  // all against all
std::int64_t total(const std::vector<Flow>& flows);
std::int64_t to_pay(const Positions& positions);  // by all who owe, together: as much as the others are owed

}  // namespace indoubt::clearing
