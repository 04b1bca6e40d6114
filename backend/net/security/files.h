// SPDX-License-Identifier: GPL-3.0-or-later
// Small private files: written whole or not at all, readable by their owner only.
#pragma once
#include <filesystem>
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::security {

// A new file beside it, fsync, rename, fsync of the directory: a power cut brings back no older file. Mode 0600 whatever the umask says.
base::Result<> write_private_file(const std::filesystem::path& path, std::string_view content);

// At most `most` bytes. Refuses a file of another owner, and one that group or others may touch: a secret that others could read is worth
// nothing any more, while settings are only to be looked at.
enum class Holds { secret, settings };
base::Result<std::string> read_private_file(const std::filesystem::path& path, std::size_t most, Holds holds = Holds::secret);

// A new file system has this directory at its root.
inline constexpr std::string_view lost_and_found = "lost+found";
bool is_unused_directory(const std::filesystem::path& path);  // It can be read, and has nothing else.

// Creates the directory (and its parents) with mode 0700. One that exists must be ours; if others may look in, it is closed to them
// when it is empty or holds the file `mark` (this program made it), and refused otherwise: it may be /tmp or a home.
base::Result<> make_private_directory(const std::filesystem::path& path, std::string_view mark = {});

}  // namespace indoubt::security
