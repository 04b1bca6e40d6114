// SPDX-License-Identifier: GPL-3.0-or-later
// MariaDB: XA RECOVER lists the branches, and any account may settle them once their connection is closed.
//
// MariaDB 10.11 answers OK and does nothing to a branch whose connection was reset, as pools do it: the branch leaves the list, its locks
// stay, and after a restart it is prepared again. So each settling first looks for connections that still hold a branch, and afterwards
// whether a transaction has really ended.
#pragma once
#include <chrono>
#include <optional>
#include <set>
#include <string>

#include "base/text.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/server.h"

namespace indoubt::databases {

class MariadbServer : public Server {
  public:
    static Result<std::unique_ptr<Server>> open(const Opening& opening);

    const About& about() const override { return m_about; }
    Result<Look> look() override;
    Result<Held> held(const Branch& branch) override;
    std::optional<Text> refuses(const Branch& branch) override;
    Settled settle(const Branch& branch, Resolution resolution) override;
    Settled ended(const Branch& branch) override;
    std::string command(const Branch& branch, Resolution resolution) const override;

  private:
    explicit MariadbServer(Opening opening) : m_opening(std::move(opening)) {}
    Result<> connect();
    Result<Rows> ask(const std::string& query);
    Result<Rows> ask_innodb(const std::string& query);  // about its transactions and locks, as they are now
    void read_about();
    Text needs_process() const;  // in words
    Result<bool> replica();
    Result<std::vector<Rows>> ask_look();
    // Transactions that no connection has any more: prepared ones, for others are rolled back.
    Result<std::set<std::string>> detached();
    Result<std::set<std::string>> holders();  // connections that have a prepared branch
    Result<Text> holding_connection();
    // What is there before a branch is settled; an error: why it cannot be now.
    struct Before {
        bool gone = false;                    // no longer prepared
        std::set<std::string> detached = {};  // transactions
        std::set<std::string> listed = {};    // branches
        std::set<std::string> holders = {};   // connections that have one
        std::string branch = {};              // that is to be settled
        std::chrono::steady_clock::time_point at = {};
    };
    Result<Before> look_before(const Branch& branch);
    Settled after(const Branch& branch, Resolution resolution, const Before& before);
    Settled once_on_disk(Settled settled);
    Settled read_back(const Branch& branch, const Text& lost, const std::string& session);

    Opening m_opening;
    std::string m_password;
    std::string m_account;  // as a GRANT names whoever is connected
    About m_about;
    std::optional<MariadbConnection> m_connection;
    bool m_may_monitor = true;  // replication
    bool m_may_flush = true;    // InnoDB's log
    std::chrono::steady_clock::time_point m_innodb_read;
    std::optional<Before> m_before;  // whoever asks refuses() settles the branch next
};

}  // namespace indoubt::databases
