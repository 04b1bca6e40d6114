// SPDX-License-Identifier: GPL-3.0-or-later
// Distinguishes a node's original files from a copy of them, which would use the same external accounts without knowing what the original
// has done since. A file beside the log stores its own inode and creation time. A copy changes both, and a backup omits the file.
#pragma once
#include <filesystem>

#include "base/result.h"

namespace indoubt::cluster {

class Attachment {
  public:
    explicit Attachment(std::filesystem::path database) : m_file(std::move(database.replace_extension(".attached"))) {}

    // Returns false for a copy. A new log, outside a restored directory, is marked as the original.
    base::Result<bool> check(bool log_is_new) const;
    // Marks these files as the original. The mark is durable when this returns.
    base::Result<> attach() const;

  private:
    std::string identity() const;

    std::filesystem::path m_file;
};

}  // namespace indoubt::cluster
