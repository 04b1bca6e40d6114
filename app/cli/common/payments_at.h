// SPDX-License-Identifier: GPL-3.0-or-later
// Payments as they stood at an earlier time: all that were open then, and those that had ended shortly before. And balances of then.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "client/api/operator_client.h"
#include "view/fold/causes/why.h"

namespace indoubt::cli {

// `broken`: the nodes that nobody could have asked then, and the links that were cut. `actor` is the user of is:mine.
base::Result<client::TransactionList> payments_at(client::OperatorClient& client, const std::string& filter, std::size_t limit,
                                                  std::int64_t at, view::Broken& broken, std::string_view actor = {});

// What the cluster has in memory may not reach back so far; its logs do. Where not all of them can be read nothing is filled in: an amount
// could be wrong. Then it returns why, in words.
std::string balances_at(client::OperatorClient& client, std::int64_t at, client::AccountList& accounts);

}  // namespace indoubt::cli
