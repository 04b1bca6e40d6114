// SPDX-License-Identifier: GPL-3.0-or-later
// tx deliver|retry|abort|refuse|claim|release|note --filter: one order for many payments. First what would come of it, then the question,
// then a result for each (backend/batch).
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

}  // namespace indoubt::cli
