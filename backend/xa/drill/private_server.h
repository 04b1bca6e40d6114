// SPDX-License-Identifier: GPL-3.0-or-later
// A database server of one's own, to practise on and for tests. Its files lie in a directory of its own that goes with it. It listens on
// loopback, and only whoever can read that directory knows its password. Installed servers are not touched.
#pragma once
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "xa/databases/drill_directory.h"
#include "xa/databases/server.h"
#include "xa/drill/process.h"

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
    void kill();  // as a power cut would; what it holds comes back with restart()
    Result<> restart();
    Result<> restart(std::vector<std::string> options);  // they replace ServerSetup::options

  private:
    PrivateServer(databases::Engine engine, ServerSetup setup) : m_engine(engine), m_setup(std::move(setup)) {}
    Result<> prepare();  // its files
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
    std::unique_ptr<Process> m_process;  // last: it ends before its directory goes
};

}  // namespace indoubt::drill
