// SPDX-License-Identifier: GPL-3.0-or-later
// Starts another program. Thread-safe.
#pragma once
#include <sys/types.h>

#include <filesystem>
#include <string>
#include <vector>

#include "base/result.h"

namespace indoubt::base {

struct SpawnOptions {
    int input = -1;                        // the descriptor for its standard input; -1 inherits ours, or is /dev/null if `output` is set
    std::filesystem::path output = {};     // its standard output and error are appended to this file; empty inherits ours
    std::filesystem::path directory = {};  // its working directory; empty inherits ours
    bool own_group = false;                // it leads a new process group, which an interrupt from the keyboard does not reach
    int parent_death_signal = 0;           // if set, the kernel sends it this signal when this process ends
    std::string user = {};                 // if this process is root, it runs as this user
};

// Looks the program up on the PATH. It inherits no other descriptors and no signal settings. The caller must wait for it.
Result<pid_t> spawn(std::vector<std::string> command, const SpawnOptions& options = {});

}  // namespace indoubt::base
