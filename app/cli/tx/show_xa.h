// SPDX-License-Identifier: GPL-3.0-or-later
// `tx show` for an XA transaction, which has no amount, legs or votes.
#pragma once
#include <cstdint>

#include "view/fold/transaction.h"

namespace indoubt::cli {

void print_xa_transaction(const view::Transaction& transaction, std::int64_t now_hlc);

}  // namespace indoubt::cli
