// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/outcome_check.h"

#include <QStringList>
#include <algorithm>

#include "places/desk/words.h"
#include "view/advice/evidence.h"
#include "feed/text/wording.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/view.h"

namespace indoubt::console::desk {

using client::Action;
using events::Heuristic;
using events::Outcome;
using feed::qs;
using view::BranchPhase;

namespace {

constexpr qint64 patience_ns = 4'000'000'000;  // longer than a delivery with its forced write takes on a slow disk

// What all branches together say of the money: each did what the outcome says, nothing is left on hold, legs sum to zero.
Checked checkWhole(const view::View& view, const view::Transaction& t, std::int64_t waitedNs) {
    int all = 0, there = 0, alike = 0;
    events::Sums sums;
    QStringList silent, slow;
    const bool commits = t.decision == Outcome::commit;
    for (const auto& branch : t.branches) {
        if (!branch.updater || branch.phase == BranchPhase::read_only) continue;
        ++all;
        const bool posted = view::posted(branch);  // a forced branch did what was forced, whatever it says later, until that is compensated
        const bool open = branch.phase == BranchPhase::prepared || branch.phase == BranchPhase::active;
        if (branch.phase == (commits ? BranchPhase::committed : BranchPhase::aborted) && branch.vote != events::Vote::no) ++alike;
        if (commits ? posted : !posted && !open) ++there;
        else (advice::reached(view, branch.node) ? slow : silent) << feed::nodeTitle(view, branch.node);
        if (posted && t.payment)
            for (const auto& leg : t.payment->legs)
                if (leg.node == branch.node && leg.moves_money()) events::add(sums, leg.amount.currency, leg.signed_minor());
    }
    std::erase_if(sums, [](const auto& sum) { return sum.second == 0; });
    Checked checked;
    if (there == all && t.decision != Outcome::none) {
        checked.final = true;
        checked.good = t.held().empty() && sums.empty() && (!t.damage || view::compensated(t));
        const QString word = commits ? tr("committed") : tr("rolled back");
        // One that refused, or was never asked, has nothing to roll back.
        if (!commits && alike < all && t.damage) checked.text = tr("Verified: the posted entries were reversed");
        else if (!commits && alike < all) checked.text = tr("Verified: nothing was posted");
        else checked.text = all == 1 ? tr("Verified: the only branch %1").arg(word) : tr("Verified: %1 of %2 branches %3").arg(there).arg(all).arg(word);
        checked.text += t.held().empty() ? tr(", hold released") : tr(", but %1 is still on hold").arg(feed::amountsText(t.held()));
        checked.text += sums.empty() ? tr(", legs balanced.") : tr(", but the legs are out of balance by %1.").arg(feed::amountsText(sums));
        return checked;
    }
    if (waitedNs < patience_ns && silent.isEmpty()) {
        checked.text = tr("Accepted; verifying branches: %1 of %2.").arg(there).arg(all);
        return checked;
    }
    checked.text = tr("%1 of %2 branches verified.").arg(there).arg(all);
    if (!silent.isEmpty()) checked.text += u' ' + tr("No response from %1; the payment stays open.").arg(silent.join(tr(" and ")));
    else checked.text += u' ' + tr("Still waiting for %1; the payment stays open.").arg(slow.join(tr(" and ")));
    return checked;
}

Checked checkForced(const view::View& view, const view::Transaction& t, const view::Branch& branch, bool commits) {
    const QString bank = feed::nodeTitle(view, branch.node);
    if (branch.heuristic == Heuristic::none) return {false, false, tr("Accepted; waiting for %1 to log it.").arg(bank)};
    const auto against = advice::forced_against(view, t).branches;
    const bool contradicts = view::damage_open(t, branch) || std::find(against.begin(), against.end(), branch.node) != against.end();
    Checked checked{true, !contradicts, tr("Verified: %1 logged %2 (record %3)").arg(bank, commits ? tr("HEURISTIC COMMIT") : tr("HEURISTIC ROLLBACK"), feed::countText(branch.decided_lsn))};
    checked.text += !branch.locked ? tr(", hold released.") : tr(", hold not released.");
    if (contradicts) checked.text += u' ' + tr("This contradicts the decision: heuristic damage.");
    else if (t.decision == Outcome::none) checked.text += u' ' + tr("%1's decision is still unknown; the payment stays listed until the "
                                                                    "two are compared.").arg(qs(t.xid.coordinator.name()));
    return checked;
}

// Every damaged branch has booked what was decided, and with that the legs of the payment sum to zero again.
Checked checkCompensated(const view::View& view, const view::Transaction& t, std::int64_t waitedNs) {
    QStringList left;
    for (const auto& branch : t.branches)
        if (view::damage_open(t, branch)) left << feed::nodeTitle(view, branch.node);
    if (!left.isEmpty() && waitedNs < patience_ns) return {false, false, tr("Accepted; waiting for the log record.")};
    if (!left.isEmpty()) return {true, false, tr("The correction was not posted at %1; the damage remains.").arg(left.join(tr(" and ")))};
    return checkWhole(view, t, waitedNs);
}

}  // namespace

Checked checkOutcome(const view::View& view, const view::Transaction& t, Action action, std::optional<base::NodeId> node, std::int64_t waitedNs) {
    const auto* branch = node ? t.branch(*node) : nullptr;
    const QString T = qs(t.xid.coordinator.name());
    switch (action) {
        case Action::force_commit:
        case Action::force_rollback:
            if (branch) return checkForced(view, t, *branch, action == Action::force_commit);
            break;
        case Action::forget:
            if (branch && branch->phase == BranchPhase::forgotten) return {true, true, tr("Verified: %1 has forgotten the branch. The "
                                                                                          "operator actions stay in the log.").arg(feed::nodeTitle(view, branch->node))};
            return {waitedNs > patience_ns, false, tr("Accepted; waiting for the log record.")};
        case Action::refuse:
            if (branch && branch->vote == events::Vote::no) return {true, true, tr("Verified: %1 logged a NO vote. The payment can no "
                                                                                   "longer commit.").arg(feed::nodeTitle(view, branch->node))};
            if (branch && branch->phase == BranchPhase::prepared) return {true, false, tr("%1 had already voted YES, so nothing "
                                                                                          "changed. Review the new advice.").arg(feed::nodeTitle(view, branch->node))};
            return {waitedNs > patience_ns, false, tr("Accepted; waiting for the log record.")};
        case Action::retry:
            if (t.decision == Outcome::none && waitedNs > patience_ns)
                return {true, false, advice::reached(view, t.xid.coordinator) ? tr("%1 has not decided yet. Nothing changed.").arg(T) : tr("%1 did not respond. Nothing changed.").arg(T)};
            if (t.decision == Outcome::none) return {false, false, tr("Inquiry sent; waiting for a response.")};
            break;
        case Action::note:
        case Action::claim:
        case Action::unmask:
        case Action::release_claim: return {true, true, tr("Recorded.")};
        case Action::compensate: return checkCompensated(view, t, waitedNs);
        case Action::approve_request:
        case Action::decline_request:
        case Action::deliver:
        case Action::abort:
        case Action::deliver_commit:
        case Action::deliver_abort: break;
    }
    return checkWhole(view, t, waitedNs);
}

}  // namespace indoubt::console::desk
