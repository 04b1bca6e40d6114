// SPDX-License-Identifier: GPL-3.0-or-later
// What trades and margin runs share: looking up accounts, and submitting payments that the coordinator stores before it attempts them.
#pragma once
#include <functional>
#include <map>

#include "client/api/replies.h"
#include "view/queries/trades.h"

namespace indoubt::securities {

using base::Result;

// It asks the cluster once for each account, so its balances are those of that moment.
view::FindAccount account_finder(client::OperatorClient& client);

struct Schedule {
    std::string today;
    std::map<std::string, client::ParkedPayment> by_key;
};
Result<Schedule> read_schedule(client::OperatorClient& client, const std::string& filter);

// Polls `unfinished` until it returns 0, or until it has not fallen for several seconds.
Result<> await_progress(const std::function<Result<std::size_t>()>& unfinished);

}  // namespace indoubt::securities
