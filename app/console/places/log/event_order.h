// SPDX-License-Identifier: GPL-3.0-or-later
// Sorts all events of a list by one column, not only the visible ones. Meant for a worker, because there may be millions.
#pragma once
#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

#include "places/log/older_events.h"
#include "ui/widgets/column_sort.h"
#include "view/fold/view.h"
#include "view/store/event_store.h"

namespace indoubt::console::log {

struct EventsToSort {
    widgets::ColumnSort by;        // a LogModel::Column
    view::EventRows rows, older;   // frozen copies
    std::size_t count = 0;         // without a filter: the number of leading `rows` to sort
    std::vector<view::RowId> ids;  // with one: as LogModel numbers them, in causal order
    bool filtered = false;
    view::View view;                                     // supplies the payments' references
    std::shared_ptr<const PaymentsByXid> olderPayments;  // payments that are no longer in memory; may be null
};
// Equal rows stay in causal order, and empty cells come last. Returns nothing if `stop` is requested.
std::vector<view::RowId> eventsInOrder(const EventsToSort& events, const std::stop_token& stop);

// How long a record or a group of records took to reach the disk, if the event reports it.
std::optional<std::int64_t> syncedInNs(const view::EventRows& rows, view::RowId id);

}  // namespace indoubt::console::log
