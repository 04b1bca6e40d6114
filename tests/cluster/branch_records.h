// SPDX-License-Identifier: GPL-3.0-or-later
// The records that a participant logs for a branch.
#pragma once
#include "events/event.h"

namespace indoubt::tests {

// With a payment, it is the PREPARED record.
inline events::Event branch_record(std::uint64_t lsn, std::int64_t hlc, const base::Xid& xid, events::Outcome outcome,
                                   events::PaymentPtr payment = nullptr) {
    auto record = std::make_shared<events::Record>();
    record->kind = payment ? events::RecordKind::prepared : events::RecordKind::decision;
    record->xid = xid;
    record->outcome = outcome;
    record->payment = std::move(payment);
    events::Event event;
    event.node = base::NodeId::of("B");
    event.kind = events::EventKind::append;
    event.incarnation = 1;
    event.seq = event.lsn = lsn;
    event.at_ns = event.hlc = hlc;
    event.xid = xid;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

}  // namespace indoubt::tests
