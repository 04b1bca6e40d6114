// SPDX-License-Identifier: GPL-3.0-or-later
// Two private servers with orphaned prepared transactions of several transaction managers, and the logs of two of those managers. For
// drills and tests.
#pragma once
#include <filesystem>
#include <memory>
#include <optional>

#include "xa/databases/attached.h"
#include "xa/drill/private_server.h"

namespace indoubt::drill {

class Stuck {
  public:
    static Result<std::unique_ptr<Stuck>> start();
    ~Stuck();

    databases::AttachedServer postgres() const;
    databases::AttachedServer mariadb() const;
    const std::filesystem::path& logs() const { return m_logs; }  // the logs of Atomikos and Narayana

    // Adds the servers to the user's attached servers for as long as this program runs.
    Result<> list();

  private:
    Stuck() = default;
    Result<> fill();
    Result<> leave_behind();

    std::unique_ptr<PrivateServer> m_postgres, m_mariadb;
    std::optional<databases::DrillDirectory> m_own;
    std::filesystem::path m_logs;
    bool m_listed = false;
};

}  // namespace indoubt::drill
