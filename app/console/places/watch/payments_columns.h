// SPDX-License-Identifier: GPL-3.0-or-later
// The columns of the payments list, each described once. A new one is a row of the table and a place in PaymentsModel::Column.
#pragma once
#include <QStringList>

#include "feed/queries/lock_waits.h"
#include "places/watch/payments_model.h"

namespace indoubt::console::watch {

// What a cell is made of.
struct PaymentCell {
    const view::Transaction& payment;
    const feed::Context& context;
    bool byCause;
    std::int64_t now;
    feed::LockWaits& waits;
};

// As they stood when choices were kept by number. These numbers are in people's settings: the list never changes.
QStringList countedPaymentColumns();

}  // namespace indoubt::console::watch
