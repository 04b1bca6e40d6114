// SPDX-License-Identifier: GPL-3.0-or-later
// Stores a backup whose files arrive in parts from a gateway.
#pragma once
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

#include "storage/backup/manifest.h"

namespace indoubt::backup {

using TakePart = std::function<base::Result<>(const std::string& file, std::string_view content)>;

// `fetch` passes every part to its argument. `directory` must be new or empty. On success the files are on disk and match their manifest,
// and a failure leaves the directory empty.
base::Result<Manifest> download(const std::filesystem::path& directory, const std::function<base::Result<>(const TakePart&)>& fetch);

}  // namespace indoubt::backup
