// SPDX-License-Identifier: GPL-3.0-or-later
// A database server of one's own, to practise on and for tests. Its files lie in a directory of its own that goes with it. It listens on
// loopback, and only whoever can read that directory knows its password. Installed servers are not touched.
#pragma once
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "xa/databases/drill_directory.h"
#include "xa/databases/server.h"
#include "xa/drill/process.h"

namespace indoubt::drill {

using base::Result;

class PrivateServer {
  public:
    // FAILED_PRECONDITION: the server's programs are not installed; the message names the package.
    static Result<std::unique_ptr<PrivateServer>> start(databases::Engine engine);

    const std::string& uri() const { return m_uri; }  // as databases::open takes it
    int port() const { return m_port; }
    void kill();  // as a power cut would; what it holds comes back with restart()
    Result<> restart();

  private:
    explicit PrivateServer(databases::Engine engine) : m_engine(engine) {}
    Result<> prepare();  // its files
    Result<> prepare_postgres();
    Result<> prepare_mariadb();

    databases::Engine m_engine;
    std::optional<databases::DrillDirectory> m_own;
    std::filesystem::path m_directory;
    int m_port = 0;
    std::string m_uri, m_programs;
    std::unique_ptr<Process> m_process;  // last: it ends before its directory goes
};

}  // namespace indoubt::drill
