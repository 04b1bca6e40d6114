// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/attachment.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "net/security/files.h"
#include "storage/disk/directory_files.h"
#include "storage/disk/file_lock.h"

namespace indoubt::cluster {

std::string Attachment::identity() const { return std::to_string(storage::FileLock::place_of(m_file.string())); }

base::Result<bool> Attachment::check(bool log_is_new) const {
    const std::string stored = storage::first_line(m_file);
    if (!stored.empty()) return stored == identity();
    if (!log_is_new || !storage::first_line(m_file.parent_path() / storage::restored_file).empty()) return false;
    if (const auto attached = attach(); !attached) return attached.error();
    return true;
}

base::Result<> Attachment::attach() const {
    // The identity exists only after the file does, so the file is filled in place.
    if (auto created = security::write_private_file(m_file, ""); !created) return created;
    const std::string line = identity() + "\n";
    const int file = ::open(m_file.c_str(), O_WRONLY | O_DSYNC | O_CLOEXEC);
    const bool written = file >= 0 && ::write(file, line.data(), line.size()) == std::ssize(line);
    const int error = errno;
    if (file >= 0) ::close(file);
    if (!written) return base::unavailable(msg("cannot write to %1: %2", m_file.string(), std::strerror(error)));
    return base::Ok{};
}

}  // namespace indoubt::cluster
