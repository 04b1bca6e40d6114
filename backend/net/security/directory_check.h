// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <filesystem>
#include <string_view>

#include "base/result.h"

namespace indoubt::security {

// What make_private_directory() checks in a directory that exists, without a change. True if it would close the directory to others.
base::Result<bool> check_private_directory(const std::filesystem::path& path, std::string_view mark);

}  // namespace indoubt::security
