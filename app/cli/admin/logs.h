// SPDX-License-Identifier: GPL-3.0-or-later
// Shared by the commands that read logs as files.
#pragma once
#include "cli/common/context.h"
#include "client/maintenance/logs.h"

namespace indoubt::cli {

// Every few seconds on stderr: "2,400,000 records verified".
backup::Progress tell_progress(const Context& context, const std::string& what);

}  // namespace indoubt::cli
