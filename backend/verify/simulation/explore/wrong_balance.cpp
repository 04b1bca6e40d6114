// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/wrong_balance.h"

#include <algorithm>
#include <vector>

#include "verify/simulation/scenario_messages.h"
#include "verify/simulation/stepper.h"

namespace indoubt::simulation::explore {

namespace {

constexpr std::size_t added_moves_max = 2, continuations_max = 100;

// No further crash or suspicion: the counterexample has all that it needs.
bool continues_normally(const OfferedMove& offered) {
    using Kind = PlannedMove::Kind;
    const Kind kind = offered.move.kind;
    return kind == Kind::deliver || kind == Kind::drop || kind == Kind::sync || kind == Kind::timer || kind == Kind::restart;
}

bool ends_with_wrong_balance(Stepper& stepper) {
    while (const auto move = stepper.default_move())
        if (!stepper.apply(*move)) return false;
    const auto wrong = [](const CurrencyTotal& total) { return total.on_hold.minor == 0 && total.balance != total.initial; };
    return std::ranges::any_of(stepper.situation().totals, wrong);
}

}  // namespace

std::string leading_to_wrong_balance(const std::string& scenario) {
    const auto plan = parse_scenario(scenario, "counterexample", {});
    if (!plan) return scenario;
    auto started = Stepper::start(*plan);
    if (!started) return scenario;
    Stepper& stepper = started.value();
    const auto makes = [&](const std::vector<PlannedMove>& moves) {
        return std::ranges::all_of(moves, [&](const PlannedMove& move) { return stepper.apply(move).ok(); });
    };
    if (!makes(plan->moves)) return scenario;
    std::vector<std::vector<PlannedMove>> continuations(1);  // the shortest first
    for (std::size_t i = 0; i < std::min(continuations.size(), continuations_max); ++i) {
        const std::vector<PlannedMove> added = continuations[i];
        stepper.rewind(plan->moves.size());
        if (!makes(added)) continue;
        for (const OfferedMove& offered : stepper.offered())
            if (added.size() < added_moves_max && continues_normally(offered)) continuations.emplace_back(added).push_back(offered.move);
        if (!ends_with_wrong_balance(stepper)) continue;
        std::string text = scenario + (added.empty() ? "" : "# After the violation, these moves let it reach the accounts.\n");
        for (const PlannedMove& move : added) text += move_line(move);
        return text;
    }
    return scenario;
}

}  // namespace indoubt::simulation::explore
