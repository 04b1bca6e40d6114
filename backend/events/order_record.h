// SPDX-License-Identifier: GPL-3.0-or-later
// Which records say by themselves what a person ordered: who did what, when and why. What an order has caused names it too (a forced
// branch, a decision that was delivered): those stand behind the record of the order, and are not it.
//
// Who made a payment by hand stands in the record that holds the payment, so it costs no write of its own. For the rows of a payment file
// one order stands ("pay file"): a payroll would bury all others.
#pragma once
#include <string>

#include "events/likeness.h"
#include "events/record.h"

namespace indoubt::events {

constexpr bool may_record_action(RecordKind kind) {
    return kind == RecordKind::order || kind == RecordKind::account || kind == RecordKind::account_set || kind == RecordKind::lost ||
           kind == RecordKind::scheduled_over || kind == RecordKind::begin || kind == RecordKind::scheduled;
}

inline bool made_by_hand(const Payment& payment) { return !payment.by.empty() && !comes_from_file(payment); }

// Many accounts that are opened at once take several records, of which the last is forced: it stands for all.
inline bool records_action(const Record& record) {
    if (record.kind == RecordKind::scheduled) return record.order || (record.payment && made_by_hand(*record.payment));
    if (record.kind == RecordKind::begin)  // a stored one was recorded when it was accepted, and begins by itself
        return record.payment && made_by_hand(*record.payment) && record.payment->execution_date.empty() &&
               !is_stored_first(*record.payment);
    return record.order && may_record_action(record.kind) && (record.kind != RecordKind::account || record.forced);
}

// An order that a group of managers has agreed on is in each of their logs, under the same name. Empty: it is in one log alone.
inline std::string agreed_order(const Record& record) {
    const bool agreed = record.kind == RecordKind::scheduled || record.kind == RecordKind::scheduled_over;
    if (!agreed || record.proof_lsn == 0) return {};
    return record.idempotency_key + "/" + std::to_string(record.proof_lsn);
}

}  // namespace indoubt::events
