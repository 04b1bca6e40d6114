// SPDX-License-Identifier: GPL-3.0-or-later
// The advice on a payment depends on its other attempts, its follow-ups, and similar payments.
#pragma once
#include "client/api/replies.h"
#include "view/advice/customer.h"

namespace indoubt::batch {

advice::OtherAttempts other_attempts(client::OperatorClient& client, const base::Xid& xid);  // blocks

}  // namespace indoubt::batch
