// SPDX-License-Identifier: GPL-3.0-or-later
// How long a payment has been in the state that its header shows. Its lanes show the same duration. GUI thread (translations).
#pragma once
#include <QString>

#include "view/fold/transaction.h"

namespace indoubt::console::timeline {

QString stateSpan(const view::Transaction& transaction, std::int64_t nowHlc);

}  // namespace indoubt::console::timeline
