// SPDX-License-Identifier: GPL-3.0-or-later
// What people forced at a payment's branches, in the fewest words: "COMMIT at B, ROLLBACK at A and C". GUI thread (translations).
#pragma once
#include <QString>

#include "view/fold/transaction.h"

namespace indoubt::console::desk {

QString forcedOutcomes(const view::Transaction& transaction);  // empty: nothing was forced

}  // namespace indoubt::console::desk
