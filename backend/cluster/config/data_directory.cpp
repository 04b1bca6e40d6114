// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/data_directory.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>

#include "base/account_number.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/disk_limits.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cluster/config/options.h"
#include "engine/commit/machine.h"
#include "net/security/files.h"
#include "net/security/registry.h"
#include "storage/disk/directory_files.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::cluster {
namespace {
constexpr std::size_t socket_directory_bytes_max = 90;

// To gRPC a comma ends an address, escaped or not.
bool takes_sockets(const std::filesystem::path& directory) {
    return directory.string().size() <= socket_directory_bytes_max && directory.string().find(',') == std::string::npos;
}
}

base::Result<DataDirectory> DataDirectory::lock(const std::filesystem::path& path) {
    std::error_code code;
    const auto absolute = std::filesystem::absolute(path, code).lexically_normal();
    // Whoever looks for the cluster is told its path, on one line and in UTF-8.
    if (!base::valid_utf8(absolute.string()) || absolute.string().find_first_of("\n\r") != std::string::npos)
        return base::invalid_argument(msg("the path of the data directory contains a line break or is not valid UTF-8; rename the "
                                          "directory, or choose another with --data"));
    if (std::filesystem::exists(absolute, code) && !std::filesystem::is_directory(absolute, code))
        return base::failed_precondition(msg("%1 is a file, not a directory", absolute.string()));
    if (auto made = security::make_private_directory(absolute, storage::cluster_lock_file); !made) return made.error();
    const std::string file = (absolute / storage::cluster_lock_file).string();
    const int fd = ::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) {
        const int error = errno;
        if (const Text no_room = base::no_room(error); !no_room.empty())
            return base::Error{base::ErrorCode::resource_exhausted, msg("cannot write to %1: %2, or choose another directory with --data", absolute.string(), no_room)};
        return base::Error{base::ErrorCode::permission_denied, msg("cannot write to %1: %2; choose a writable directory with --data", absolute.string(), std::strerror(error))};
    }
    if (::flock(fd, LOCK_EX | LOCK_NB) != 0) {
        char holder[32] = {};
        const ssize_t got = ::pread(fd, holder, sizeof holder - 1, 0);
        ::close(fd);
        if (got <= 0) return base::failed_precondition(msg("another running cluster uses %1; stop it, or choose another directory with --data", absolute.string()));
        return base::failed_precondition(msg("another running cluster (process %1) uses %2; stop it, or choose another directory with --data", std::string_view(holder, std::strcspn(holder, "\n")), absolute.string()));
    }
    const std::string pid = std::to_string(::getpid()) + "\n";
    if (::ftruncate(fd, 0) != 0 || ::pwrite(fd, pid.data(), pid.size(), 0) < 0) {
        const int error = errno;
        ::close(fd);
        const Text no_room = base::no_room(error);
        return base::Error{no_room.empty() ? base::ErrorCode::permission_denied : base::ErrorCode::resource_exhausted,
                           msg("cannot write to %1: %2", absolute.string(), no_room.empty() ? base::verbatim(std::strerror(error)) : no_room)};
    }
    return DataDirectory(absolute, fd);
}

DataDirectory::DataDirectory(DataDirectory&& other) noexcept : m_path(std::move(other.m_path)), m_fd(std::exchange(other.m_fd, -1)) {}


DataDirectory::~DataDirectory() {
    if (m_fd >= 0) ::close(m_fd);  // gives up the lock
}

// A database that is gone leaves its lock file, which knows what it held: opening it will say so.
bool DataDirectory::was_here(base::NodeId node) const {
    std::error_code code;
    return std::filesystem::exists(database(node), code) || std::filesystem::exists(database(node) + ".lock", code);
}

int DataDirectory::participants_found() const {
    int count = 0;
    for (int i = 0; i < base::limits::participants_max; ++i)
        if (was_here(participant_id(i))) count = i + 1;
    return count;
}

int DataDirectory::managers_found() const {
    int count = 0;
    for (int i = 1; i <= 2 * faults_max + 1; ++i)
        if (was_here(manager_id(i))) count = i;
    return count;
}

