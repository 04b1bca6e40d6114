// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/index_entries.h"

#include <algorithm>

#include "events/compensation.h"
#include "storage/tables/archive.h"
#include "storage/tables/duplicate_index.h"

namespace indoubt::storage {
namespace {

using events::Outcome;
using events::RecordKind;

bool books(const events::Record& record) {
    if (record.kind == RecordKind::decision) return record.outcome == Outcome::commit || record.payment;
    const bool forced = record.outcome == Outcome::commit || record.heuristic == events::Heuristic::commit;
    return record.kind == RecordKind::heuristic && forced;
}

bool debits(const events::Record& record) {
    return record.payment && std::ranges::any_of(record.payment->legs, [](const auto& leg) { return leg.kind == events::LegKind::debit; });
}

}  // namespace

base::Result<std::unique_ptr<IndexEntries>> IndexEntries::resume(IndexFile& index, Connection& log) {
    const auto undecided = index.undecided();
    if (!undecided) return undecided.error();
    std::unique_ptr<IndexEntries> entries(new IndexEntries(index, log));
    for (const UndecidedBranch& branch : *undecided) entries->m_undecided[branch.xid] = {branch.lsn, branch.debits, true};
    return entries;
}

IndexBatch IndexEntries::take(const IndexPosition& position) {
    for (const base::Xid& xid : std::exchange(m_unstored, {})) {
        const auto branch = m_undecided.find(xid);
        if (branch == m_undecided.end()) continue;
        branch->second.stored = true;
        m_batch.undecided.push_back({xid, branch->second.lsn, branch->second.debits});
    }
    m_batch.position = position;
    return std::exchange(m_batch, {});
}

void IndexEntries::add_branch(const ports::AppendPtr& event) {
    Branch& branch = m_undecided[event->xid];
    branch = {event->lsn, debits(*event->record()), branch.stored, event};
    m_unstored.push_back(event->xid);
}

base::Result<> IndexEntries::read(Branch& branch) {
    if (branch.event) return base::Ok{};
    auto event = m_records.event_at(branch.lsn);
    if (!event) return event.error();
    branch.event = std::make_shared<const events::Event>(std::move(*event));
    return base::Ok{};
}

// The branch of this payment, even if it has an outcome. Only a forced outcome is ever followed by a second one.
base::Result<IndexEntries::Branch> IndexEntries::prepared(const base::Xid& xid) {
    if (const auto open = m_undecided.find(xid); open != m_undecided.end()) return open->second;
    auto places = m_index.places_of(xid);
    if (!places) return places.error();
    for (const auto& [other, lsn] : m_batch.places)
        if (other == xid) places->push_back(lsn);
    for (const std::uint64_t lsn : *places) {
        Branch branch{lsn};
        if (!read(branch) || branch.event->record()->kind != RecordKind::prepared) continue;
        branch.debits = debits(*branch.event->record());
        return branch;
    }
    return Branch{};
}

// An account's payments are found by their PREPARED records. A booking that comes much later needs an entry of its own.
base::Result<> IndexEntries::add_booking(const events::Event& event) {
    events::PaymentPtr payment = event.record()->payment;  // A correction has its own legs, and so has a branch whose PREPARED is lost.
    if (!payment) {
        auto branch = prepared(event.xid);
        if (!branch) return branch.error();
        // A query for the payment reports a record that cannot be read.
        if (branch->lsn == 0 || branch->lsn + near_records >= event.lsn || !read(*branch)) return base::Ok{};
        payment = branch->event->record()->payment;
    }
    if (!payment) return base::Ok{};
    for (const events::Leg& leg : payment->legs)
        if (leg.node == event.node && leg.moves_money()) m_batch.terms[event.lsn] += late_booking_term(leg.name()) + ' ';
    return base::Ok{};
}

base::Result<> IndexEntries::settle(const base::Xid& xid, bool paid, bool forced) {
    if (!forced && !m_undecided.contains(xid)) return base::Ok{};
    auto branch = prepared(xid);
    if (!branch) return branch.error();
    if (branch->debits && paid) {
        if (auto done = read(*branch); !done) return done;
        m_batch.terms[branch->lsn] += likeness_terms(*branch->event);
    }
    if (branch->debits && forced && !paid) m_batch.reversed.push_back(branch->lsn);
    if (branch->stored) m_batch.decided.push_back(xid);
    m_undecided.erase(xid);
    return base::Ok{};
}

// A branch books a decision late in two cases. If an operator had forced the opposite outcome, the PREPARED record represents the payment.
// If the branch's records were lost, this record is the only one.
base::Result<> IndexEntries::pay_late(const ports::AppendPtr& event) {
    const auto branch = prepared(event->xid);
    if (!branch) return branch.error();
    if (branch->lsn == 0) add_branch(event);
    return settle(event->xid, true, true);
}

base::Result<> IndexEntries::add(const ports::AppendPtr& event, bool accept_loss) {
    auto added = add_record(event);
    if (added || added.error().code != base::ErrorCode::data_loss) return added;
    if (accept_loss) return settle(event->xid, false, false);
    m_batch.places.pop_back();
    m_batch.terms.erase(event->lsn);
    return added;
}

base::Result<> IndexEntries::add_record(const ports::AppendPtr& event) {
    const events::Record& record = *event->record();
    if (record.kind == RecordKind::account)
        for (const auto& line : record.accounts) m_batch.terms[event->lsn] += account_term(line.name()) + ' ';
    if (event->xid.empty()) return base::Ok{};
    m_batch.places.emplace_back(event->xid, event->lsn);
    if (record.coordinator) return base::Ok{};
    if (books(record))
        if (auto done = add_booking(*event); !done) return done;
    const bool commits = record.outcome == Outcome::commit;
    switch (record.kind) {
        case RecordKind::prepared:
            add_branch(event);
            if (record.payment)
                for (const events::Leg& leg : record.payment->legs) m_batch.terms[event->lsn] += account_term(leg.name()) + ' ';
            return base::Ok{};
        case RecordKind::decision:
            if ((events::compensates(record) || events::books_again(record)) && commits && debits(record)) return pay_late(event);
            return settle(event->xid, commits, events::compensates(record) && !commits);
        // A forced commit counts as paid until it is compensated. A forced rollback leaves the payment undecided.
        case RecordKind::heuristic:
            if (debits(record)) add_branch(event);  // Its PREPARED record is lost.
            return commits ? settle(event->xid, true, true) : base::Ok{};
        case RecordKind::damage:
            return commits ? settle(event->xid, true, true) : base::Ok{};
        case RecordKind::forget:
            return settle(event->xid, false, false);
        default:
            return base::Ok{};
    }
}

}  // namespace indoubt::storage
