// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/attached.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <system_error>
#include <thread>
#include <utility>

#include "base/bounded_read.h"
#include "base/text.h"
#include "base/utf8.h"
#include "net/security/files.h"
#include "xa/databases/drill_directory.h"

namespace indoubt::databases {

namespace {

namespace files = std::filesystem;
using Json = nlohmann::ordered_json;

constexpr std::array environments{translatable("sandbox"), translatable("drill"), translatable("test"), translatable("production")};

Result<> valid(const AttachedServer& server) {
    constexpr std::size_t name_size_max = 63;
    const auto allowed = [](char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') || (letter >= '0' && letter <= '9') || letter == '-' ||
               letter == '_' || letter == '.';
    };
    if (server.name.empty() || server.name.size() > name_size_max || !std::ranges::all_of(server.name, allowed))
        return base::invalid_argument(msg("a server name must have 1 to 63 letters, digits, '-', '_' or '.', got \"%1\"", server.name));
    // Not the address itself: it may hold a password.
    if (const auto uri = check(server.uri); !uri)
        return base::invalid_argument(msg("invalid address for %1: %2", server.name, uri.error().message));
    if (std::find(environments.begin(), environments.end(), server.environment) == environments.end())
        return base::invalid_argument(msg("the environment must be sandbox, drill, test or production, got \"%1\"", server.environment));
    return base::Ok{};
}

// Serialises writers across processes. It locks a separate file, because every write replaces the list itself.
class EditLock {
  public:
    explicit EditLock(const std::string& path) : m_descriptor(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600)) {
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(10);
        while (m_descriptor < 0 || ::flock(m_descriptor, LOCK_EX | LOCK_NB) != 0) {
            if (errno != EWOULDBLOCK || std::chrono::steady_clock::now() > deadline) {
                m_error.assign(errno, std::generic_category());
                return;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
        }
    }
    ~EditLock() {
        if (m_descriptor >= 0) ::close(m_descriptor);
    }
    EditLock(const EditLock&) = delete;
    EditLock& operator=(const EditLock&) = delete;
    const std::error_code& error() const { return m_error; }

  private:
    int m_descriptor;
    std::error_code m_error;
};

}  // namespace

files::path Attached::file() {
    if (const char* const named = std::getenv("INDOUBT_DATABASES"); named && *named) return named;
    if (const char* const settings = std::getenv("XDG_CONFIG_HOME"); settings && *settings == '/')
        return files::path(settings) / "indoubt/databases.json";
    const char* const home = std::getenv("HOME");
    return files::path(home && *home ? home : ".") / ".config/indoubt/databases.json";
}

Result<Attached> Attached::read(const files::path& file) {
    Attached attached;
    attached.m_file = file;
    std::error_code error;
    if (!files::exists(file, error)) return attached;
    constexpr std::size_t list_bytes_max = std::size_t{4} << 20;
    const auto text = base::read_file(file.string(), list_bytes_max);
    if (!text) return base::unavailable(text.error().message);
    const Json document = Json::parse(*text, nullptr, false);
    const auto damaged = [&](const Text& why) {
        return base::data_loss(msg("%1 is corrupt: %2. Repair or remove it", file.string(), why));
    };
    if (!document.is_object() || !document.contains("databases") || !document["databases"].is_array())
        return damaged(msg("it contains no list of databases"));
    for (const Json& entry : document["databases"]) {
        const auto word = [&](const char* key, const std::string& otherwise) {
            return entry.is_object() && entry.contains(key) && entry[key].is_string() ? entry[key].get<std::string>() : otherwise;
        };
        // The default is production, which has the strictest safeguards.
        const AttachedServer server{word("name", ""), word("uri", ""), word("environment", "production")};
        if (DrillDirectory::is_over(server.uri)) continue;
        if (const auto added = attached.add(server); !added) return damaged(added.error().message);
    }
    if (document.contains("decisions") && document["decisions"].is_array())
        for (const Json& entry : document["decisions"]) {
            // A copy is an object. Earlier versions skip it, so they cannot mistake it for a current log.
            const bool copy = entry.is_object();
            const Json directory = copy ? entry.value("directory", Json()) : entry;
            const Json copied = copy ? entry.value("copied_at_ms", Json()) : Json(0);
            if (copy && (!directory.is_string() || !copied.is_number_unsigned() || copied.get<std::int64_t>() <= 0))
                return damaged(msg("a copy of a decision log lacks its directory or its time"));
            if (directory.is_string() && !DrillDirectory::is_over(directory.get<std::string>()))
                attached.add_decisions(directory.get<std::string>(), copied.get<std::int64_t>());
        }
    attached.m_changes.clear();
    return attached;
}

Result<> Attached::add(const AttachedServer& server) {
    if (const auto good = valid(server); !good) return good;
    const auto place =
        std::lower_bound(m_servers.begin(), m_servers.end(), server, [](const auto& a, const auto& b) { return a.name < b.name; });
    if (place != m_servers.end() && place->name == server.name)
        return base::Error{base::ErrorCode::already_exists, msg("a server named %1 is already attached: %2", server.name, place->uri)};
    m_servers.insert(place, server);
    m_changes.emplace_back([server](Attached& current) -> Result<> {
        if (std::ranges::find(current.m_servers, server) != current.m_servers.end()) return base::Ok{};
        return current.add(server);
    });
    return base::Ok{};
}

Result<> Attached::remove(const std::string& name) {
    const auto gone = std::erase_if(m_servers, [&](const AttachedServer& server) { return server.name == name; });
    if (gone == 0) return base::not_found(msg("no server named %1 is attached", name));
    m_changes.emplace_back([name](Attached& current) { return current.remove(name); });
    return base::Ok{};
}

void Attached::add_decisions(const std::string& directory, std::int64_t copied_ms) {
    if (m_copied_ms.insert_or_assign(directory, copied_ms).second) m_decisions.push_back(directory);
    m_changes.emplace_back([directory, copied_ms](Attached& current) -> Result<> {
        current.add_decisions(directory, copied_ms);
        return base::Ok{};
    });
}

std::int64_t Attached::copied_ms(const std::string& directory) const {
    const auto found = m_copied_ms.find(directory);
    return found == m_copied_ms.end() ? 0 : found->second;
}

Result<> Attached::remove_decisions(const std::string& directory) {
    if (std::erase(m_decisions, directory) == 0) return base::not_found(msg("%1 is not a configured decision log", directory));
    m_copied_ms.erase(directory);
    m_changes.emplace_back([directory](Attached& current) { return current.remove_decisions(directory); });
    return base::Ok{};
}

Result<> Attached::write() {
    std::error_code error;
    if (m_file.has_parent_path()) files::create_directories(m_file.parent_path(), error);
    if (error) return base::unavailable(msg("%1: %2", m_file.parent_path().string(), error.message()));
    const EditLock lock(m_file.string() + ".lock");
    if (lock.error()) return base::unavailable(msg("cannot lock %1: %2", m_file.string(), lock.error().message()));
    auto current = read(m_file);
    if (!current) return current.error();
    // An entry that another process has removed already needs no removal.
    for (const auto& change : m_changes)
        if (const auto applied = change(*current); !applied && applied.error().code != base::ErrorCode::not_found) return applied;
    Json list = Json::array();
    for (const AttachedServer& server : current->m_servers)
        list.push_back({{"name", server.name}, {"uri", server.uri}, {"environment", server.environment}});
    Json logs = Json::array();
    for (const std::string& directory : current->m_decisions) {
        if (!base::valid_utf8(directory)) return base::invalid_argument(msg("the path %1 is not valid UTF-8", directory));
        const std::int64_t copied = current->copied_ms(directory);
        logs.push_back(copied == 0 ? Json(directory) : Json{{"directory", directory}, {"copied_at_ms", copied}});
    }
    auto written = security::write_private_file(m_file, Json{{"databases", list}, {"decisions", logs}}.dump(2) + "\n");
    if (!written) return written;
    *this = std::move(*current);
    m_changes.clear();
    return base::Ok{};
}

}  // namespace indoubt::databases