std::optional<hosts::Configuration> DataDirectory::made_as() const {
    std::vector<hosts::Configuration> reported;
    const auto ask = [&](base::NodeId node) {
        const auto first = storage::SqliteLog::first(database(node));
        const auto* record = first ? first->record() : nullptr;
        if (!record || !record->shape) return;
        const auto& shape = *record->shape;
        hosts::Configuration made{.name = shape.name, .environment = shape.environment, .participants = 0, .faults = static_cast<int>(shape.managers().size() / 2)};
        for (const auto& member : shape.members) {
            if (!shape.participates(member.node)) continue;
            ++made.participants;
            if (const hosts::Bank bank{member.bic, member.title}; base::looks_like_bic(bank.bic) && bank != hosts::demo_bank(member.node)) made.banks[member.node] = bank;
            if (!member.accounts.empty()) made.accounts[member.node] = member.accounts;
            made.colocated = made.colocated || member.role == events::ClusterShape::both;
        }
        reported.push_back(std::move(made));
    };
    for (int i = 0; i < base::limits::participants_max; ++i) ask(participant_id(i));
    for (int i = 1; i <= 2 * faults_max + 1; ++i) ask(manager_id(i));
    const auto most = std::ranges::max_element(reported, {}, [&](const auto& one) { return std::ranges::count(reported, one); });
    return most == reported.end() ? std::nullopt : std::optional(*most);
}

base::Result<std::optional<hosts::Configuration>> DataDirectory::configuration() const {
    const auto file = m_path / storage::configuration_file;
    if (std::error_code code; !std::filesystem::exists(file, code)) return std::optional<hosts::Configuration>();
    const auto stored = hosts::Configuration::read(file);
    if (stored) return std::optional(*stored);
    return base::failed_precondition(msg("%1. Correct the file, or move it away and specify the cluster's options again", stored.error().message));
}

void DataDirectory::read_released_settings(hosts::Configuration& configuration) const {
    std::ifstream file(m_path / storage::protocol_file);
    std::string protocol;
    if (!(file >> protocol) || !commit::find_protocol(protocol)) return;
    configuration.protocol = protocol;
    for (std::string how; file >> how;) {
        configuration.cooperative = configuration.cooperative || how == "cooperative";
        if (int faults = 0; how == "colocated" && file >> faults && faults > 0 && configuration.faults == 0) {
            configuration.colocated = true;
            configuration.faults = faults;
        }
    }
}

base::Result<> DataDirectory::store(const hosts::Configuration& configuration) const {
    if (const auto stored = this->configuration(); !stored || *stored != configuration)
        if (auto written = security::write_private_file(m_path / storage::configuration_file, configuration.json()); !written) return written;
    std::error_code ignored;
    std::filesystem::remove(m_path / storage::protocol_file, ignored);
    return base::Ok{};
}

// Released versions kept an index of operator actions, and a search index beside the log of each manager.
void DataDirectory::remove_obsolete_files(const events::ClusterShape& shape) const {
    std::error_code ignored;
    for (const char* name : {"orders.index", "orders.index-wal", "orders.index-shm"}) std::filesystem::remove(m_path / name, ignored);
    for (const auto& member : shape.members)
        for (const char* ending : {".search", ".search-wal", ".search-shm"}) std::filesystem::remove(m_path / (member.node.name() + ending), ignored);
}

base::Result<std::filesystem::path> DataDirectory::socket_directory() const {
    auto directory = m_path / "run";
    if (!takes_sockets(directory)) {
        const auto tag = base::digest128(m_path.string()).low & 0xffffffffU;
        directory = security::runtime_directory() / ("run-" + std::to_string(tag));
        if (!takes_sockets(directory))
            directory = std::filesystem::path("/tmp") / ("indoubt-" + std::to_string(::geteuid()) + "-" + std::to_string(tag));
    }
    if (auto made = security::make_private_directory(directory); !made) return made.error();
    return directory;
}

}  // namespace indoubt::cluster
