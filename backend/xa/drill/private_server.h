// SPDX-License-Identifier: GPL-3.0-or-later
// A private database server for drills and tests. Its files are in its own directory, which is removed with it. It listens on loopback, and
// its password is known only to users who can read that directory. Installed servers are not touched.
#pragma once
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/child_process.h"
#include "xa/databases/drill_directory.h"
#include "xa/databases/server.h"

namespace indoubt::drill {

using base::Result;

struct ServerSetup {
    std::filesystem::path programs = {};    // the directory with postgres or mysqld; empty: the system's
    std::vector<std::string> options = {};  // added to the server's command line, such as "--autocommit=0"
};

class PrivateServer {
  public:
    // FAILED_PRECONDITION: the server's programs are not installed; the message names the package.
    static Result<std::unique_ptr<PrivateServer>> start(databases::Engine engine, ServerSetup setup = {});

    const std::string& uri() const { return m_uri; }  // as databases::open takes it
    int port() const { return m_port; }
    const std::string& password() const { return m_password; }  // of the administrator, whose name is "drill"
    const std::filesystem::path& directory() const { return m_directory; }
    void kill();  // like a power failure; restart() recovers its data
    Result<> restart();
    Result<> restart(std::vector<std::string> options);  // they replace ServerSetup::options

  private:
    PrivateServer(databases::Engine engine, ServerSetup setup) : m_engine(engine), m_setup(std::move(setup)) {}
    Result<> prepare();  // creates its files
    Result<> prepare_postgres();
    Result<> prepare_mariadb();
    Result<> prepare_mysql();
    void write_account(const char* scheme, const std::string& statements);
    std::vector<std::string> command() const;

    databases::Engine m_engine;
    ServerSetup m_setup;
    std::optional<databases::DrillDirectory> m_own;
    std::filesystem::path m_directory;
    int m_port = 0;
    std::string m_uri, m_password;
    base::ChildProcess m_process;  // last, so that it ends before its directory is removed
};

// Runs one of a server's tools to completion, as `user` if this process is root. An error includes its output.
base::Result<> run_program(const std::vector<std::string>& command, const std::filesystem::path& output, const std::string& user);

}  // namespace indoubt::drill
