// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/attached.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "base/bounded_read.h"
#include "base/ids.h"
#include "base/text.h"
#include "net/security/files.h"
#include "xa/databases/drill_directory.h"

namespace indoubt::databases {

namespace {

namespace files = std::filesystem;
using Json = nlohmann::ordered_json;

constexpr std::array environments{translatable("sandbox"), translatable("drill"), translatable("test"), translatable("production")};

Result<> valid(const AttachedServer& server) {
    // The name stands for the server wherever nodes are listed.
    if (const auto name = base::NodeId::parse(server.name); !name)
        return base::invalid_argument(msg("a server name must have 1 to 8 letters, digits or '-', got \"%1\"", server.name));
    if (is_node_name(server.name) || server.name == "INDOUBT")
        return base::invalid_argument(msg("\"%1\" is reserved for a transaction manager; choose another server name", server.name));
    // Not the address itself: it may hold a password.
    if (const auto uri = check(server.uri); !uri)
        return base::invalid_argument(msg("invalid address for %1: %2", server.name, uri.error().message));
    if (std::find(environments.begin(), environments.end(), server.environment) == environments.end())
        return base::invalid_argument(msg("the environment must be sandbox, drill, test or production, got \"%1\"", server.environment));
    return base::Ok{};
}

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
        // What is not named counts as production, where most care is taken.
        const AttachedServer server{word("name", ""), word("uri", ""), word("environment", "production")};
        if (DrillDirectory::is_over(server.uri)) continue;
        if (const auto added = attached.add(server); !added) return damaged(added.error().message);
    }
    if (document.contains("decisions") && document["decisions"].is_array())
        for (const Json& directory : document["decisions"])
            if (directory.is_string() && !DrillDirectory::is_over(directory.get<std::string>()))
                attached.add_decisions(directory.get<std::string>());
    return attached;
}

Result<> Attached::add(const AttachedServer& server) {
    if (const auto good = valid(server); !good) return good;
    const auto place =
        std::lower_bound(m_servers.begin(), m_servers.end(), server, [](const auto& a, const auto& b) { return a.name < b.name; });
    if (place != m_servers.end() && place->name == server.name)
        return base::Error{base::ErrorCode::already_exists, msg("a server named %1 is already attached: %2", server.name, place->uri)};
    m_servers.insert(place, server);
    return base::Ok{};
}

Result<> Attached::remove(const std::string& name) {
    const auto gone = std::erase_if(m_servers, [&](const AttachedServer& server) { return server.name == name; });
    if (gone == 0) return base::not_found(msg("no server named %1 is attached", name));
    return base::Ok{};
}

void Attached::add_decisions(const std::string& directory) {
    if (std::find(m_decisions.begin(), m_decisions.end(), directory) == m_decisions.end()) m_decisions.push_back(directory);
}

Result<> Attached::remove_decisions(const std::string& directory) {
    if (std::erase(m_decisions, directory) == 0) return base::not_found(msg("%1 is not a configured decision log", directory));
    return base::Ok{};
}

Result<> Attached::write() const {
    std::error_code error;
    files::create_directories(m_file.parent_path(), error);
    if (error) return base::unavailable(msg("%1: %2", m_file.parent_path().string(), error.message()));
    Json list = Json::array();
    for (const AttachedServer& server : m_servers)
        list.push_back({{"name", server.name}, {"uri", server.uri}, {"environment", server.environment}});
    return security::write_private_file(m_file, Json{{"databases", list}, {"decisions", m_decisions}}.dump(2) + "\n");
}

}  // namespace indoubt::databases
