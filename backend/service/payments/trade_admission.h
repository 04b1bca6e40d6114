// SPDX-License-Identifier: GPL-3.0-or-later
// The steps of payment admission (admission.h) that concern securities.
#pragma once
#include "service/host/host.h"

namespace indoubt::operators {

// Refuses the fields that a request with the terms of a trade cannot have.
Result<> check_trade_request(const events::Payment& request);
// Gives a trade its legs. It waits for the nodes, so call it on a worker.
Result<events::PaymentPtr> prepare_trade(Host& host, const events::Payment& request);
// Only a built-in ledger can hold securities.
Result<> check_securities_legs(const events::ClusterShape& shape, const events::Payment& payment);

}  // namespace indoubt::operators
