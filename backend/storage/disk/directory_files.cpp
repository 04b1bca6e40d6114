// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/disk/directory_files.h"

#include <cstdlib>
#include <fstream>

namespace indoubt::storage {

std::string first_line(const std::filesystem::path& file) {
    std::ifstream in(file);
    std::string line;
    std::getline(in, line);
    return line;
}

std::int64_t restored_ns(const std::filesystem::path& data) { return std::strtoll(first_line(data / restored_file).c_str(), nullptr, 10); }

std::int64_t restore_to_accept_ns(const std::filesystem::path& data) {
    std::ifstream file(data / restored_file);
    for (std::string line; std::getline(file, line);)
        if (line == acceptance_word) return restored_ns(data);
    return 0;
}

std::filesystem::path staging_of(const std::filesystem::path& cluster_directory) { return cluster_directory.string() + ".moving"; }

std::filesystem::path moved_to(const std::filesystem::path& data) {
    const std::filesystem::path target = first_line(data / retired_file);
    std::error_code code;
    return target.empty() || std::filesystem::exists(staging_of(target), code) ? std::filesystem::path() : target;
}

}  // namespace indoubt::storage
