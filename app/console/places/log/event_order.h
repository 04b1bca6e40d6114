// SPDX-License-Identifier: GPL-3.0-or-later
// The events of a list in the order of one of its columns: all of them, not only those in sight. For a worker, since there may be millions.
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
    std::size_t count = 0;         // without a filter: the first so many of `rows`
    std::vector<view::RowId> ids;  // with one: as LogModel numbers them, in causal order
    bool filtered = false;
    view::View view;                                     // what payments are called
    std::shared_ptr<const PaymentsByXid> olderPayments;  // and those that memory no longer has; null: none
};
// What is equal stays in causal order; what is empty stands last. Given up when `stop` says so: nothing then.
std::vector<view::RowId> eventsInOrder(const EventsToSort& events, const std::stop_token& stop);

// How long a record, or a group of them, took to be on disk. Nothing: the event does not tell.
std::optional<std::int64_t> syncedInNs(const view::EventRows& rows, view::RowId id);

}  // namespace indoubt::console::log
