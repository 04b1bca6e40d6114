// SPDX-License-Identifier: GPL-3.0-or-later
// Payments and balances as of an earlier time. The payments are all that were open then, and those that had finished shortly before.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "client/api/replies.h"
#include "view/fold/causes/why.h"

namespace indoubt::cli {

// `broken` lists the nodes that were unreachable then, and the links that were cut. `actor` is the user of is:mine.
base::Result<client::TransactionList> payments_at(client::OperatorClient& client, const std::string& filter, std::size_t limit,
                                                  std::int64_t at, view::Broken& broken, std::string_view actor = {});

// Uses the logs, because the cluster's memory may not reach back far enough. If a log cannot be read, an amount could be wrong, so no
// balance is filled in and the reason is returned.
std::string balances_at(client::OperatorClient& client, std::int64_t at, client::AccountList& accounts);

}  // namespace indoubt::cli
