// SPDX-License-Identifier: GPL-3.0-or-later
// Cancels a payment in any state, its series, or the other payments of its file. A user who may not cancel it requests approval instead.
// GUI thread.
#pragma once
#include <functional>
#include <string>

#include "feed/stream/place.h"

namespace indoubt::console::feed {

bool mayOnlyRequestCancellation(const Context& context, const view::Transaction& row);

// `row` has a payment. The answer is reported for as long as `parent` exists.
void askToCancel(const Context& context, const view::TransactionPtr& row, QWidget* parent);
// Also for a loan whose schedule has ended with arrears. `cancelled` is called once the cluster has confirmed it.
void askToCancelLoan(const Context& context, const std::string& name, QWidget* parent, const std::function<void()>& cancelled);

}  // namespace indoubt::console::feed
