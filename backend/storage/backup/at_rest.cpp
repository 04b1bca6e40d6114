// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/at_rest.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstring>

#include "base/text.h"
#include "storage/disk/directory_files.h"

namespace indoubt::backup {

namespace {

// Describes the process that holds the directory's lock. Empty if it is not locked.
std::string holder(const std::filesystem::path& directory) {
    const int file = ::open((directory / storage::cluster_lock_file).c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) return {};
    std::string who;
    if (::flock(file, LOCK_SH | LOCK_NB) != 0) {
        char process[32] = {};
        const ssize_t got = ::pread(file, process, sizeof process - 1, 0);
        who = got > 0 ? "process " + std::string(process, std::strcspn(process, "\n")) : "another process";
    }
    ::close(file);  // release the lock at once, so that a cluster can start
    return who;
}

}  // namespace

AtRest::Mark AtRest::mark_of(const std::filesystem::path& directory) {
    struct stat status {};
    if (::stat((directory / storage::cluster_lock_file).c_str(), &status) != 0) return {};
    return {status.st_mtim.tv_sec, status.st_mtim.tv_nsec};
}

base::Result<AtRest> AtRest::look(const std::filesystem::path& directory) {
    std::error_code code;
    if (!std::filesystem::is_directory(directory, code)) return base::not_found(base::verbatim("no such directory: " + directory.string()));
    AtRest rest;
    rest.m_directory = directory;
    rest.m_mark = mark_of(directory);
    if (const std::string who = holder(directory); !who.empty())
        return base::failed_precondition(
            base::verbatim("a cluster is running on " + directory.string() + " (" + who + "); use --connect, or stop it first"));
    return rest;
}

base::Result<> AtRest::still() const {
    if (holder(m_directory).empty() && mark_of(m_directory) == m_mark) return base::Ok{};
    return base::failed_precondition(
        base::verbatim("a cluster started on " + m_directory.string() + " while it was being read, so the result is invalid; try again"));
}

}  // namespace indoubt::backup
