// SPDX-License-Identifier: GPL-3.0-or-later
// Pages of payments, each a call of its own that can be given up. Internal to client.
#pragma once
#include "client/api/channel.h"

namespace indoubt::client {

Result<TransactionList> page_of_payments(Target& target, const PageRequest& request, const std::stop_token& stop);

}  // namespace indoubt::client
