// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <tuple>

#include "events/approval.h"
#include "view/fold/state.h"
#include "view/fold/flow_summary.h"
#include "view/fold/rejections.h"

namespace indoubt::view {

// What somebody says of a payment that is over and gone makes no open one of it. Only whoever began it has told of it before: a branch may
// get an order first. One that was refused never reaches a branch.
static bool is_remark(const events::Event& event) {
    if (event.record() && event.record()->order && events::is_refused(*event.record()->order)) return true;
    const bool ordered = event.kind == events::EventKind::order || event.kind == events::EventKind::approval || (event.record() && event.record()->kind == events::RecordKind::order);
    return ordered && event.node == event.xid.coordinator;
}

void View::State::fold(const events::Event& event) {
    if (tells_flow(event)) return flowed_before(event);
    ++folded;
    const std::int64_t newest = last.hlc;
    last = std::max(last, events::position(event));
    if (event.hlc / 1'000'000'000 > newest / 1'000'000'000 && newest != 0) roll_over(event.hlc / 1'000'000'000);
    if (FlowBucket* now = bucket(event.hlc)) ++now->events;
    if (turned_away(event) != 0) return;  // no sign of life: its node was away
    fold_node(event);
    if (!event.xid.empty() && !(is_remark(event) && transactions.find(event.xid) == TransactionTable::none)) fold_payment(event, slot_of(event.xid, event.hlc));
    // A sync that covers it has been seen already: history re-stated to a late viewer.
    if (event.kind == events::EventKind::append && event.record() && event.lsn <= node(event.node).synced_lsn) {
        if (event.durable) take_effect(event.node, *std::get_if<events::RecordPtr>(&event.payload), event.lsn, event.hlc);
        accepted(event.node, *event.record());
    }
}

std::size_t View::State::node_index(NodeId id) {
    for (std::size_t i = 0; i < nodes.size(); ++i)
        if (nodes[i].node == id) return i;
    // The coordinator first, then by id.
    NodeRow row;
    row.node = id;
    if (shape) row.coordinator = shape->manages(id) && !shape->participates(id);
    const auto place = std::find_if(nodes.begin(), nodes.end(), [&](const NodeRow& other) { return !other.coordinator && (row.coordinator || id < other.node); });
    const auto index = static_cast<std::size_t>(place - nodes.begin());
    nodes.insert(place, row);
    books.insert(books.begin() + static_cast<std::ptrdiff_t>(index), NodeBook{});
    return index;
}

const NodeRow* View::State::find_node(NodeId id) const {
    for (const NodeRow& row : nodes)
        if (row.node == id) return &row;
    return nullptr;
}

bool View::State::is_up(NodeId id) const {
    const NodeRow* row = find_node(id);
    return !row || row->state == NodeState::up || row->state == NodeState::unknown;
}

View::State::Slot View::State::slot_of(const Xid& xid, std::int64_t hlc) {
    Slot slot = transactions.find(xid);
    if (slot != TransactionTable::none) return slot;
    slot = transactions.append(xid);
    transactions.edit(slot).begun_hlc = hlc;
    open.push_back(slot);
    return slot;
}

std::vector<View::State::Slot> View::State::open_slots() const {
    std::vector<Slot> slots;
    slots.reserve(open.size() - open_gone);
    for (Slot slot : open)
        if (!(slot & gone)) slots.push_back(slot);
    return slots;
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
