// SPDX-License-Identifier: GPL-3.0-or-later
// Blocking calls to etcd. A call tries each endpoint once with a short deadline, beginning with the one that answered last. It may
// therefore be executed more than once, and after an error its outcome is unknown. Reads are linearizable. Thread-safe.
#pragma once
#include <chrono>
#include <memory>
#include <stop_token>

#include "base/result.h"
#include "net/etcd/health.h"
#include "net/etcd/settings.h"
#include "net/etcd/transaction.h"

namespace indoubt::etcd {

class Client {
  public:
    // A long deadline delays failover, because a member keeps a call for 7 s when its leader has gone. Commands that do not retry use it.
    static constexpr std::chrono::seconds short_deadline{1}, long_deadline{8};

    Client(const Settings& settings, std::chrono::milliseconds deadline);
    ~Client();

    // The keys of transactions and replies are relative to this prefix.
    const std::string& prefix() const { return m_prefix; }
    base::Result<Reply> run(const Transaction& transaction, const std::stop_token& stop = {});

    base::Result<LeaseId> grant(std::chrono::seconds lifetime, const std::stop_token& stop);
    base::Result<bool> renew(LeaseId lease, const std::stop_token& stop);  // false if it has expired
    base::Result<> revoke(LeaseId lease);

    base::Result<MemberStatus> status();

  private:
    class Endpoints;
    const std::string m_prefix;
    const std::unique_ptr<Endpoints> m_endpoints;
};

}  // namespace indoubt::etcd
