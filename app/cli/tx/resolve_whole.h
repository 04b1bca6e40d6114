// SPDX-License-Identifier: GPL-3.0-or-later
// tx resolve --all-branches and tx close: one outcome for the whole payment.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "client/api/payment_calls.h"

namespace indoubt::cli {

// `request` lacks its XID and actor. If it is a preview, nothing is changed.
void resolve_all_branches(Context& context, client::OperatorClient& client, const std::string& payment, client::WholeRequest request);

}  // namespace indoubt::cli
