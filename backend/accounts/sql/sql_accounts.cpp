// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/sql_accounts.h"

#include "accounts/sql/host_list.h"
#include "accounts/sql/pool.h"
#include "xa/databases/address.h"
#include "xa/databases/server.h"

namespace indoubt::sql {

namespace {

class SqlAccounts final : public ports::Accounts {
  public:
    SqlAccounts(adapter::Settings settings, databases::Engine engine) : m_pool(std::make_shared<Pool>(std::move(settings), engine)) {
        m_pool->start();
    }
    ~SqlAccounts() override { m_pool->stop(); }
    void call(ports::AccountsCall call) override { m_pool->submit(std::move(call)); }

  private:
    std::shared_ptr<Pool> m_pool;
};

}  // namespace

base::Result<> check_address(const std::string& address) {
    for (const std::string& host : databases::split_hosts(address))
        if (const auto engine = databases::check(host); !engine)
            return base::invalid_argument(msg("invalid database address: %1", engine.error().message));
    return base::Ok{};
}

base::Result<std::unique_ptr<ports::Accounts>> open(adapter::Settings settings) {
    if (const auto valid = check_address(settings.address); !valid) return valid.error();
    const databases::Engine engine = *databases::check(databases::split_hosts(settings.address).front());
    return std::unique_ptr<ports::Accounts>(std::make_unique<SqlAccounts>(std::move(settings), engine));
}

}  // namespace indoubt::sql
