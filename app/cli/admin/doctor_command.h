// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_doctor_command(CLI::App& app, Context& context);

}  // namespace indoubt::cli
