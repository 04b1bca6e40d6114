// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/named_account.h"

#include <algorithm>

#include "client/api/operator_client.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::client {

Result<base::AccountName> meant_name(OperatorClient& client, const std::string& written, NodeId node, const std::string& bank) {
    if (base::readings_of(written).size() == 1) return base::read_account(written);
    const auto info = client.info();
    if (!info) return info.error();
    std::optional<base::Error> failure;
    const auto exists = [&](const std::string& number) {
        const auto found = client.accounts_of({number});
        if (!found) failure = found.error();
        return found && std::ranges::any_of(found->accounts, [&](const view::AccountRow& row) { return node.empty() || row.node == node; });
    };
    base::AccountName name = view::meant_name(info->shape, exists, {written, bank, node});
    if (failure) return *failure;
    return name;
}

}  // namespace indoubt::client
