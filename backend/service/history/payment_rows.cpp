// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/payment_rows.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <memory>
#include <utility>

#include "engine/commit/declared.h"
#include "events/losses.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

constexpr unsigned varint_bits = 7, varint_more = 0x80;

bool has_kind(const events::Event& event, events::RecordKind kind) { return event.record() && event.record()->kind == kind; }

// A node repeats these records for as long as a payment is stuck.
bool is_ballot_record(events::RecordKind kind) {
    using enum events::RecordKind;
    return kind == promised || kind == accepted || kind == elected || kind == pre_committed || kind == pre_aborted;
}

// With several managers, the others may decide without the coordinator. So may etcd.
bool is_only_manager(const events::ClusterShape* shape, NodeId node) {
    return shape && shape->coordinator == node && shape->managers().size() == 1 && !commit::declared_of(shape->protocol.name).uses_store;
}

bool is_logged_begin(const events::Event& event) { return event.lsn != 0 && has_kind(event, events::RecordKind::begin); }

// An abort that no node has logged.
events::Event presumed_abort(const Xid& xid, std::int64_t hlc, Text reason) {
    auto note = std::make_shared<events::Note>();
    note->outcome = events::Outcome::abort;
    note->refusal = events::Refusal::coordinator_restart;
    note->text = std::move(reason);
    events::Event event;
    event.node = xid.coordinator;
    event.hlc = event.at_ns = hlc;
    event.kind = events::EventKind::decide;
    event.xid = xid;
    event.payload = std::shared_ptr<const events::Note>(std::move(note));
    return event;
}

// A READ-ONLY vote writes no record, and neither does the decision of a payment that only reads. A commit proves both.
void add_unlogged_votes(view::Transaction& payment) {
    if (payment.state != view::PaymentState::committed) return;
    if (payment.decision == events::Outcome::none && payment.heuristic == events::Heuristic::none) {
        payment.decision = events::Outcome::commit;
        payment.decision_durable = true;
        payment.decided_hlc = payment.ended_hlc;
    }
    for (view::Branch& branch : payment.branches) {
        if (branch.updater || branch.vote != events::Vote::none || branch.phase != view::BranchPhase::none) continue;
        branch.vote = events::Vote::read_only;
        branch.phase = view::BranchPhase::read_only;
    }
}

}  // namespace

void PaymentRecords::add(events::Event record) {
    const auto time_of = [](const events::Event& one) { return std::pair(one.hlc, one.node); };
    const auto place = std::ranges::lower_bound(m_records, time_of(record), {}, time_of);
    if (place != m_records.end() && time_of(*place) == time_of(record)) {
        if (record.lsn != 0) *place = std::move(record);  // it reached the disk after all
        return;
    }
    const events::RecordKind kind = record.record() ? record.record()->kind : events::RecordKind::decision;
    const NodeId node = record.node;
    m_records.insert(place, std::move(record));
    if (!is_ballot_record(kind)) return;
    // The first and the last of a kind are enough.
    const auto alike = [&](const events::Event& one) { return one.node == node && has_kind(one, kind); };
    if (std::ranges::count_if(m_records, alike) > 2)
        m_records.erase(std::find_if(std::next(std::ranges::find_if(m_records, alike)), m_records.end(), alike));
}

// For each logged record: the length of the node's name, the name, and the LSN as a varint. Then a zero byte and an EventBatch.
std::string PaymentRecords::sources() const {
    std::string bytes, lost;
    for (const events::Event& record : m_records) {
        if (record.lsn == 0) {
            wire::add_event_to_batch(lost, record);
            continue;
        }
        const std::string name = record.node.name();
        bytes += static_cast<char>(name.size());
        bytes += name;
        std::uint64_t rest = record.lsn;
        for (; rest >= varint_more; rest >>= varint_bits) bytes += static_cast<char>(rest | varint_more);
        bytes += static_cast<char>(rest);
    }
    return bytes + '\0' + lost;
}

std::optional<PaymentRecords::Sources> PaymentRecords::parse(std::string_view sources) {
    Sources parsed;
    while (!sources.empty() && sources.front() != '\0') {
        const std::size_t length = static_cast<unsigned char>(sources.front());
        if (sources.size() <= length) return std::nullopt;
        LogPlace place{NodeId::of(sources.substr(1, length)), 0};
        sources.remove_prefix(1 + length);
        for (unsigned shift = 0, byte = varint_more; byte >= varint_more; shift += varint_bits) {
            if (sources.empty() || shift >= std::numeric_limits<std::uint64_t>::digits) return std::nullopt;
            byte = static_cast<unsigned char>(sources.front());
            sources.remove_prefix(1);
            place.lsn |= std::uint64_t{byte % varint_more} << shift;
        }
        parsed.logged.push_back(place);
    }
    if (sources.empty()) return std::nullopt;
    auto lost = wire::decode_events(sources.substr(1), wire::Origin::own);
    if (!lost) return std::nullopt;
    parsed.lost = std::move(*lost);
    return parsed;
}

bool RowContext::add(const events::Event& record) {
    const events::Record& content = *record.record();
    if (content.kind == events::RecordKind::shape && content.shape) {
        if (m_shape && *m_shape == *content.shape) return false;
        m_shape = content.shape;
        std::erase_if(m_records, [](const events::Event& one) { return has_kind(one, events::RecordKind::shape); });
    } else if (content.kind == events::RecordKind::incarnation) {
        if (m_shape && record.node != m_shape->coordinator && !m_shape->manages(record.node)) return false;
    } else if (content.kind == events::RecordKind::raft_term) {
        std::erase_if(m_records, [&](const events::Event& one) { return one.node == record.node && has_kind(one, content.kind); });
    } else if (content.kind != events::RecordKind::lost || !content.accounts.empty()) {
        return false;
    }
    m_records.push_back(record);
    return true;
}

