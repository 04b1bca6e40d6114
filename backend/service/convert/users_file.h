// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes people.json in the data directory. The file has mode 0600 and contains the hashes of tokens, never the tokens.
// Without a data directory, nothing is stored.
#pragma once
#include <filesystem>

#include "service/access/users.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Fails with DATA_LOSS if the file is damaged, FAILED_PRECONDITION if a newer version wrote it, and PERMISSION_DENIED if others can read
// it.
base::Result<Users::State> read_users_file(const std::filesystem::path& directory);
base::Result<> write_users_file(Host& host, const Users::State& state);

}  // namespace indoubt::operators
