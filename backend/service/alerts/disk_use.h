// SPDX-License-Identifier: GPL-3.0-or-later
// The disk space of a directory and of its file system, for the metrics. An empty optional is an unknown value.
#pragma once
#include <cstdint>
#include <filesystem>
#include <optional>

namespace indoubt::operators {

struct DiskUse {
    std::optional<std::uint64_t> directory_bytes;  // allocated to the entries below it; symbolic links are not followed
    std::optional<std::uint64_t> available_bytes, size_bytes;
};

DiskUse measure_disk_use(const std::filesystem::path& directory);

}  // namespace indoubt::operators
