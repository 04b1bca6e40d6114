// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/position_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/hash.h"
#include "net/security/files.h"

namespace indoubt::etcd {
namespace {

struct StoredPosition {
    Position position;
    std::uint64_t checksum = 0;
};

}  // namespace

PositionFile::~PositionFile() {
    sync();
    if (m_descriptor >= 0) ::close(m_descriptor);
}

std::uint64_t PositionFile::checksum(Position position) const {
    return base::Hasher().add(m_owner).add(position.epoch).add(static_cast<std::uint64_t>(position.revision)).value();
}

base::Result<Position> PositionFile::read() {
    const std::lock_guard lock(m_mutex);
    if (m_descriptor >= 0) return m_position;
    StoredPosition stored{{}, checksum({})};
    if (::access(m_path.c_str(), F_OK) != 0 && errno == ENOENT)
        if (auto created = security::write_private_file(m_path, {reinterpret_cast<const char*>(&stored), sizeof stored}); !created)
            return created.error();
    const int descriptor = ::open(m_path.c_str(), O_RDWR | O_CLOEXEC);
    if (descriptor < 0) return base::unavailable(msg("cannot read %1", m_path.string()) + ": " + std::strerror(errno));
    if (::pread(descriptor, &stored, sizeof stored, 0) != sizeof stored || stored.checksum != checksum(stored.position)) {
        ::close(descriptor);
        return base::data_loss(msg("%1 is damaged or belongs to another host; remove it if the other hosts can use etcd", m_path.string()));
    }
    m_descriptor = descriptor;
    m_position = stored.position;
    return m_position;
}

base::Result<> PositionFile::advance(Position position) {
    const std::lock_guard lock(m_mutex);
    if (position <= m_position) return base::Ok{};
    m_position = position;
    const StoredPosition stored{position, checksum(position)};
    if (::pwrite(m_descriptor, &stored, sizeof stored, 0) == sizeof stored) return base::Ok{};
    return base::unavailable(msg("cannot write %1", m_path.string()) + ": " + std::strerror(errno));
}

void PositionFile::sync() {
    std::unique_lock lock(m_mutex);
    const int descriptor = m_descriptor;
    lock.unlock();
    if (descriptor >= 0) ::fdatasync(descriptor);
}

}  // namespace indoubt::etcd
