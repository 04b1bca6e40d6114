// SPDX-License-Identifier: GPL-3.0-or-later
// The columns of the payments list, each described once. A new column needs a row in the table and a value in PaymentsModel::Column.
#pragma once
#include <QStringList>

#include "feed/queries/lock_waits.h"
#include "places/watch/payments_model.h"

namespace indoubt::console::watch {

// The inputs for a cell's text.
struct PaymentCell {
    const view::Transaction& payment;
    const feed::Context& context;
    bool byCause;
    std::int64_t now;
    feed::LockWaits& waits;
};

// The column order used by settings that store columns by index. This list must never change.
QStringList countedPaymentColumns();

}  // namespace indoubt::console::watch
