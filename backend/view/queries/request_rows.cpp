// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/request_rows.h"

#include <chrono>
#include <memory>
#include <utility>

#include "events/likeness.h"
#include "view/queries/payment_status.h"

namespace indoubt::view {
namespace {

// A release replaces the record of a request, and keeps the time at which it was held.
Xid request_id(const events::Record& record) {
    constexpr int counter_bits = 40;
    const std::int64_t stored_ns = record.parking->held_ns != 0 ? record.parking->held_ns : record.at_ns;
    const std::uint64_t hash = base::mix64(base::Hasher().add(record.idempotency_key).value() ^ static_cast<std::uint64_t>(stored_ns));
    return {request_issuer, static_cast<Incarnation>(hash >> counter_bits), hash & base::xid_counter_max};
}

std::shared_ptr<Transaction> row_of_stored(const events::Record& record, std::int64_t hlc) {
    auto row = std::make_shared<Transaction>();
    row->xid = request_id(record);
    row->payment = record.payment;
    row->protocol = record.protocol;
    row->state = PaymentState::aborted;  // It is not open, and holds nothing.
    row->begun_hlc = hlc;
    row->ended = row->whole_payment = true;
    for (const events::Leg& leg : record.payment->legs)
        if (!leg.node.empty() && !row->branch(leg.node)) row->branches.emplace_back().node = leg.node;
    return row;
}

}  // namespace

TransactionPtr fold_request(const TransactionPtr& latest, NodeId node, const events::Record& record, std::int64_t hlc) {
    if (!record.parking) return nullptr;
    const events::Parking& parking = *record.parking;
    const bool stores = record.kind == events::RecordKind::scheduled, outage = stores && parking.end != events::ParkedEnd::none;
    const bool same = latest && latest->stored->number == record.low_water;
    const bool waits = latest && latest->stored->end == events::ParkedEnd::none;
    if (stores && same && waits && latest->stored->proof_lsn == 0 && record.proof_lsn != 0) {  // It has moved into the replicated log.
        const auto moved = std::make_shared<Transaction>(*latest);
        StoredRequest request = *latest->stored;
        request.proof_lsn = record.proof_lsn;
        moved->stored = std::make_shared<const StoredRequest>(std::move(request));
        return moved;
    }
    // Every replica logs the same records, and some do so late.
    const bool late = latest && record.proof_lsn != 0 && latest->stored->proof_lsn > record.proof_lsn;
    if (stores ? !record.payment || (!outage && (same || late)) : !same || !waits) return nullptr;

    const auto row = stores ? row_of_stored(record, hlc) : std::make_shared<Transaction>(*latest);
    StoredRequest request =
        stores ? StoredRequest{parking.reason, {}, outage, parking.due, 0, node, record.low_water, record.proof_lsn} : *latest->stored;
    if (stores && !outage && waits) {
        row->xid = latest->xid;
        row->begun_hlc = latest->begun_hlc;
    }
    if (record.order) {
        (stores ? request.released_by : request.ended_by) = row->order = record.order;
        row->order_hlc = hlc;
        if (stores) request.released_hlc = hlc;
    }
    request.end = parking.end;
    const auto day = request.end == events::ParkedEnd::none ? events::day_of(request.due) : std::nullopt;
    request.due_ns = day ? std::chrono::nanoseconds(std::chrono::days(*day)).count() : 0;
    row->last_hlc = hlc;
    if (request.end != events::ParkedEnd::none) {
        row->ended_hlc = hlc;
        row->refusal = record.refusal;
        row->reason = record.text;
    }
    row->stored = std::make_shared<const StoredRequest>(std::move(request));
    return row;
}

TransactionPtr request_row(const ScheduledRow& row) {
    const TransactionPtr stored = fold_request(nullptr, row.node, *row.scheduled, row.scheduled_hlc);
    const TransactionPtr ended = row.over ? fold_request(stored, row.node, *row.over, row.over_hlc) : nullptr;
    return ended ? ended : stored;
}

// No log has a PARKED record that has already ended.
events::Event outage_entry(const Transaction& rejected) {
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::scheduled;
    record->idempotency_key = rejected.payment->idempotency_key;
    record->payment = rejected.payment;
    record->protocol = rejected.protocol;
    record->text = rejected.reason;
    record->at_ns = rejected.begun_hlc;
    record->parking = std::make_shared<const events::Parking>(events::Parking{{}, {}, events::ParkedEnd::refused, {}});
    events::Event event;
    event.node = rejected.xid.coordinator;
    event.kind = events::EventKind::append;
    event.hlc = event.at_ns = rejected.begun_hlc;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

bool is_redundant(const StoredRequest& request) {
    return request.reason == events::ParkingReason::queued && !request.released_by && request.end == events::ParkedEnd::started;
}

}  // namespace indoubt::view
