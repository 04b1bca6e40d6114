// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <tuple>

#include "events/notes.h"
#include "view/fold/apply/folds.h"
#include "view/fold/flow_summary.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/retries.h"

namespace indoubt::view {

// What somebody says of a payment that is over and gone makes no open one of it. Only whoever began it has told of it before: a branch may
// get an order first. One that was refused never reaches a branch.
static bool is_remark(const events::Event& event) {
    const bool ordered = event.kind == events::EventKind::order || event.kind == events::EventKind::approval || (event.record() && event.record()->kind == events::RecordKind::order);
    const events::OperatorNote* note = event.record() ? event.record()->order.get() : event.note() ? event.note()->order.get() : nullptr;
    if (note && events::is_refused(*note)) return true;
    return ordered && (event.node == event.xid.coordinator || (note && events::only_annotates(note->facts.kind)));
}

// A trace is published on request, which can be after its payment was evicted. A payment rebuilt from part of its trace would stay open
// forever. So only a new payment's first steps add it to the view; its log records always do.
static bool is_late_trace(const events::Event& event, const PaymentTable& payments) {
    using enum events::EventKind;
    if (payments.dropped() == 0 || (!events::is_trace(event) && event.kind != gap)) return false;
    const bool begins = event.kind == submit || (event.message() && event.message()->kind == events::MessageKind::prepare);
    return !begins || event.hlc <= payments.omitted_hlc();
}

void FoldState::fold(const events::Event& event, std::vector<Xid>& changed) {
    if (tells_flow(event)) return flow.restore(event);
    ++folded;
    const std::int64_t newest = last.hlc;
    last = std::max(last, events::position(event));
    payments.set_newest(last.hlc);
    if (event.hlc / 1'000'000'000 > newest / 1'000'000'000 && newest != 0) flow.roll_over(event.hlc / 1'000'000'000, payments.in_doubt_since());
    flow.count_event(event.hlc);
    if (turned_away(event) != 0) return;  // no sign of life: its node was away
    if (event.kind == events::EventKind::gap && tried_again(event).empty()) gaps += event.note() ? std::max<std::uint64_t>(event.note()->count, 1) : 1;
    // A balance without a sequence number comes from a summary of the state, not from a node.
    if (event.kind == events::EventKind::balance && event.seq == 0) watermark_hlc = std::max(watermark_hlc, event.hlc);

    PaymentLifecycle lifecycle(*this, changed);
    RecordFold records(*this, lifecycle, changed);
    NodeFold(*this, lifecycle, records).fold_node(event);
    if (event.topic() == events::NoteTopic::reachable) {
        payments.drop_fragments(accounts, std::max(watermark_hlc, payments.dropped() != 0 ? payments.omitted_hlc() : 0));
        payments.drop_unlogged(*nodes.find(event.node));
    }
    if (!event.xid.empty() && !((is_late_trace(event, payments) || is_remark(event)) && payments.find(event.xid) == TransactionTable::none))
        TraceFold(*this, lifecycle, records, changed).fold_payment(event, payments.find_or_add(event.xid, event.hlc));
    else if (!event.xid.empty() && event.kind == events::EventKind::append)
        payments.omit(event.hlc);
    // A sync that covers it has been seen already: history re-stated to a late viewer.
    if (event.kind == events::EventKind::append && event.record() && event.lsn <= nodes.edit(event.node).synced_lsn) {
        if (event.durable) records.take_effect(event.node, *std::get_if<events::RecordPtr>(&event.payload), event.lsn, event.hlc);
        records.accepted(event.node, *event.record());
    }
    const bool new_term = event.kind == events::EventKind::append && event.record() && event.record()->kind == events::RecordKind::raft_term;
    if (new_term) nodes.observe(event.node).term_hlc = event.hlc;
    if (!event.xid.empty()) {
        if (const Slot slot = payments.find(event.xid); slot != TransactionTable::none) {
            payments.update_indexes(slot);
            lifecycle.end_if_abandoned(slot, event.hlc);
        }
    } else if (new_term || event.kind == events::EventKind::restart || event.kind == events::EventKind::elect || event.topic() == events::NoteTopic::reachable) {
        for (const Slot slot : payments.open_slots()) lifecycle.end_if_abandoned(slot, last.hlc);
    }
}

Branch& branch_of(Transaction& tx, NodeId node) {
    for (Branch& branch : tx.branches)
        if (branch.node == node) return branch;
    // Not enrolled, or not known to be: behind those that are, by id, so that the order of arrival does not matter.
    const auto place = std::find_if(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) { return !branch.enrolled && node < branch.node; });
    Branch branch;
    branch.node = node;
    return *tx.branches.insert(place, std::move(branch));
}

void enrol(Transaction& tx, const std::vector<events::Enrolled>& enrolled) {
    bool same = tx.branches.size() == enrolled.size();
    for (std::size_t i = 0; same && i < enrolled.size(); ++i) same = tx.branches[i].node == enrolled[i].node;
    if (!same) {
        // Branches seen before the enrolment was known come into its order.
        std::vector<Branch> ordered;
        ordered.reserve(enrolled.size());
        for (const auto& one : enrolled) {
            const auto known = std::find_if(tx.branches.begin(), tx.branches.end(), [&](const Branch& b) { return b.node == one.node; });
            if (known == tx.branches.end()) {
                ordered.emplace_back();
                ordered.back().node = one.node;
            } else {
                ordered.push_back(std::move(*known));
                tx.branches.erase(known);
            }
        }
        for (Branch& rest : tx.branches) ordered.push_back(std::move(rest));
        tx.branches = std::move(ordered);
    }
    for (std::size_t i = 0; i < enrolled.size(); ++i) {
        tx.branches[i].enrolled = true;
        tx.branches[i].updater = enrolled[i].updater;
    }
}

// A branch names the legs of the others too. In which order the payment had them it does not say: who pays comes first.
static void complete(Transaction& tx, const events::Payment& branch) {
    if (tx.payment && tx.payment->legs.size() >= branch.legs.size() + branch.elsewhere.size()) return;
    auto all = std::make_shared<events::Payment>(branch);
    all->legs.insert(all->legs.end(), branch.elsewhere.begin(), branch.elsewhere.end());
    all->elsewhere.clear();
    std::stable_sort(all->legs.begin(), all->legs.end(),
                     [](const auto& a, const auto& b) { return std::tuple(a.kind, a.node) < std::tuple(b.kind, b.node); });
    tx.payment = std::move(all);
}

void learn_payment(Transaction& tx, const PaymentPtr& payment, bool whole) {
    if (!payment || tx.whole_payment) return;
    if (whole || (!tx.payment && payment->elsewhere.empty())) {
        tx.payment = payment;
        tx.whole_payment = whole;
        return;
    }
    if (!payment->elsewhere.empty()) return complete(tx, *payment);
    std::vector<events::Leg> news;
    for (const auto& leg : payment->legs)
        if (std::find(tx.payment->legs.begin(), tx.payment->legs.end(), leg) == tx.payment->legs.end()) news.push_back(leg);
    if (news.empty()) return;
    auto merged = std::make_shared<events::Payment>(*tx.payment);
    merged->legs.insert(merged->legs.end(), news.begin(), news.end());
    tx.payment = std::move(merged);
}

}  // namespace indoubt::view
