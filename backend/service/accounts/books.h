// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the balances and postings of all money accounts, in one pass over each bank's log. On a worker.
#pragma once
#include <functional>

#include "payments/statements/statement.h"
#include "service/host/host.h"

namespace indoubt::operators {

// The balances are the current ones, less what was posted after the period. So the pass begins at the period's end, or at its start if
// postings are requested, and today's balances need almost no records. An error of `take` ends the reading.
using TakeBooksPart = std::function<Result<>(const statements::BooksPart&)>;
Result<> read_books(Host& host, const statements::BooksQuery& query, const TakeBooksPart& take);

}  // namespace indoubt::operators
