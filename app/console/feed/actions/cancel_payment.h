// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for a reason, and cancels a scheduled or held payment. GUI thread.
#pragma once
#include <functional>
#include <string>

#include "feed/stream/place.h"

namespace indoubt::console::feed {

// `due` is its execution date. The answer is reported for as long as `parent` exists.
void askToCancel(const Context& context, const events::Payment& payment, const std::string& due, QWidget* parent);
// Also for a loan whose schedule has ended with arrears. `cancelled` is called once the cluster has confirmed it.
void askToCancelLoan(const Context& context, const std::string& name, QWidget* parent, const std::function<void()>& cancelled);

}  // namespace indoubt::console::feed
