// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/record.h"

#include <algorithm>

#include "events/pointees.h"
#include "events/references.h"

namespace indoubt::events {

namespace {

std::uint64_t hash_value(const OperatorNote& note) {
    base::Hasher hasher;
    hasher.add(note.actor).add(note.reason.english()).add(note.ticket).add(note.action.english()).add(note.idempotency_key);
    if (!note.evidence.empty() || note.owner) hasher.add(note.evidence.english()).add(note.owner ? 1u : 0u);  // the hash of an older record stays what it was
    if (note.look_again_ns != 0) hasher.add(static_cast<std::uint64_t>(note.look_again_ns));
    return hasher.add(note.previous).value();
}

std::uint64_t hash_value(const ClusterShape& shape) {
    base::Hasher hasher;
    hasher.add(shape.name).add(shape.environment).add(shape.coordinator.packed());
    for (const auto& member : shape.members) hasher.add(member.node.packed()).add(member.title).add(member.bic);
    for (const auto& member : shape.members)  // shapes of before have no roles, and keep their hash
        if (member.role != ClusterShape::by_place) hasher.add(member.node.packed()).add(static_cast<std::uint64_t>(member.role));
    hasher.add(shape.members.size()).add(shape.protocol.name).add(shape.protocol.cooperative ? 1u : 0u);
    if (shape.identity != 0) hasher.add(shape.identity);  // the hash of an older record stays what it was
    return hasher.value();
}

void add(base::Hasher& hasher, const AccountLine& line) {
    hasher.add(line.account).add(line.holder).add(line.currency.packed());
    hasher.add(static_cast<std::uint64_t>(line.posted_minor)).add(static_cast<std::uint64_t>(line.limit_minor));
    if (!line.bank.empty() || line.alone) hasher.add(line.bank).add(line.alone ? 1u : 0u);  // as above
    const bool plain = line.kind == AccountKind::current && line.state == AccountState::open && line.aliases.empty() && line.spent_day.empty();
    if (plain && line.floor_minor == 0 && line.ceiling_minor == 0 && line.day_limit_minor == 0) return;
    hasher.add(static_cast<std::uint64_t>(line.kind) << 8 | static_cast<std::uint64_t>(line.state)).add(line.aliases).add(line.spent_day);
    for (const std::int64_t minor : {line.floor_minor, line.ceiling_minor, line.day_limit_minor, line.spent_minor}) hasher.add(static_cast<std::uint64_t>(minor));
}

}  // namespace

bool ClusterShape::manages(NodeId node) const {
    return node == coordinator || std::ranges::any_of(members, [&](const Member& m) { return m.node == node && (m.role & manager) != 0; });
}

bool ClusterShape::has_external_accounts(NodeId node) const {
    return std::any_of(members.begin(), members.end(), [&](const Member& m) { return m.node == node && !m.accounts.empty(); });
}

bool ClusterShape::participates(NodeId node) const {
    const auto member = std::find_if(members.begin(), members.end(), [&](const Member& m) { return m.node == node; });
    if (member == members.end()) return false;
    return member->role == by_place ? node != coordinator : (member->role & participant) != 0;
}

std::vector<NodeId> ClusterShape::managers() const {
    std::vector<NodeId> nodes{coordinator};
    for (const Member& member : members)
        if (member.node != coordinator && manages(member.node)) nodes.push_back(member.node);
    return nodes;
}

std::size_t rough_bytes(const Record& record) {
    std::size_t bytes = 400 + record.text.size() + record.text.ids().size() + record.idempotency_key.size();
    if (record.order) bytes += 200 + 2 * (record.order->reason.size() + record.order->reason.ids().size());
    if (record.agreement)
        for (const LogEntry& entry : record.agreement->entries) bytes += entry.record ? rough_bytes(*entry.record) : 0;
    if (record.parking) bytes += context_bytes(record.parking->metadata, record.parking->traceparent) + record.parking->chain_key.size();
    if (!record.payment) return bytes;
    const Payment& payment = *record.payment;
    for (const ReferenceKind& kind : reference_kinds) bytes += (payment.refs.*kind.text).size();
    bytes += payment.debtor.name.size() + payment.creditor.name.size() + payment.remark.size() + payment.remark.ids().size() + payment.by.size();
    for (const Leg& leg : payment.legs) bytes += 60 + leg.account.size() + leg.bank.size();
    if (payment.queued) bytes += 60 + payment.queued->rejection.size() + payment.queued->rejection.ids().size();
    if (payment.recurrence) bytes += 80;
    if (payment.trade) bytes += 80 + payment.trade->buyer_securities.size() + payment.trade->seller_securities.size();
    bytes += context_bytes(payment.metadata, payment.traceparent) + payment.chain_key.size();
    if (payment.source_row != SourceRow{}) bytes += 30;
    if (payment.assessment) bytes += 30 + 60 * (payment.assessment->hits.size() + payment.assessment->unknown.size());
    return bytes;
}

std::uint64_t hash_value(const Record& record) {
    base::Hasher hasher;
    hasher.add(static_cast<std::uint64_t>(record.kind) << 2 | (record.forced ? 2u : 0u) | (record.coordinator ? 1u : 0u));
    hasher.add(base::hash_value(record.xid)).add(record.incarnation);
    hasher.add(record.protocol.name).add(record.protocol.cooperative ? 1u : 0u);
    for (const Enrolled& enrolled : record.enrolled)
        hasher.add(enrolled.node.packed()).add(std::uint64_t{enrolled.incarnation} << 1 | (enrolled.updater ? 1 : 0));
    hasher.add(record.enrolled.size()).add(pointee_hash(record.payment));
    hasher.add(static_cast<std::uint64_t>(record.outcome) << 16 | static_cast<std::uint64_t>(record.refusal) << 8 |
               static_cast<std::uint64_t>(record.heuristic));
    hasher.add(record.text.english()).add(record.idempotency_key).add(record.low_water).add(record.proof_lsn).add(record.node.packed());
    for (const AccountLine& line : record.accounts) add(hasher, line);
    for (const Span& span : record.spans) hasher.add(span.first).add(span.last);
    hasher.add(record.accounts.size()).add(record.spans.size());
    hasher.add(record.shape ? hash_value(*record.shape) : 0).add(record.order ? hash_value(*record.order) : 0);
    hasher.add(record.bytes);
    if (record.agreement) hasher.add(hash_value(*record.agreement));  // the chain of orders rests on the hashes of older records
    if (const Parking* parking = record.parking.get())
        hasher.add(parking->why).add(parking->due).add(static_cast<std::uint64_t>(parking->end)).add(base::hash_value(parking->xid));
    if (record.parking && record.parking->reason != ParkingReason::dated) hasher.add(static_cast<std::uint64_t>(record.parking->reason));
    if (record.parking) hash_context(hasher, record.parking->metadata, record.parking->traceparent);
    if (record.parking && !record.parking->chain_key.empty()) hasher.add(record.parking->chain_key);
    return hasher.value();
}

std::shared_ptr<Record> end_after_loss(const Record& scheduled, const Record& lost) {
    auto over = std::make_shared<Record>();
    over->kind = RecordKind::scheduled_over;
    over->idempotency_key = scheduled.idempotency_key;
    over->low_water = scheduled.low_water;
    over->at_ns = lost.at_ns;
    over->text = msg("the node that stored it lost records, which may have included its cancellation; submit it again if it is still due");
    auto parking = std::make_shared<Parking>(*scheduled.parking);
    parking->end = ParkedEnd::refused;
    over->parking = std::move(parking);
    return over;
}

bool is_end_after_loss(const Record& over) { return over.parking && over.parking->end == ParkedEnd::refused && over.outcome == Outcome::none; }

}  // namespace indoubt::events
