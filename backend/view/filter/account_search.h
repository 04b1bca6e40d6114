// SPDX-License-Identifier: GPL-3.0-or-later
// The accounts that a search for payments finds too. Pure; any thread.
#pragma once
#include <stop_token>
#include <string>
#include <vector>

#include "view/filter/typed_search.h"
#include "view/fold/rows.h"

namespace indoubt::view {

struct FoundAccounts {
    static constexpr std::size_t rows_max = 3;
    std::vector<AccountRow> rows;  // a whole number first, then a whole name, then the others
    std::size_t total = 0;
    bool by_number = false;  // the whole number of the first one was typed
    // The numbers of the accounts whose holder was typed, because a payment need not name its holder. Empty if there are many.
    std::vector<std::string> of_holder;
};

bool may_find_accounts(const TypedSearch& search);
FoundAccounts search_accounts(const View& view, const TypedSearch& search, const std::stop_token& stop);

}  // namespace indoubt::view
