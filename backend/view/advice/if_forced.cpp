// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/if_forced.h"

#include <algorithm>

#include "view/fold/outcomes/damage.h"

namespace indoubt::advice {

using events::Heuristic;
using events::Outcome;

Outcome fixed_outcome(const view::Transaction& payment, const view::Branch& branch, const Forcing& forcing) {
    if (branch.heuristic != Heuristic::none && !view::compensated(payment, branch))
        return branch.heuristic == Heuristic::commit ? Outcome::commit : Outcome::abort;
    return std::find(forcing.at.begin(), forcing.at.end(), branch.node) == forcing.at.end() ? Outcome::none : forcing.outcome;
}

Wrong wrong_after(const view::Transaction& payment, Outcome decision, const Forcing& forcing) {
    Wrong wrong;
    if (!payment.payment) return wrong;
    events::Stake stake;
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
        for (const events::Leg& leg : legs)
            if (here(leg)) events::add(wrong.differs, leg.amount.currency, leg.signed_minor());
    }
    std::erase_if(wrong.differs, [](const auto& sum) { return sum.second == 0; });
    wrong.stake = stake.sums();
    return wrong;
}

}  // namespace indoubt::advice
