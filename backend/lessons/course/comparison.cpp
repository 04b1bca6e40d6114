// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/comparison.h"

#include <algorithm>
#include <limits>

#include "base/strings.h"
#include "engine/commit/machine.h"
#include "indoubt/v1/scenario.pb.h"
#include "lessons/course/playback.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::lessons {

namespace {

using simulation::PlannedMove;
using simulation::Stepper;

// A protocol that replicates its decision gets three managers, because with one it would block like two-phase commit.
base::Result<simulation::ScenarioPlan> plan_under(const simulation::ScenarioPlan& plan, const commit::Protocol& protocol) {
    v1::Scenario scenario = *plan.source;
    const std::uint32_t needed = protocol.declared.keepers == commit::Keepers::managers ? 1 : protocol.refuted.faults;
    if (protocol.name != plan.setup.protocol.name) scenario.set_faults(std::max(scenario.faults(), needed));
    return simulation::plan_of(scenario, plan.name, {std::string(protocol.name), {}});
}

// Postpones the scenario's steps that the moves do not take, so that all timers come before them.
simulation::ScenarioPlan without_later_steps(simulation::ScenarioPlan plan, const std::vector<PlannedMove>& moves) {
    auto taken = std::ranges::count(moves, PlannedMove::Kind::step, &PlannedMove::kind);
    for (simulation::PlannedStep& step : plan.steps)
        if (step.at_ns > 0 && --taken < 0) step.at_ns = std::numeric_limits<std::int64_t>::max() / 2;
    return plan;
}

base::Result<Stepper> played_to_end(const simulation::ScenarioPlan& plan, const std::vector<PlannedMove>& moves) {
    auto stepper = replayed(without_later_steps(plan, moves), moves);
    if (stepper) play_to_end(*stepper, Steps::stop_before);
    return stepper;
}

// Whether the next move changes the conditions of the run, so that the comparison would be false without it. Timers and failure reports
// do not: a protocol that has no such timer, or no failure detector, is not affected by one.
bool is_intervention(const Stepper& stepper, const PlannedMove& move) {
    using Kind = PlannedMove::Kind;
    if (move.kind == Kind::vote) return move.vote == events::Vote::no || move.vote == events::Vote::read_only;
    if (move.kind == Kind::drop)  // a message to a node that is down is lost anyway
        return std::ranges::any_of(stepper.situation().nodes, [&](const auto& node) { return node.node == move.node && node.up; });
    return move.kind != Kind::deliver && move.kind != Kind::sync && move.kind != Kind::timer && move.kind != Kind::report;
}

// Where the first run has nothing pending before an intervention or a timeout, the second catches up. Before the end of an outage, and
// before a step that is due, it also has time for its timers.
void catch_up(const Stepper& first, Stepper& second, const PlannedMove& move) {
    if (!is_quiet(first)) return;
    play_until_quiet(second);
    if (move.kind == PlannedMove::Kind::timer) return;
    if (move.kind == PlannedMove::Kind::restart || move.kind == PlannedMove::Kind::heal || first.default_move() == move)
        play_to_end(second, Steps::stop_before);
}

bool apply_if_due(Stepper& stepper, const PlannedMove& move) {
    // A message that was already delivered must not arrive a second time.
    if (move.kind == PlannedMove::Kind::deliver &&
        std::ranges::none_of(stepper.offered(), [&](const auto& offer) { return offer.move == move; }))
        return false;
    return stepper.apply(move).ok();
}

// Makes a move of the other run, after any pending moves that this protocol needs first, such as the PRE-COMMIT round before a COMMIT.
// If the move never becomes possible, the run stays as it was.
bool carry_over(Stepper& stepper, const PlannedMove& move, bool intervention) {
    const std::size_t before = stepper.history().size();
    const bool can_wait = move.kind == PlannedMove::Kind::deliver || move.kind == PlannedMove::Kind::vote || intervention;
    do {
        if (apply_if_due(stepper, move)) return true;
    } while (can_wait && play_pending(stepper));
    if (stepper.history().size() > before) stepper.rewind(before);
    return false;
}

// The number of moves up to the last one that the default order would not have made.
base::Result<std::size_t> chosen_moves(const simulation::ScenarioPlan& plan, const std::vector<PlannedMove>& moves) {
    auto stepper = replayed(plan, {});
    if (!stepper) return stepper.error();
    std::size_t chosen = 0;
    for (std::size_t i = 0; i < moves.size(); ++i) {
        if (is_intervention(*stepper, moves[i]) || stepper->default_move() != moves[i]) chosen = i + 1;
        if (const auto made = stepper->apply(moves[i]); !made) return made.error();
    }
    return chosen;
}

// The name is left out if the title only spells it differently, as "Paxos Commit" does.
Text title_of(const commit::Protocol& protocol) {
    const auto as_in_a_name = [](char letter) { return letter == ' ' ? '-' : base::lower(letter); };
    if (std::ranges::equal(protocol.title, protocol.name, {}, as_in_a_name)) return base::term(protocol.title);
    return base::verbatim(protocol.name) + ": " + base::term(protocol.title);
}

}  // namespace

