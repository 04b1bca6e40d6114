// SPDX-License-Identifier: GPL-3.0-or-later
// What trades and margin runs share: looking up accounts, and submitting payments that the coordinator stores before it attempts them.
#pragma once
#include <functional>
#include <map>
#include <vector>

#include "client/api/replies.h"
#include "view/queries/trades.h"

namespace indoubt::securities {

using base::Result;

// It asks the cluster once for each account, so its balances are those of that moment.
view::FindAccount account_finder(client::OperatorClient& client);

// Submits the payments over one stream, and returns the decision on each. A payment for which `must_wait` holds is sent only after all
// earlier ones have their answers.
std::vector<Result<client::SubmitReply>> submit_all(client::OperatorClient& client, const std::vector<events::Payment>& payments,
                                                    const std::vector<bool>& must_wait = {});

struct Schedule {
    std::string today;
    std::map<std::string, client::ParkedPayment> by_key;
};
Result<Schedule> read_schedule(client::OperatorClient& client, const std::string& filter);

// Polls `unfinished` until it returns 0, or until it has not fallen for several seconds.
Result<> await_progress(const std::function<Result<std::size_t>()>& unfinished);

}  // namespace indoubt::securities
