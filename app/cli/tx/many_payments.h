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
};
void order_many(Context& context, client::Action action, const ForMany& options);

Json money_json(const events::Sums& money);  // one object for each currency

}  // namespace indoubt::cli
