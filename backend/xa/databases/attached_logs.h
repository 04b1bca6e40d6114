// SPDX-License-Identifier: GPL-3.0-or-later
// Reads all transaction manager logs that the user has attached. Blocking; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/text.h"
#include "xa/databases/attached.h"
#include "xa/databases/decisions.h"

namespace indoubt::databases {

struct AttachedLogs {
    std::vector<Decisions> logs;  // a directory that cannot be read is here as Decisions::unreadable
    std::vector<Text> warnings;   // one for each such directory
};

// `extra_copied_ms` is the time at which the `extra` directories were copied; 0: none was given.
AttachedLogs read_logs(const Attached& attached, const std::vector<std::string>& extra = {}, std::int64_t extra_copied_ms = 0);

}  // namespace indoubt::databases
