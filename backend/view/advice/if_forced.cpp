// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/if_forced.h"

#include <algorithm>
#include <set>

#include "events/event.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::advice {

using events::Heuristic;
using events::Outcome;

Outcome fixed_outcome(const view::Transaction& payment, const view::Branch& branch, const Forcing& forcing) {
    if (branch.heuristic != Heuristic::none && !view::compensated(payment, branch))
        return branch.heuristic == Heuristic::commit ? Outcome::commit : Outcome::abort;
    return std::find(forcing.at.begin(), forcing.at.end(), branch.node) == forcing.at.end() ? Outcome::none : forcing.outcome;
}

// The debtor gives the payment's amount and takes the other one, and the counterparty does the opposite.
static Text exposed_party(const events::Payment& payment, const std::set<base::NodeId>& booked) {
    const auto others = events::other_amounts(payment);
    if (others.size() != 1) return {};
    const auto leg_with = [&](events::LegKind kind, base::Currency unit, bool is_booked) {
        return std::ranges::find_if(payment.legs, [&](const events::Leg& leg) {
            return leg.kind == kind && leg.amount.currency == unit && booked.contains(leg.node) == is_booked;
        });
    };
    const bool is_trade = others.front().currency.is_instrument();
    std::vector<Text> clauses;
    for (const bool debtor : {true, false}) {
        const auto given = leg_with(events::LegKind::debit, debtor ? payment.amount.currency : others.front().currency, true);
        const auto missed = leg_with(events::LegKind::credit, debtor ? others.front().currency : payment.amount.currency, false);
        if (given == payment.legs.end() || missed == payment.legs.end()) continue;
        // The creditor of an exchange may be the debtor's own account in the second currency.
        const bool creditor_is_counterparty = is_trade || payment.creditor.account == missed->account;
        const std::string name = debtor ? payment.debtor.name : creditor_is_counterparty ? payment.creditor.name : "";
        clauses.push_back(msg("%1 is left with neither %2 nor %3",
                              name.empty() ? msg("the holder of %1", events::mask_account(given->account)) : base::verbatim(name),
                              base::text(given->amount, true), base::text(missed->amount, true)));
    }
    return clauses.empty() ? Text() : base::join_and(clauses);
}

Wrong wrong_after(const view::Transaction& payment, Outcome decision, const Forcing& forcing) {
    Wrong wrong;
    if (!payment.payment) return wrong;
    events::Stake stake;
    std::set<base::NodeId> booked;
    for (const view::Branch& branch : payment.branches) {
        const auto& legs = payment.payment->legs;
        const auto here = [&](const events::Leg& leg) { return leg.node == branch.node && leg.moves_money(); };
        if (std::ranges::none_of(legs, here)) continue;
        const Outcome fixed = fixed_outcome(payment, branch, forcing);
        if (fixed != Outcome::none && fixed != decision) {
            wrong.branches.push_back(branch.node);
            stake.add_branch(*payment.payment, branch.node);
        }
        if ((fixed == Outcome::none ? decision : fixed) != Outcome::commit) continue;
        booked.insert(branch.node);
        for (const events::Leg& leg : legs)
            if (here(leg)) events::add(wrong.differs, leg.amount.currency, leg.signed_minor());
    }
    std::erase_if(wrong.differs, [](const auto& sum) { return sum.second == 0; });
    wrong.stake = stake.sums();
    if (!wrong.branches.empty()) wrong.exposed = exposed_party(*payment.payment, booked);
    return wrong;
}

}  // namespace indoubt::advice
