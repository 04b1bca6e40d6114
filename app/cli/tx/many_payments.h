// SPDX-License-Identifier: GPL-3.0-or-later
// tx deliver|retry|abort|refuse|claim|release|note --filter: bulk actions. Prints a preview, asks for confirmation, and prints the result
// for each payment (backend/batch).
#pragma once
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

struct ForMany {
    std::string filter, reason, ticket, key;
    bool yes = false;
    std::int64_t look_again_ns = 0;
    std::vector<Text> informed = {};  // of a note: the sentences given to the customers
    events::AfterRollback after_rollback = {};
};
void order_many(Context& context, client::Action action, const ForMany& options);

// Scheduled and held payments have no attempt that an abort or a rollback could end. If the filter matches some, this says so and fails
// the command. A filter with a state or a flag, such as is:open, is taken to mean only attempts.
void tell_of_waiting(Context& context, client::OperatorClient& client, const std::string& filter);

Json money_json(const events::Sums& money);  // one object for each currency

}  // namespace indoubt::cli
