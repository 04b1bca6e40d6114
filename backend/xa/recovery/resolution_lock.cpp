// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/resolution_lock.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <string>
#include <thread>

namespace indoubt::recovery {

namespace {

std::string lock_path(const std::filesystem::path& record) { return record.string() + ".lock"; }

}  // namespace

base::Result<ResolutionLock> ResolutionLock::take(const std::filesystem::path& record) {
    const auto failed = [&] {
        const std::string why = std::strerror(errno);
        return base::failed_precondition(msg("cannot lock the decision record %1: %2", record.string(), why));
    };
    ResolutionLock lock(::open(lock_path(record).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    if (lock.m_file < 0) return failed();
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (::flock(lock.m_file, LOCK_EX | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK && errno != EINTR) return failed();
        if (std::chrono::steady_clock::now() > deadline)
            return base::unavailable(msg("another request is still resolving transactions; try again when it has finished"));
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    return lock;
}

bool ResolutionLock::is_taken(const std::filesystem::path& record) {
    const ResolutionLock probe(::open(lock_path(record).c_str(), O_RDONLY | O_CLOEXEC));
    return probe.m_file >= 0 && ::flock(probe.m_file, LOCK_SH | LOCK_NB) != 0;
}

ResolutionLock::~ResolutionLock() {
    if (m_file >= 0) ::close(m_file);
}

}  // namespace indoubt::recovery
