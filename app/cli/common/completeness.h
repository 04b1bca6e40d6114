// SPDX-License-Identifier: GPL-3.0-or-later
// How every command says that an answer about the history is exact, or up to when it is complete.
#pragma once
#include "cli/common/context.h"
#include "view/queries/complete_until.h"

namespace indoubt::cli {

// The value of the key "complete_until". For an exact answer, its reason and detail are null.
Json to_json(const view::CompleteUntil& bound);

// Writes the explanation to stderr, also with --json. An exact answer needs none.
void warn_if_incomplete(const Context& context, const view::CompleteUntil& bound);

}  // namespace indoubt::cli
