// SPDX-License-Identifier: GPL-3.0-or-later
// The `branches` commands need no daemon. If one for databases is running, they still use its XIDs and respect its permissions.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/context.h"
#include "xa/recovery/recovery.h"

namespace indoubt::cli {

class DaemonLink {
  public:
    // Of several daemons, it prefers the one for this environment. A payment cluster is ignored.
    DaemonLink(Context& context, const std::string& environment);

    client::OperatorClient* client() const { return m_client; }  // null: there is none
    // The daemon's XID for the transaction. If it has none, one that the `branches` commands accept.
    base::Xid xid(const recovery::Transaction& transaction) const;
    // Fails if the token is invalid or its user may not act, or if --connect names an address that does not answer.
    base::Result<> authorise(const recovery::Transaction& transaction, client::Action action) const;
    // The daemon of another user or machine has its own decision record. Fails if only that one has the opposite of a planned outcome.
    base::Result<> check_decisions(recovery::Recovery& recovery, const std::vector<recovery::Outcome>& planned) const;

  private:
    void consider(client::OperatorClient& candidate, const std::string& environment);

    Context& m_context;
    std::unique_ptr<client::OperatorClient> m_discovered;
    client::OperatorClient* m_client = nullptr;
    std::optional<base::Error> m_error;
    std::optional<view::Users> m_users;
    std::string m_environment;
    std::uint32_t m_tag = 0;
};

// The transaction id for a whole or short XID (59fa..b58c). Any other text is returned unchanged.
base::Result<std::string> id_for_xid(Context& context, const std::string& typed);

}  // namespace indoubt::cli
