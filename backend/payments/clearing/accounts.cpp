// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/accounts.h"

#include "events/clearing_leg.h"
#include "payments/clearing/standing.h"
#include "view/fold/view.h"

namespace indoubt::clearing {

using events::AccountKind;

std::vector<std::pair<NodeId, std::vector<events::AccountLine>>> missing_accounts(const view::View& view, NodeId agent) {
    std::vector<std::pair<NodeId, std::vector<events::AccountLine>>> missing;
    auto sums = view.sums();
    if (sums.empty()) sums[Currency::of("EUR")] = 0;
    for (const NodeId node : banks_of(view)) {
        std::vector<events::AccountLine> lines;
        const auto need = [&](const std::string& account, Currency currency, AccountKind kind) {
            if (view.account(node, account)) return;
            events::AccountLine line;
            line.account = account;
            line.holder = account;
            line.currency = currency;
            line.kind = kind;
            lines.push_back(line);
        };
        for (const auto& [currency, sum] : sums) {
            need(events::clearing_account(node, currency), currency, AccountKind::mirror);
            need(events::mirror_account(agent, node, currency), currency, AccountKind::mirror);
            if (node != agent) continue;
            for (const NodeId bank : banks_of(view)) {
                need(events::due_account(agent, bank, currency), currency, AccountKind::mirror);
                need(events::money_account(agent, bank, currency), currency, AccountKind::settlement);
            }
        }
        if (!lines.empty()) missing.emplace(node == agent ? missing.begin() : missing.end(), node, std::move(lines));
    }
    return missing;
}

}  // namespace indoubt::clearing
