// SPDX-License-Identifier: GPL-3.0-or-later
// The advice on a payment that failed depends on the other attempts with its key, and on later payments with its reference.
#pragma once
#include <vector>

#include "client/api/operator_client.h"
#include "view/advice/customer.h"

namespace indoubt::batch {

// `events` is the timeline of one payment. Appends the timelines of its other attempts. Blocks.
advice::OtherAttempts add_other_attempts(client::OperatorClient& client, std::vector<events::Event>& events);

}  // namespace indoubt::batch
