// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/account_search.h"

#include <algorithm>
#include <array>

#include "view/filter/account_words.h"
#include "view/fold/view.h"

namespace indoubt::view {

// Three digits are more likely an amount than a part of an account number.
bool may_find_accounts(const TypedSearch& search) {
    return search.free_text && search.text.size() >= (std::ranges::all_of(search.text, is_digit) ? 4U : 3U);
}

FoundAccounts search_accounts(const View& view, const TypedSearch& search, const std::stop_token& stop) {
    constexpr std::size_t holders_max = 8;
    FoundAccounts found;
    if (!may_find_accounts(search)) return found;
    const AccountWords words(search.text);
    const Needle name(search.text);
    const std::string number = account_key(search.text);
    std::array<std::vector<AccountRow>, 3> ranks;
    view.visit_accounts({}, {}, [&](const AccountRow& row) {
        if (row.kind == events::AccountKind::loan || !words.fit(row)) return !stop.stop_requested();
        ++found.total;
        const std::string key = account_key(row.account);
        auto& rank = ranks.at(!key.empty() && key == number ? 0 : name.equals(row.holder) ? 1 : 2);
        if (rank.size() < FoundAccounts::rows_max) rank.push_back(row);
        if (found.of_holder.size() <= holders_max && !key.empty() && name.within(row.holder)) found.of_holder.push_back(key);
        return !stop.stop_requested();
    });
    if (found.of_holder.size() > holders_max) found.of_holder.clear();
    found.by_number = !ranks.front().empty();
    for (const auto& rank : ranks) found.rows.insert(found.rows.end(), rank.begin(), rank.end());
    found.rows.resize(std::min(found.rows.size(), FoundAccounts::rows_max));
    return found;
}

}  // namespace indoubt::view
