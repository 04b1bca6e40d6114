// SPDX-License-Identifier: GPL-3.0-or-later
// Identifies the log records that document an operator action: who did what, when and why. Records that result from an action, such as a
// forced outcome or a delivered decision, also name it. They follow the record of the action and do not count as one.
//
// The operator who entered a payment manually is stored in the payment's own record, which needs no extra write. A payment file is recorded
// as a single action ("pay file"), because the rows of a payroll would bury all other actions.
#pragma once
#include <string>

#include "events/likeness.h"
#include "events/record.h"

namespace indoubt::events {

constexpr bool may_record_action(RecordKind kind) {
    return kind == RecordKind::order || kind == RecordKind::account || kind == RecordKind::account_set || kind == RecordKind::lost ||
           kind == RecordKind::scheduled_over || kind == RecordKind::begin || kind == RecordKind::scheduled;
}

// The stored audit chains leave out a payment with the key of a row, even if it names no file.
inline bool made_by_hand(const Payment& payment) {
    return !payment.by.empty() && !comes_from_file(payment) && (!payment.follows.empty() || row_of(payment.idempotency_key).empty());
}

// Opening many accounts at once writes several records. Only the last is forced, and it represents the action.
inline bool records_action(const Record& record) {
    if (record.kind == RecordKind::scheduled)  // With a safeguard, it repeats a payment that was recorded when it was accepted.
        return record.order || (record.payment && made_by_hand(*record.payment) && !record.safeguard);
    if (record.kind == RecordKind::begin)  // a stored payment was recorded when it was accepted, and starts automatically
        return record.payment && made_by_hand(*record.payment) && record.payment->execution_date.empty() &&
               !is_stored_first(*record.payment);
    return record.order && may_record_action(record.kind) && (record.kind != RecordKind::account || record.forced);
}

// The name that identifies a replicated action in the logs of all replicas. Empty if the action is in only one log.
inline std::string agreed_order(const Record& record) {
    const bool agreed = record.kind == RecordKind::scheduled || record.kind == RecordKind::scheduled_over;
    if (!agreed || record.proof_lsn == 0) return {};
    return record.idempotency_key + "/" + std::to_string(record.proof_lsn);
}

}  // namespace indoubt::events
