// SPDX-License-Identifier: GPL-3.0-or-later
// The duration beside a payment's status: its age, as in the lists, or the time since an outcome was forced. GUI thread (translations).
#pragma once
#include <QString>

#include "view/fold/transaction.h"

namespace indoubt::console::timeline {

QString stateSpan(const view::Transaction& transaction, std::int64_t nowHlc);

}  // namespace indoubt::console::timeline