RowFold::RowFold(const RowContext& context, std::span<const NodeId> nodes, bool begins_known, std::int64_t complete_hlc)
    : m_context(context), m_begins_known(begins_known), m_complete_hlc(complete_hlc) {
    for (const NodeId node : nodes) {
        events::Event sync;  // every record is on disk
        sync.node = node;
        sync.lsn = std::numeric_limits<std::int64_t>::max();
        sync.kind = events::EventKind::sync;
        m_empty.fold(sync);
    }
    for (const events::Event& record : context.records())
        if (has_kind(record, events::RecordKind::shape)) m_empty.fold(record);
    m_shared = m_empty;
}

// The events of the context that concern this payment. Usually there are none.
std::vector<events::Event> RowFold::inferred(const Xid& xid, const std::vector<events::Event>& records) const {
    std::vector<events::Event> found;
    const bool begun = std::ranges::any_of(records, is_logged_begin);
    if (begun && std::ranges::any_of(records, [](const auto& one) { return has_kind(one, events::RecordKind::decision); })) return found;
    events::Losses losses;
    const events::Event* restart = nullptr;
    for (const events::Event& record : m_context.records()) {
        if (record.node != xid.coordinator) continue;
        if (has_kind(record, events::RecordKind::lost)) {
            found.push_back(record);
            if (!restart) losses.add(std::get<events::RecordPtr>(record.payload));
        }
        if (!restart && has_kind(record, events::RecordKind::incarnation) && record.record()->incarnation > xid.incarnation)
            restart = &record;
    }
    if (!begun && restart && is_only_manager(m_context.shape(), xid.coordinator) && m_begins_known && !losses.cover(xid, xid.coordinator))
        found.push_back(presumed_abort(xid, std::max(restart->hlc, records.front().hlc),
                                       msg("the coordinator crashed before it had anything of this payment on disk")));
    return found;
}

// The coordinator has forgotten the payment, and no branch had prepared by then, so it cannot have proposed COMMIT. Paxos acceptors can
// still choose COMMIT after a delayed PREPARE, unless a branch has voted NO.
bool RowFold::is_abandoned(const view::Transaction& payment, const std::vector<events::Event>& records) const {
    using events::RecordKind;
    const events::ClusterShape* shape = m_context.shape();
    if (!shape || (payment.state != view::PaymentState::active && payment.state != view::PaymentState::preparing)) return false;
    const commit::Declared& protocol = commit::declared_of((payment.protocol.name.empty() ? shape->protocol : payment.protocol).name);
    if (!protocol.replicates && std::ranges::any_of(records, is_logged_begin)) return false;  // the coordinator resumes it
    const auto voted_no = [](const view::Branch& branch) {
        return branch.vote == events::Vote::no &&
               (branch.refusal != events::Refusal::asked_to_refuse || (branch.enrolled && branch.updater));
    };
    if (protocol.acceptors && std::ranges::none_of(payment.branches, voted_no)) return false;
    bool forgotten = false;
    std::map<NodeId, events::Losses> losses;
    for (const events::Event& record : m_context.records()) {
        if (has_kind(record, RecordKind::lost)) losses[record.node].add(std::get<events::RecordPtr>(record.payload));
        if (record.node != payment.xid.coordinator || record.hlc > m_complete_hlc) continue;
        const bool restarted = has_kind(record, RecordKind::incarnation) && record.record()->incarnation > payment.xid.incarnation;
        const bool deposed = protocol.replicates && has_kind(record, RecordKind::raft_term) && record.hlc > records.front().hlc;
        forgotten = forgotten || restarted || deposed;
    }
    return forgotten && std::ranges::none_of(losses, [&](const auto& one) { return one.second.cover(payment.xid, one.first); });
}

view::TransactionPtr RowFold::fold(const Xid& xid, const PaymentRecords& records, bool faulted) {
    const std::vector<events::Event>& all = records.all();
    if (std::ranges::all_of(all, [](const events::Event& one) { return has_kind(one, events::RecordKind::order); })) return nullptr;
    view::TransactionPtr folded;
    if (std::vector<events::Event> merged = inferred(xid, all); merged.empty()) {
        for (const events::Event& record : all) m_shared.fold(record);
        folded = m_shared.find(xid);
    } else {
        merged.insert(merged.begin(), all.begin(), all.end());
        std::ranges::stable_sort(merged, {}, &events::Event::hlc);
        view::View alone = m_empty;  // a loss would also apply to the other payments of a shared view
        for (const events::Event& event : merged) alone.fold(event);
        folded = alone.find(xid);
    }
    if (!folded || std::ranges::none_of(all, [](const events::Event& one) { return one.record() != nullptr; })) return nullptr;
    // Nothing would ever finish an undecided payment that no log has, except the restart of its only manager.
    const bool in_no_log = std::ranges::all_of(all, [](const events::Event& one) { return one.lsn == 0; });
    if (in_no_log && folded->open() && !is_only_manager(m_context.shape(), xid.coordinator)) return nullptr;
    if (is_abandoned(*folded, all)) {
        view::View alone = m_empty;
        for (const events::Event& record : all) alone.fold(record);
        alone.fold(presumed_abort(xid, all.back().hlc, msg("the coordinator failed or was replaced before any branch had prepared")));
        folded = alone.find(xid);
    }
    auto payment = std::make_shared<view::Transaction>(*folded);
    payment->faulted = payment->faulted || faulted;
    add_unlogged_votes(*payment);
    return payment;
}

}  // namespace indoubt::operators
