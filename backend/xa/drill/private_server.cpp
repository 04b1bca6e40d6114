// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/drill/private_server.h"

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>
#include <iterator>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <fstream>
#include <thread>
#include <vector>

#include "base/text.h"
#include "net/security/token.h"
#include "xa/databases/address.h"
#include "xa/databases/mariadb_connection.h"

namespace indoubt::drill {

namespace {

using databases::Engine;
namespace files = std::filesystem;

// A port that is currently free; 0: none.
int free_port() {
    const int probe = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    const bool bound = ::bind(probe, reinterpret_cast<const sockaddr*>(&address), size) == 0 &&
                       ::getsockname(probe, reinterpret_cast<sockaddr*>(&address), &size) == 0;
    ::close(probe);
    return bound ? ntohs(address.sin_port) : 0;
}

// Debian installs PostgreSQL's programs in one directory per version; elsewhere they are in the PATH.
files::path postgres_programs() {
    std::vector<files::path> versions;
    std::error_code error;
    for (const auto& entry : files::directory_iterator("/usr/lib/postgresql", error))
        if (files::exists(entry.path() / "bin/postgres")) versions.push_back(entry.path() / "bin");
    if (versions.empty()) return {};
    return *std::max_element(versions.begin(), versions.end());
}

void write(const files::path& file, const std::string& text) {
    std::ofstream(file) << text;
    files::permissions(file, files::perms::owner_read | files::perms::owner_write);
}

// At startup, MariaDB removes all temporary tables in this directory. In the system's directory, it would remove those of other servers.
std::string own_temporary_tables(const files::path& directory) { return "--tmpdir=" + directory.string(); }

Result<> accepts_connections(Engine engine, const std::string& uri) {
    if (engine == Engine::postgresql) {
        const auto server = databases::open({.uri = uri});
        return server ? Result<>(base::Ok{}) : server.error();
    }
    std::string password;
    const auto connection = databases::MariadbConnection::open({.uri = uri}, password);
    return connection ? Result<>(base::Ok{}) : connection.error();
}

}  // namespace

Result<> run_program(const std::vector<std::string>& command, const files::path& output, const std::string& user) {
    base::ChildProcess process;
    // An interrupt from the keyboard reaches only this program, which then ends the other in an orderly way.
    const auto started = process.start(command, {.output = output, .own_group = true, .parent_death_signal = SIGKILL, .user = user});
    if (!started) return started.error();
    if (!process.wait(std::chrono::minutes(2))) return base::unavailable(msg("%1 did not finish within two minutes", command.front()));
    if (process.succeeded()) return base::Ok{};
    std::ifstream text(output);
    return base::unavailable(msg("%1 failed: %2", command.front(), std::string(std::istreambuf_iterator<char>(text), {})));
}

Result<std::unique_ptr<PrivateServer>> PrivateServer::start(Engine engine, ServerSetup setup) {
    std::unique_ptr<PrivateServer> server(new PrivateServer(engine, std::move(setup)));
    if (const auto prepared = server->prepare(); !prepared) return prepared.error();
    if (const auto started = server->restart(); !started) return started.error();
    return server;
}

Result<> PrivateServer::prepare() {
    auto made = databases::DrillDirectory::make();
    if (!made) return made.error();
    m_own.emplace(std::move(*made));
    m_directory = m_own->path();
    m_port = free_port();
    if (m_port == 0) return base::unavailable(msg("no free local port"));
    const auto password = security::make_token();
    if (!password) return password.error();
    m_password = *password;
    if (m_engine == Engine::postgresql) return prepare_postgres();
    return m_engine == Engine::mariadb ? prepare_mariadb() : prepare_mysql();
}

Result<> PrivateServer::prepare_postgres() {
    if (m_setup.programs.empty()) m_setup.programs = postgres_programs();
    if (m_setup.programs.empty()) return base::failed_precondition(msg("the PostgreSQL server is not installed: apt install postgresql"));
    const files::path first = m_directory / "first-password", kept = m_directory / "pgpass";
    write(first, m_password + "\n");
    write(kept, "127.0.0.1:" + std::to_string(m_port) + ":*:drill:" + m_password + "\n");
    // The server refuses to run as root.
    if (::geteuid() == 0)
        if (const auto given = run_program({"chown", "postgres:postgres", m_directory, first}, m_directory / "log", {}); !given)
            return given.error();
    const auto made = run_program({m_setup.programs / "initdb", "-D", m_directory / "data", "-U", "drill", "-A", "scram-sha-256",
                                   "--pwfile", first, "-N", "-E", "UTF8", "--locale", "C"},
                                  m_directory / "log", "postgres");
    if (!made) return made.error();
    m_uri = "postgresql://drill@127.0.0.1:" + std::to_string(m_port) + "/postgres?passfile=" + databases::escaped(kept);
    return base::Ok{};
}

Result<> PrivateServer::prepare_mariadb() {
    // mariadb-install-db calls the second program, and Debian has that in the client's package.
    if (!files::exists("/usr/sbin/mariadbd") || !files::exists("/usr/bin/my_print_defaults"))
        return base::failed_precondition(msg("the MariaDB server is not installed: apt install mariadb-server-core mariadb-client-core"));
    // A new server lets root log in without a password, under several local host names.
    write_account("mariadb", "DELETE FROM mysql.global_priv WHERE User NOT IN ('drill', 'mariadb.sys');\nFLUSH PRIVILEGES;\n");
    return run_program({"mariadb-install-db", "--no-defaults", "--datadir=" + (m_directory / "data").string(), "--skip-test-db",
                        "--auth-root-authentication-method=normal", own_temporary_tables(m_directory)},
                       m_directory / "log", {});
}

Result<> PrivateServer::prepare_mysql() {
    if (m_setup.programs.empty()) m_setup.programs = "/usr/sbin";
    if (!files::exists(m_setup.programs / "mysqld"))
        return base::failed_precondition(msg("the MySQL server is not installed in %1", m_setup.programs.string()));
    write_account("mysql", "DROP USER IF EXISTS root@localhost;\n");
    std::vector<std::string> initialize{m_setup.programs / "mysqld",
                                        "--no-defaults",
                                        "--datadir=" + (m_directory / "data").string(),
                                        "--initialize-insecure",
                                        "--innodb-flush-method=nosync",
                                        "--innodb-redo-log-capacity=32M",
                                        own_temporary_tables(m_directory)};
    if (::geteuid() == 0) initialize.emplace_back("--user=root");
    return run_program(initialize, m_directory / "log", {});
}

// The server runs first.sql at each start, before it takes connections.
void PrivateServer::write_account(const char* scheme, const std::string& statements) {
    const files::path options = m_directory / "client.cnf";
    write(options, "[client]\npassword=" + m_password + "\n");
    write(m_directory / "first.sql", "SET sql_log_bin = 0;\nCREATE USER IF NOT EXISTS drill@'127.0.0.1' IDENTIFIED BY '" + m_password +
                                         "';\nGRANT ALL ON *.* TO drill@'127.0.0.1' WITH GRANT OPTION;\n" + statements);
    m_uri = std::string(scheme) + "://drill@127.0.0.1:" + std::to_string(m_port) + "/?defaults-file=" + databases::escaped(options);
}

std::vector<std::string> PrivateServer::command() const {
    const std::string data = m_directory / "data", port = std::to_string(m_port);
    std::vector<std::string> words;
    if (m_engine == Engine::postgresql) {
        words = {m_setup.programs / "postgres", "-D", data, "-c", "port=" + port};
        for (const char* setting :
             {"listen_addresses=127.0.0.1", "unix_socket_directories=", "max_prepared_transactions=12000", "shared_buffers=32MB"})
            words.insert(words.end(), {"-c", setting});
    } else {
        words = {m_engine == Engine::mysql ? m_setup.programs / "mysqld" : "/usr/sbin/mariadbd",
                 "--no-defaults",
                 "--datadir=" + data,
                 "--port=" + port,
                 "--bind-address=127.0.0.1",
                 "--socket=s",
                 "--skip-name-resolve",
                 "--init-file=" + (m_directory / "first.sql").string(),
                 "--innodb-buffer-pool-size=32M",
                 own_temporary_tables(m_directory)};
        if (m_engine == Engine::mysql) words.insert(words.end(), {"--mysqlx=OFF", "--innodb-redo-log-capacity=32M"});
        if (::geteuid() == 0) words.emplace_back("--user=root");  // it refuses to run as root without this option
    }
    words.insert(words.end(), m_setup.options.begin(), m_setup.options.end());
    return words;
}

void PrivateServer::kill() { m_process.stop(); }

Result<> PrivateServer::restart(std::vector<std::string> options) {
    m_setup.options = std::move(options);
    return restart();
}

Result<> PrivateServer::restart() {
    const bool postgres = m_engine == Engine::postgresql;
    // PostgreSQL leaves its shared memory behind if it is killed.
    const auto started = m_process.start(command(), {.output = m_directory / "log",
                                                     .own_group = true,
                                                     .parent_death_signal = postgres ? SIGQUIT : SIGKILL,
                                                     .user = postgres ? "postgres" : ""});
    if (!started) return started.error();
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    for (;;) {
        const auto answers = accepts_connections(m_engine, m_uri);
        if (answers) return base::Ok{};
        if (!m_process.running() || std::chrono::steady_clock::now() > until)
            return base::unavailable(
                msg("%1 did not start: %2; see %3", databases::name(m_engine), answers.error().message, (m_directory / "log").string()));
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
}

}  // namespace indoubt::drill
