// SPDX-License-Identifier: GPL-3.0-or-later
// What the commands about attached databases share.
#pragma once
#include <optional>

#include "cli/common/context.h"
#include "xa/databases/survey.h"

namespace indoubt::cli {

// All attached servers, looked at once. Nothing: none is attached, or their file cannot be read; the error was printed.
std::optional<std::vector<databases::Surveyed>> surveyed(Context& context);
Json server_json(const databases::Surveyed& one);

}  // namespace indoubt::cli
