// SPDX-License-Identifier: GPL-3.0-or-later
// account history for an external account, whose balance is unknown.
#pragma once
#include "cli/common/context.h"
#include "client/api/store_calls.h"

namespace indoubt::cli {

void print_external_history(Context& context, const client::ExternalHistory& history);

}  // namespace indoubt::cli
