// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <QString>
#include <string_view>

#include "base/ids.h"
#include "events/payment.h"

namespace indoubt::console::feed {

bool isGeneratedKey(std::string_view key);  // by indoubtctl or by the console

// What identifies a payment on screen: its best reference, or its short XID if it has only a generated idempotency key.
QString shownReference(const events::Payment& payment, const base::Xid& xid);

}  // namespace indoubt::console::feed
