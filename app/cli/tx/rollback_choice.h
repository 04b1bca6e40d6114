// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a payment may be tried again after its rollback: --cancel, --attempt-only, or a question at the terminal.
#pragma once
#include <optional>

#include "cli/common/context.h"
#include "view/queries/payment_story.h"

namespace indoubt::cli {

void add_rollback_options(CLI::App& command, events::AfterRollback& chosen);

// Returns what to send, or nothing if the command must stop, after it has said why. `preview` has the next attempt. In a script, an abort
// needs no choice, because it ends a scheduled payment.
std::optional<events::AfterRollback> choose_after_rollback(Context& context, events::AfterRollback given, const view::WholeOutcome& preview,
                                                           bool is_abort);

}  // namespace indoubt::cli
