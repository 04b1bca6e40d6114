// SPDX-License-Identifier: GPL-3.0-or-later
// Opens many accounts at once, such as those of a CSV file. The functions block.
#pragma once
#include <map>

#include "client/api/instrument_calls.h"
#include "client/api/operator_client.h"
#include "payments/files/table_file.h"

namespace indoubt::workload {

inline constexpr std::size_t listed_accounts_max = 5000;

struct ListedAccount {
    base::NodeId node;
    events::AccountLine line;
};

struct AccountPlan {
    std::vector<ListedAccount> to_open;
    std::size_t existing = 0;                       // These are left as they are, so a list can be repeated.
    std::map<base::Currency, std::int64_t> totals;  // of the opening balances of `to_open`
};

// Refuses a number that is mistyped or repeated, or that exists with another bank, holder or currency.
base::Result<AccountPlan> plan_accounts(client::OperatorClient& client, const std::vector<ListedAccount>& accounts);
// The columns are account, holder, bank, currency and optionally balance.
base::Result<AccountPlan> plan_account_file(client::OperatorClient& client, TableFile& file);
base::Result<std::size_t> open_planned(client::OperatorClient& client, const AccountPlan& plan, const std::string& actor);
Text plan_text(const AccountPlan& plan);

}  // namespace indoubt::workload
