// SPDX-License-Identifier: GPL-3.0-or-later
// The advice on one payment, which the Desk, `payment show`, `tx advise` and `report payment` share. Pure; any thread.
#pragma once
#include "view/advice/customer.h"

namespace indoubt::advice {

// What its state calls for, followed by related_advice(). Empty if the payment has finished and needs no action.
Text payment_advice(const view::View& view, const view::Transaction& row, const OtherAttempts& others);
// Complete sentences on its duplicates and refunds. Usually empty.
Text related_advice(const view::Transaction& row, const OtherAttempts& others);

// These two are parts of that advice, and are empty if they do not apply.
Text advice_on_cancellation(const view::Transaction& row);
Text holders_text(const view::View& view, const view::Transaction& row);  // the open payments whose holds made it fail

}  // namespace indoubt::advice
