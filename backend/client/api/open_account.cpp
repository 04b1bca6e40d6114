// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/open_account.h"

#include "base/account_number.h"
#include "client/api/operator_client.h"

namespace indoubt::client {

Result<> open_account(OperatorClient& client, NodeId node, const events::AccountLine& line, const std::string& actor) {
    const auto others = client.accounts_of({line.account});
    if (!others) return others.error();
    for (const view::AccountRow& row : others->accounts)
        if (row.account == line.name())
            return base::Error{base::ErrorCode::already_exists, msg("account %1 already exists at %2", line.name(), row.node.name())};
    const Text fault = line.bank.empty() || base::shortened(line.account) ? base::number_fault(line.account) : Text();
    if (!fault.empty() && others->accounts.empty()) return base::invalid_argument(msg("cannot open account %1: %2", line.account, fault));
    const auto opened = client.open_accounts(node, {line}, actor);
    return opened ? Result<>(base::Ok{}) : opened.error();
}

}  // namespace indoubt::client
