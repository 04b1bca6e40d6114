// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a View; internal to backend/view. It is a value: each table owns its data, and the large ones are copy-on-write.
// The classes in folds.h apply events to it.
#pragma once
#include "view/fold/tables/account_table.h"
#include "view/fold/tables/alert_table.h"
#include "view/fold/causes/diagnosis.h"
#include "view/fold/tables/flow_series.h"
#include "view/fold/tables/lock_waiters.h"
#include "view/fold/causes/pace.h"
#include "view/fold/tables/scheduled_table.h"
#include "view/fold/view.h"

namespace indoubt::view {

struct FoldState {
    NodeTable nodes;
    NodeLogs logs;
    PaymentTable payments;
    AccountTable accounts;
    LockWaiters locks;
    ScheduledTable scheduled;
    FaultTable faults;
    AlertTable alerts;
    CauseHistory causes;
    PaceMonitor pace;
    FlowSeries flow;

    events::Position last;
    std::uint64_t folded = 0, gaps = 0;
    std::int64_t watermark_hlc = 0;  // Up to this time the view has a summary without finished payments; 0 if it has seen every event.

    Diagnosis diagnosis() const { return {nodes, logs, payments, faults, causes}; }
    void fold(const events::Event& event, std::vector<Xid>& changed);  // Appends the payments that the event changes.
};

struct View::State : FoldState {};

}  // namespace indoubt::view