base::Result<Comparison> compare_with_protocol(const Player& player, const std::string& protocol) {
    const simulation::ScenarioPlan& plan = player.lesson().scenario;
    if (plan.client) return base::failed_precondition(msg("a run with an auditor or a saga cannot be compared with another protocol"));
    const auto own = commit::find_protocol(plan.setup.protocol.name), other = commit::find_protocol(protocol);
    if (!own) return own.error();
    if (!other) return other.error();
    const auto other_plan = plan_under(plan, **other);
    if (!other_plan) return other_plan.error();
    std::vector<PlannedMove> moves = moves_of(player.stepper());
    if (const auto next = player.stepper().default_move(); moves.empty() && next && next->kind == PlannedMove::Kind::step)
        moves.push_back(*next);  // Otherwise there would be no payment to compare.
    const auto chosen = chosen_moves(plan, moves);
    if (!chosen) return chosen.error();
    auto first = replayed(without_later_steps(plan, moves), {}), second = replayed(without_later_steps(*other_plan, moves), {});
    if (!first) return first.error();
    if (!second) return second.error();

    for (std::size_t i = 0; i < moves.size(); ++i) {
        const PlannedMove& move = moves[i];
        if (i < *chosen) {
            const bool intervention = is_intervention(*first, move);
            if (intervention || move.kind == PlannedMove::Kind::timer) catch_up(*first, *second, move);
            if (!carry_over(*second, move, intervention) && intervention)
                return base::failed_precondition(msg("the runs cannot be compared, because move %1 has no counterpart under %2: %3", i + 1,
                                                     protocol, player.stepper().history().at(i).offered.description));
        }
        if (const auto made = first->apply(move); !made) return made.error();
    }
    play_to_end(*first, Steps::stop_before);
    play_to_end(*second, Steps::stop_before);

    const std::vector<std::string> unfired_in_first = first->unfired_faults();
    for (const std::string& fault : second->unfired_faults())
        if (std::ranges::find(unfired_in_first, fault) == unfired_in_first.end())
            return base::failed_precondition(
                msg("the runs cannot be compared, because the fault \"%1\" never fires under %2", fault, protocol));
    return Comparison{title_of(**own), title_of(**other), std::move(first).value(), std::move(second).value()};
}

base::Result<Comparison> compare_with_undone(const Player& player) {
    if (player.moves_before_undo().empty()) return base::failed_precondition(msg("no move has been undone"));
    auto first = played_to_end(player.lesson().scenario, player.moves_before_undo());
    if (!first) return first.error();
    auto second = played_to_end(player.lesson().scenario, moves_of(player.stepper()));
    if (!second) return second.error();
    return Comparison{msg("Before undo"), msg("After undo"), std::move(first).value(), std::move(second).value()};
}

}  // namespace indoubt::lessons
