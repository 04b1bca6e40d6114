// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/write_history.h"

#include <algorithm>
#include <tuple>

#include "base/hash.h"
#include "net/security/files.h"

namespace indoubt::cluster {

static void keep_latest(std::vector<KnownWrite>& known, const std::vector<KnownWrite>& heard) {
    for (const KnownWrite& write : heard) {
        const auto found = std::ranges::find(known, write.writer, &KnownWrite::writer);
        if (found == known.end())
            known.push_back(write);
        else if (std::tie(found->generation, found->position) < std::tie(write.generation, write.position))
            *found = write;
    }
}

WriteHistory::WriteHistory(const std::filesystem::path& directory, std::uint64_t identity)
    : m_file(directory / "known-writes"), m_identity(identity) {
    const auto content = security::read_private_file(m_file, 1U << 20, security::Holds::settings);
    if (!content) return;
    const std::string bytes = content->substr(content->find('\n') + 1);
    if (const auto stored = decode_message<KnownWrites>(bytes); stored && content->starts_with(checksum(bytes))) m_latest = *stored;
}

std::string WriteHistory::checksum(const std::string& bytes) const {
    return std::to_string(base::Hasher().add(m_identity).add(bytes).value()) + "\n";
}

void WriteHistory::merge(const KnownWrites& heard) {
    const std::lock_guard lock(m_mutex);
    keep_latest(m_latest.logs, heard.logs);
    keep_latest(m_latest.etcd, heard.etcd);
    m_latest.settings = std::max(m_latest.settings, heard.settings);
    m_latest.backup_ns = std::max(m_latest.backup_ns, heard.backup_ns);
}

KnownWrites WriteHistory::latest() const {
    const std::lock_guard lock(m_mutex);
    return m_latest;
}

void WriteHistory::save() {
    const std::string bytes = encode_message(latest());
    if (bytes != m_saved && security::write_private_file(m_file, checksum(bytes) + bytes)) m_saved = bytes;
}

}  // namespace indoubt::cluster
