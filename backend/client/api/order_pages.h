// SPDX-License-Identifier: GPL-3.0-or-later
// Reads any number of operator actions in bounded memory.
#pragma once
#include <functional>
#include <stop_token>

#include "client/api/replies.h"

namespace indoubt::client {

// Visits the newest `question.limit` matches, newest first, or all of them if that is 0. The result has no rows, and `more` is set if the
// limit or `stop` has ended the reading early.
Result<OrderList> each_order(OperatorClient& client, OrderQuestion question, const std::function<void(const view::GivenOrder&)>& visit,
                             const std::stop_token& stop = {});

}  // namespace indoubt::client
