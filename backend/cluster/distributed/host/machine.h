// SPDX-License-Identifier: GPL-3.0-or-later
// Describes the machine of a host, which changes when a cluster manager moves the host's volume.
#pragma once
#include <filesystem>
#include <string>

namespace indoubt::cluster {

std::string machine_name();
// The type of a file system that several machines can mount at once, such as "NFS". Empty for any other.
std::string network_file_system_of(const std::filesystem::path& directory);

}  // namespace indoubt::cluster
