// SPDX-License-Identifier: GPL-3.0-or-later
// The silence commands, which suppress the notifications of alerts for a time.
#pragma once
#include "alerts/rules/silence.h"
#include "cli/common/context.h"

namespace indoubt::cli {

void add_silence_commands(CLI::App& app, Context& context);
Json silence_json(const rules::Silence& silence);

}  // namespace indoubt::cli
