// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the XIDs of every match of a query on a worker, for a bulk action. GUI thread.
#pragma once
#include <QString>
#include <functional>
#include <stop_token>
#include <vector>

#include "feed/queries/payment_source.h"

namespace indoubt::console::desk {

// `problem` is a sentence if the selection is incomplete, or empty because the call failed.
using Selected = std::function<void(std::vector<base::Xid> payments, const QString& problem)>;

// `then` is not called once `stop` is requested or `receiver` is destroyed.
void selectMatches(const feed::Context& context, QObject* receiver, const feed::PaymentSource& source, const std::stop_token& stop,
                   const Selected& then);

}  // namespace indoubt::console::desk
