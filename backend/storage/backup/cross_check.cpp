// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/cross_check.h"

#include <algorithm>

#include "base/strings.h"
#include "events/compensation.h"

namespace indoubt::backup {

using events::Outcome;
using events::RecordKind;

namespace {

constexpr std::size_t contradictions_most = 20, examples_most = 20;

events::Sums sums_of(const events::Payment& payment) {
    events::Sums sums;
    for (const auto& leg : payment.legs)
        if (leg.moves_money()) events::add(sums, leg.amount.currency, leg.signed_minor());
    return sums;
}

events::Sums sums_of(const std::vector<events::Leg>& legs, NodeId node) {
    events::Sums sums;
    for (const auto& leg : legs)
        if (leg.node == node && leg.moves_money()) events::add(sums, leg.amount.currency, leg.signed_minor());
    return sums;
}

std::string text_of(const events::Sums& sums) {
    return base::join(sums, " and ", [](const auto& sum) { return base::text({sum.second, sum.first}, true); });
}

bool moves(const events::Sums& sums) {
    return std::any_of(sums.begin(), sums.end(), [](const auto& sum) { return sum.second != 0; });
}

}  // namespace

CrossCheck::Branch* CrossCheck::branch(const Xid& xid, NodeId node) {
    const auto found = m_open.find(xid);
    if (found == m_open.end()) return nullptr;
    for (Branch& one : found->second.branches)
        if (one.node == node) return &one;
    return nullptr;
}

void CrossCheck::enrol(Open& open, const events::Record& record) const {
    for (const auto& enrolled : record.enrolled) {
        const bool known =
            std::any_of(open.branches.begin(), open.branches.end(), [&](const Branch& one) { return one.node == enrolled.node; });
        if (enrolled.updater && !known) open.branches.push_back({enrolled.node});
    }
}

// The accounts have booked the first outcome of a branch, and its compensation.
void CrossCheck::count_external(NodeId node, const events::Record& record) {
    if (record.shape && record.shape->has_external_accounts(node)) m_external.try_emplace(node);
    const auto prepared = m_external.find(node);
    if (prepared == m_external.end() || record.coordinator) return;
    if (record.kind == RecordKind::prepared && record.payment) prepared->second[record.xid] = sums_of(*record.payment);
    if (events::compensates(record))
        for (const auto& [currency, minor] : sums_of(*record.payment)) m_money[currency].external += minor;
    if (record.kind != RecordKind::decision && record.kind != RecordKind::heuristic) return;
    if (const auto ended = prepared->second.extract(record.xid); ended && record.outcome == Outcome::commit)
        for (const auto& [currency, minor] : ended.mapped()) m_money[currency].external += minor;
}

void CrossCheck::hear(const events::Event& event) {
    const events::Record& record = *event.record();
    const Xid& xid = record.xid;
    m_expected.hear(event.node, record);
    m_incarnations[event.node] = event.incarnation;
    count_external(event.node, record);
    switch (record.kind) {
        case RecordKind::account:
            for (const auto& line : record.accounts) m_money[line.currency].opened += line.posted_minor;
            return;
        case RecordKind::lost:
            m_lossy.insert(event.node);
            return;
        case RecordKind::prepared: {
            Open& open = m_open[xid];
            enrol(open, record);
            if (Branch* one = branch(xid, event.node); one && record.payment) {
                one->state = State::prepared;
                one->legs = sums_of(*record.payment);
            }
            for (Branch& other : open.branches)  // their own records may be lost
                if (record.payment && other.state == State::unknown) other.legs = sums_of(record.payment->elsewhere, other.node);
            return;
        }
        case RecordKind::heuristic:
            if (Branch* one = branch(xid, event.node)) {
                one->state = record.outcome == Outcome::commit ? State::booked : State::released;
                one->forced = true;
            }
            return settle(xid);
        case RecordKind::end:
            if (const auto open = m_open.find(xid); open != m_open.end() && record.coordinator)
                open->second.forgotten = runtime::proves_bookings(record);
            return settle(xid);
        case RecordKind::decision:
            break;
        default:
            return;
    }
    if (events::compensates(record)) {
        Branch* one = branch(xid, event.node);
        if (!one) {  // this reverses an amount that was counted as forced
            for (const auto& [currency, minor] : sums_of(*record.payment)) m_money[currency].forced += minor;
            return;
        }
        if (one->forced)
            one->forced = false;  // its legs now match the decision
        else
            one->legs = sums_of(*record.payment);
    }
    if (events::books_again(record))  // the node had lost this payment's PREPARED record
        if (Branch* one = branch(xid, event.node)) one->legs = sums_of(*record.payment);
    if (record.coordinator) {
        const auto open = m_open.find(xid);
        if (open == m_open.end()) return;
        open->second.committed = open->second.committed || record.outcome == Outcome::commit;
        return settle(xid);
    }
    Branch* one = branch(xid, event.node);
    if (!one || one->forced) return;  // a forced outcome stays, and is judged once all branches have ended
    one->state = record.outcome == Outcome::commit ? State::booked : State::released;
    m_open[xid].committed = m_open[xid].committed || record.outcome == Outcome::commit;
    settle(xid);
}

// Drops the payment once it is finished at every node.
void CrossCheck::settle(const Xid& xid) {
    const auto found = m_open.find(xid);
    if (found != m_open.end() && judge(xid, found->second)) m_open.erase(found);
}

bool CrossCheck::judge(const Xid& xid, const Open& open) {
    const auto in = [&](State state) {
        return std::any_of(open.branches.begin(), open.branches.end(),
                           [&](const Branch& one) { return one.state == state && !one.forced; });
    };
    if (in(State::booked) && in(State::released)) {
        contradict("payment " + xid.short_text() + " was committed at one node and aborted at another without a forced outcome");
        return true;
    }
    if (in(State::prepared)) return false;
    events::Sums sums;
    std::size_t lacking = 0;
    bool forced = false, lost = false;
    for (const Branch& one : open.branches) {
        forced = forced || one.forced;
        lacking += one.state == State::unknown ? 1 : 0;
        lost = lost || (one.state == State::unknown && m_lossy.contains(one.node));
        if (one.state == State::booked)
            for (const auto& [currency, minor] : one.legs) events::add(sums, currency, minor);
    }
    const bool committed = open.committed || in(State::booked);
    if (lacking > 0 && (committed || moves(sums))) {
        // Every branch of a commit had forced its vote, so a log that ends without that vote has lost it.
        for (const Branch& one : open.branches)
            if (one.state == State::unknown && !m_ended.contains(one.node)) return false;
        for (Branch one : open.branches) {
            if (one.state != State::unknown || !committed) continue;
            if (!moves(one.legs) && lacking == 1)  // infer its legs from the others, since all sum to zero
                for (const auto& [currency, minor] : sums) events::add(one.legs, currency, -minor);
            miss(xid, one, open.forgotten);
        }
    }
    if (!moves(sums)) return true;
    if (forced && lacking > 0 && !committed && !lost) return false;  // it may still be compensated; else finish() counts it
    if (!forced && lacking == 0) contradict("the legs of payment " + xid.short_text() + ", as booked by its nodes, do not sum to zero");
    for (const auto& [currency, minor] : sums) {
        Money& money = m_money[currency];
        (lost ? money.unbooked : lacking > 0 ? money.on_its_way : money.forced) += lacking > 0 ? -minor : minor;
    }
    return true;
}

void CrossCheck::ended(NodeId node, std::uint64_t last_lsn, bool whole) { m_ended[node] = {last_lsn, whole}; }

void CrossCheck::finish() {
    std::vector<Xid> left;
    for (const auto& [xid, open] : m_open) left.push_back(xid);
    std::sort(left.begin(), left.end());
    for (const Xid& xid : left) {
        settle(xid);
        const auto found = m_open.find(xid);
        if (found == m_open.end()) continue;
        for (const Branch& one : found->second.branches) {
            if (one.state == State::booked)
                for (const auto& [currency, minor] : one.legs) m_money[currency].on_its_way -= minor;
            if (one.state == State::prepared && found->second.committed) miss(xid, one, found->second.forgotten);
        }
    }
    for (const auto& [node, end] : m_ended)
        if (std::string what = m_expected.lacking(node, end.last_lsn, m_expected.life(node)).english(); !what.empty())
            miss(node, std::move(what));
        else if (const Text change = m_expected.lacking_change(node, end.last_lsn, m_incarnations[node]); !change.empty())
            miss(node, change.english());
    if (m_omitted > 0) m_contradictions.push_back("and " + std::to_string(m_omitted) + " more of this kind");
}

void CrossCheck::miss(const Xid& xid, const Branch& branch, bool ended) {
    const bool unheard = branch.state == State::unknown;
    std::string what = runtime::lacking(xid, unheard ? runtime::Stands::unheard : runtime::Stands::in_doubt, ended).english();
    if (what.empty()) return;
    miss(branch.node, std::move(what));
    if (!unheard || !m_lossy.contains(branch.node)) return;
    Lack& unbooked = m_unbooked[branch.node];
    if (unbooked.payments++ >= examples_most) return;
    const std::string amounts = moves(branch.legs) ? ": " + text_of(branch.legs) : "";
    unbooked.examples.push_back("payment " + xid.short_text() +
                                " was committed, but this node lost its branch and has not booked it again" + amounts);
}

void CrossCheck::miss(NodeId node, std::string example) {
    Lack& lack = m_lacks[node];
    if (lack.payments++ == 0) lack.examples.push_back(std::move(example));
}

void CrossCheck::contradict(std::string what) {
    if (m_contradictions.size() < contradictions_most)
        m_contradictions.push_back(std::move(what));
    else
        ++m_omitted;
}

std::vector<std::string> CrossCheck::lacks(NodeId node) const {
    const bool lossy = m_lossy.contains(node);  // the loss is recorded, so report only what is still unrepaired
    const auto& lacks = lossy ? m_unbooked : m_lacks;
    const auto found = lacks.find(node);
    const auto end = m_ended.find(node);
    if (found == lacks.end() || end == m_ended.end() || !end->second.whole) return {};
    std::vector<std::string> all = found->second.examples;
    if (const std::uint64_t more = found->second.payments - all.size(); more > 0)
        all.back() += ", and " + std::to_string(more) + " more of this kind";
    if (!lossy) all.front() = "the log is behind the other logs: " + all.front();
    return all;
}

}  // namespace indoubt::backup
