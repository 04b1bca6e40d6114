// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <set>

#include "verify/simulation/scenario_plan.h"

namespace indoubt::simulation {

std::vector<PlannedStep> extra_payments(const ScenarioPlan& plan) {
    constexpr std::size_t payments_max = 5;
    constexpr std::int64_t amount_minor = 100;
    if (plan.client && !plan.client->saga) return {};  // A credit takes no lock, so such a payment would fool even a locking auditor.
    events::Payment extra;
    std::set<std::string> used;
    for (const PlannedStep& step : plan.steps) {
        const auto* planned = std::get_if<events::PaymentPtr>(&step.act);
        if (!planned) continue;
        used.insert({(*planned)->refs.reference, (*planned)->idempotency_key});
        const auto& legs = (*planned)->legs;
        const auto debit = std::ranges::find(legs, events::LegKind::debit, &events::Leg::kind);
        const auto credit = std::ranges::find(legs, events::LegKind::credit, &events::Leg::kind);
        if (extra.legs.empty() && debit != legs.end() && credit != legs.end() && debit->amount.currency == credit->amount.currency)
            extra.legs = {*debit, *credit};
    }
    if (extra.legs.empty()) return {};
    for (events::Leg& leg : extra.legs) leg.amount.minor = amount_minor;
    extra.amount = extra.legs.front().amount;
    extra.debtor.account = extra.legs.front().account;
    extra.creditor.account = extra.legs.back().account;
    std::vector<PlannedStep> steps;
    for (int number = 1; steps.size() < payments_max; ++number) {
        extra.idempotency_key = extra.refs.reference = "X" + std::to_string(number);
        if (!used.contains(extra.idempotency_key)) steps.push_back({0, std::make_shared<const events::Payment>(extra)});
    }
    return steps;
}

}  // namespace indoubt::simulation
