// SPDX-License-Identifier: GPL-3.0-or-later
// The holds and the recent activity that `account show` prints below the balance.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/context.h"
#include "view/advice/account_activity.h"

namespace indoubt::cli {

struct AccountOverview {
    std::optional<std::vector<advice::AccountHold>> holds;  // absent: they are unknown
    std::vector<advice::ActivityRow> activity;
    bool more = false;    // there is older activity
    std::string trouble;  // why something may be missing
    std::int64_t now_hlc = 0;
};

// `history` is the account with the postings that the service has in memory.
AccountOverview read_overview(client::OperatorClient& client, const client::AccountHistory& history, std::size_t rows);
void print_overview(Context& context, const AccountOverview& overview);
Json overview_json(const AccountOverview& overview);

}  // namespace indoubt::cli
