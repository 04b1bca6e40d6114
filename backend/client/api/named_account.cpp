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

Result<view::AccountRow> one_account(OperatorClient& client, const std::string& text, std::optional<NodeId> node) {
    const auto info = client.info();
    return info ? one_account(client, info->shape, text, node) : info.error();
}

Result<view::AccountRow> one_account(OperatorClient& client, const events::ClusterShape& shape, const std::string& text,
                                     std::optional<NodeId> node) {
    const auto name = meant_name(client, text, node.value_or(NodeId()));
    if (!name) return name.error();
    const auto& [number, bank] = *name;
    if (node ? shape.has_external_accounts(*node) : view::external_bank(shape, bank) != nullptr)
        return base::failed_precondition(msg("this needs the built-in ledger, but %1 is an external account", text));
    auto found = client.accounts_of({number});
    if (!found) return found.error();
    std::erase_if(found->accounts, [&](const view::AccountRow& row) { return node && row.node != *node; });
    auto chosen = view::choose_account(found->accounts, bank);
    if (!chosen.unclear.empty()) return base::invalid_argument(chosen.unclear);
    if (!chosen.row) return base::not_found(msg("account '%1' not found", text));
    return std::move(*chosen.row);
}

}  // namespace indoubt::client
