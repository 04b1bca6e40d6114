// SPDX-License-Identifier: GPL-3.0-or-later
// Describes a payment's place in its standing order or loan.
#pragma once
#include <QString>

#include "events/payment.h"

namespace indoubt::console::feed {

QString seriesText(const events::Recurrence& series);  // "monthly, payment 2 of 12"

}  // namespace indoubt::console::feed
