// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/disk_use.h"

#include <sys/stat.h>

#include <cerrno>

namespace indoubt::operators {
namespace {

std::optional<std::uint64_t> allocated_below(const std::filesystem::path& directory) {
    constexpr std::uint64_t stat_block_bytes = 512;
    std::uint64_t bytes = 0;
    std::error_code error;
    // If the directory is a mount point, only root can read its lost+found.
    std::filesystem::recursive_directory_iterator entry(directory, std::filesystem::directory_options::skip_permission_denied, error);
    for (; !error && entry != std::filesystem::end(entry); entry.increment(error)) {
        struct stat status {};
        if (::lstat(entry->path().c_str(), &status) == 0)
            bytes += static_cast<std::uint64_t>(status.st_blocks) * stat_block_bytes;
        else if (errno != ENOENT)  // Temporary files may disappear during the scan.
            return std::nullopt;
    }
    return error ? std::nullopt : std::optional(bytes);
}

}  // namespace

DiskUse measure_disk_use(const std::filesystem::path& directory) {
    std::error_code error;
    const auto space = std::filesystem::space(directory, error);
    if (error) return {};
    return {allocated_below(directory), space.available, space.capacity};
}

}  // namespace indoubt::operators
