// SPDX-License-Identifier: GPL-3.0-or-later
// tx resolve --filter and tx close --filter: one preview, one confirmation, and a result for each payment.
#pragma once
#include "cli/tx/many_payments.h"
#include "client/batch/resolution_plan.h"

namespace indoubt::cli {

void resolve_many(Context& context, client::OperatorClient& client, batch::Resolution resolution, const ForMany& options, bool dry_run);

// tx approve|decline --batch: answers the requests of one bulk action together.
void answer_many(Context& context, client::OperatorClient& client, client::Action answer, const std::string& id, const ForMany& options);

}  // namespace indoubt::cli
