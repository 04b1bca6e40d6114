// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/accounts/account_choice.h"

#include <algorithm>

#include "base/account_number.h"
#include "view/fold/text_match.h"
#include "view/fold/view.h"

namespace indoubt::view {

std::vector<AccountRow> accounts_of(const View& view, NodeId node, std::string_view number) {
    std::vector<AccountRow> found;
    for (const NodeRow& at : view.nodes()) {
        if (!node.empty() && at.node != node) continue;
        if (auto alone = view.account(at.node, number)) found.push_back(std::move(*alone));
        for (auto& row : view.accounts_at_banks(at.node, number)) found.push_back(std::move(row));
    }
    // A closed account does not hide an alias of the same name.
    const auto is_closed = [](const AccountRow& row) { return row.state == events::AccountState::closed; };
    if (!std::ranges::all_of(found, is_closed)) return found;
    auto aliased = view.accounts_by_alias(number);
    std::erase_if(aliased, [&](const AccountRow& row) { return !node.empty() && row.node != node; });
    return aliased.empty() ? found : aliased;
}

bool is_other_spelling(const View& view, NodeId node, const std::string& number) {
    const std::string plain = base::account_number(number);
    return plain != number && base::is_iban(plain) && !view.account(node, number);
}

std::vector<std::string> banks_of(const AccountRow& row) {
    const std::string in_name = base::parts_of(row.account).bank;
    if (!in_name.empty()) return {in_name};
    const auto banks = words_in(row.bank);
    return {banks.begin(), banks.end()};
}

std::string full_name(const AccountRow& row) {
    const auto banks = banks_of(row);
    return banks.size() == 1 ? events::account_name(base::parts_of(row.account).number, banks.front()) : row.account;
}

ChosenAccount choose_account(const std::vector<AccountRow>& of_number, std::string_view bank) {
    ChosenAccount chosen;
    if (bank.empty()) {
        if (of_number.size() == 1) chosen.row = of_number.front();
        if (of_number.size() < 2) return chosen;
        std::vector<Text> all;
        for (const AccountRow& row : of_number) all.push_back(msg("%1 at %2", full_name(row), row.node.name()));
        const std::string number = base::parts_of(of_number.front().account).number;
        chosen.unclear = number == base::parts_of(of_number.back().account).number
                             ? msg("several accounts have the number %1 (%2); specify the bank", number, base::join(all))
                             : msg("BE23: several accounts have this alias (%1); use the account number", base::join(all));
        return chosen;
    }
    for (const AccountRow& row : of_number) {
        const auto banks = banks_of(row);
        if (banks.empty() && !chosen.row) chosen.row = row;  // unless another is known to be at that bank
        if (std::find(banks.begin(), banks.end(), bank) == banks.end()) continue;
        chosen.row = row;
        if (banks.size() == 1) break;
    }
    for (const AccountRow& row : of_number)
        if (chosen.row && row.node != chosen.row->node && row.account == chosen.row->account && banks_of(row) == banks_of(*chosen.row))
            return {std::nullopt, msg("account %1 exists at both %2 and %3, and the bank %4 fits either; give them different banks with "
                                      "`account set --node --bank`",
                                      row.account, chosen.row->node.name(), row.node.name(), bank)};
    return chosen;
}

}  // namespace indoubt::view
