// SPDX-License-Identifier: GPL-3.0-or-later
// The database servers that tests run against: Debian's, and those that packaging/test.sh --all installs from conda-forge.
#pragma once
#include <unistd.h>

#include <QtTest>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "xa/drill/private_server.h"

namespace indoubt::tests {

struct ServerKind {
    std::string name;
    databases::Engine engine;
    std::filesystem::path programs = {};  // empty: Debian's

    bool installed() const {
        return programs.empty() || std::filesystem::exists(programs / (engine == databases::Engine::mysql ? "mysqld" : "postgres"));
    }
    // The reason to give when a test is skipped.
    std::string missing() const { return name + " is not installed in " + programs.string() + "; see packaging/test.sh --all"; }
    auto start(std::vector<std::string> options = {}) const { return drill::PrivateServer::start(engine, {programs, std::move(options)}); }
};

// The same directory as in packaging/lib/test_setup.sh. It is read before main() gives the tests a temporary home directory.
inline const std::filesystem::path test_servers_directory = [] {
    const QString cache = ::geteuid() == 0 ? "/var/cache" : qEnvironmentVariable("XDG_CACHE_HOME", QDir::homePath() + "/.cache");
    return qEnvironmentVariable("INDOUBT_TEST_SERVERS", cache + "/indoubt-test-servers").toStdString();
}();

inline const std::vector<ServerKind>& server_kinds() {
    using databases::Engine;
    static const std::vector<ServerKind> kinds{
        {"postgresql", Engine::postgresql},
        {"postgresql-18", Engine::postgresql, test_servers_directory / "postgresql-18/bin"},
        {"mariadb", Engine::mariadb},
        {"mysql-8", Engine::mysql, test_servers_directory / "mysql-8/bin"},
        {"mysql-9", Engine::mysql, test_servers_directory / "mysql-9/bin"},
    };
    return kinds;
}

inline const ServerKind& server_kind(std::string_view name) {
    for (const ServerKind& kind : server_kinds())
        if (kind.name == name) return kind;
    qFatal("unknown kind of server: %s", std::string(name).c_str());
}

}  // namespace indoubt::tests
