// SPDX-License-Identifier: GPL-3.0-or-later
// Selects XA transactions by an expression such as "manager:narayana age>1h server:pg-prod-01", or by a name that a person has typed.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "xa/recovery/transaction.h"

namespace indoubt::recovery {

// Returns pointers into `transactions`, in their order. INVALID_ARGUMENT: the expression.
base::Result<std::vector<const Transaction*>> matching(const std::vector<Transaction>& transactions, const std::string& filter,
                                                       std::int64_t now_ms);
// By the start of its id, its global id in any form that its manager prints, or a branch's id as its server lists it.
std::vector<const Transaction*> named(const std::vector<Transaction>& transactions, const std::string& typed);

}  // namespace indoubt::recovery
