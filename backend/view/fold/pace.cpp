// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that get on all the same, but slowly, long before any of them is stuck. Where their records show that one node alone keeps them,
// the cause bears its name; else it says only how slow they are. It begins with several of them, one after the other, and ends with one
// that is quick again.
#include "view/fold/pace.h"

#include <algorithm>

#include "view/fold/causes.h"
#include "view/fold/duration_text.h"

namespace indoubt::view {

namespace {

// Under the load of a busy hour payments take a few times as long as in a quiet one, and that is nobody's fault: it takes more than that.
constexpr std::int64_t times_usual = 8;
// One halt, or one write that took long, holds up all payments of that moment. Each of them takes less than stuck_after_ns, so those of a
// single moment have begun within that time.
constexpr std::uint32_t slow_payments = 3;
constexpr std::int64_t slow_for_ns = 3'000'000'000;
static_assert(slow_for_ns > stuck_after_ns);

// The last branch to get somewhere, and how long all others had been there.
struct Last {
    NodeId node;
    std::int64_t at_hlc = 0, before_hlc = 0;

    void see(NodeId id, std::int64_t hlc) {
        if (hlc <= at_hlc) {
            before_hlc = std::max(before_hlc, hlc);
            return;
        }
        before_hlc = at_hlc;
        at_hlc = hlc;
        node = id;
    }
    std::int64_t kept_by(NodeId id) const { return id == node && before_hlc != 0 ? at_hlc - before_hlc : 0; }
};

// The node without which the payment would have taken less than half as long; empty: there is none. Branches prepare side by side, and so
// they hear what was decided: only who comes after all others is known to be slow. The rest of the time may be anybody's.
NodeId kept_by(const Transaction& tx) {
    Last prepared, delivered;
    for (const Branch& branch : tx.branches) {
        if (branch.prepared_hlc == 0 || branch.decided_hlc == 0) continue;
        prepared.see(branch.node, branch.prepared_hlc);
        delivered.see(branch.node, branch.decided_hlc);
    }
    for (const NodeId node : {prepared.node, delivered.node})
        if (2 * (prepared.kept_by(node) + delivered.kept_by(node)) > tx.ended_hlc - tx.begun_hlc) return node;
    return {};
}

}  // namespace

std::string pace_text(const Spell& spell) {
    if (spell.took_ns == 0) return {};
    const std::string now = duration_text(spell.took_ns);
    return spell.usual_ns == 0 ? "payments take " + now : "payments take " + now + ", usually " + duration_text(spell.usual_ns);
}

void View::State::keep_pace(Slot slot, const Transaction& tx) {
    const bool waited = std::erase(queued, slot) > 0;
    if (waited || tx.state != PaymentState::committed || tx.order || tx.heuristic != Heuristic::none || tx.begun_hlc == 0) return;
    // Records alone tell when something was written and not when it was on disk, and of no lock: another node would seem to be slow.
    const auto unsure = [this](NodeId id) {
        const NodeBook* book = find_book(id);
        return !book || book->unreported || book->from_log;
    };
    if (unsure(tx.xid.coordinator) ||
        std::any_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) { return unsure(branch.node); }))
        return;
    const std::int64_t took = tx.ended_hlc - tx.begun_hlc;
    if (took > stuck_after_ns) return;  // it was stuck, and has told why
    if (took < slow_ns || (usual_ns != 0 && took < times_usual * usual_ns)) {
        usual_ns = usual_ns == 0 ? took : usual_ns + (took - usual_ns) / 16;
        const auto end = [&](SlowRun& run) {
            if (tx.begun_hlc > run.since_hlc) run = {};
        };
        end(books[node_index(tx.xid.coordinator)].slow_unnamed);
        for (const Branch& branch : tx.branches) end(books[node_index(branch.node)].slow);
        return;
    }
    const NodeId node = kept_by(tx);
    if (!node.empty()) slowed(Cause::Kind::no_answer, node, books[node_index(node)].slow, tx);
    slowed(Cause::Kind::not_known, tx.xid.coordinator, books[node_index(tx.xid.coordinator)].slow_unnamed, tx);
}

void View::State::slowed(Cause::Kind kind, NodeId id, SlowRun& run, const Transaction& tx) {
    if (tx.begun_hlc - run.until_hlc > quiet_ns) run = {};
    if (run.payments++ == 0) run.since_hlc = tx.begun_hlc;
    run.until_hlc = std::max(run.until_hlc, tx.ended_hlc);
    const bool lasts = run.payments >= slow_payments && tx.begun_hlc - run.since_hlc >= slow_for_ns;
    const Spell* known = spell(kind, id, run.since_hlc);
    const bool goes_on = known && !known->in_time;
    if (goes_on ? known->took_ns == 0 : !lasts) return;  // the first: payments are stuck for it, and that says more
    const auto has_name = [&](const Spell& one) {
        return root(one.kind) == Cause::Kind::no_answer && !one.in_time && tx.begun_hlc - one.fresh_hlc() <= quiet_ns &&
               (one.node == tx.xid.coordinator || tx.branch(one.node));
    };
    if (kind == Cause::Kind::not_known && std::any_of(spells.begin(), spells.end(), has_name)) return;
    if (!known) {
        const bool named = kind == Cause::Kind::no_answer;
        std::erase_if(spells, [&](const Spell& one) { return (named && one.nameless()) || tx.ended_hlc - one.fresh_hlc() > 2 * quiet_ns; });
        spells.push_back({kind, id, run.since_hlc, tx.ended_hlc});
        know(kind, id, {});
        known = &spells.back();
    }
    Spell& same = spells[static_cast<std::size_t>(known - spells.data())];
    same.until_hlc = std::max(same.until_hlc, tx.ended_hlc);
    same.again = true;
    same.in_time = false;
    same.took_ns = tx.ended_hlc - tx.begun_hlc;
    same.usual_ns = usual_ns;
}

}  // namespace indoubt::view
