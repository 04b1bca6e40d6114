// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/maintenance/daemon_process.h"

#include <unistd.h>

#include <fstream>

namespace indoubt::maintenance {

std::string last_output_line(const std::filesystem::path& output) {
    std::ifstream log(output);
    std::string last = "no output";
    for (std::string line; std::getline(log, line);)
        if (!line.empty()) last = line;
    constexpr std::string_view prefix = "indoubtd: ";
    return last.starts_with(prefix) ? last.substr(prefix.size()) : last;
}

std::string daemon_path() {
    std::error_code error;
    const std::string beside = std::filesystem::read_symlink("/proc/self/exe", error).parent_path() / "indoubtd";
    return ::access(beside.c_str(), X_OK) == 0 ? beside : "indoubtd";
}

}  // namespace indoubt::maintenance
