// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/playback.h"

#include <algorithm>
#include <optional>

#include "lessons/course/lesson.h"
#include "verify/checks/invariant_names.h"
#include "view/filter/event_filter.h"

namespace indoubt::lessons {

namespace {

using simulation::PlannedMove;
using simulation::Stepper;

constexpr std::size_t until_moves_max = 500;

bool make_move(Stepper& stepper, const std::optional<PlannedMove>& move) {
    return move && stepper.history().size() < lesson_moves_max && stepper.apply(*move).ok();
}

}  // namespace

std::vector<PlannedMove> moves_of(const Stepper& stepper) {
    std::vector<PlannedMove> moves;
    for (const auto& record : stepper.history()) moves.push_back(record.offered.move);
    return moves;
}

base::Result<Stepper> replayed(const simulation::ScenarioPlan& plan, const std::vector<PlannedMove>& moves) {
    auto stepper = Stepper::start(plan);
    if (!stepper) return stepper;
    stepper->set_suspicion(true);
    for (const PlannedMove& move : moves)
        if (const auto made = stepper->apply(move); !made) return made.error();
    return stepper;
}

bool needs_a_file(const Stepper& stepper, const PlannedMove& move) {
    using enum PlannedMove::Kind;
    if (move.kind == partition) return move.side.size() >= stepper.situation().nodes.size();
    const bool has_variants = move.kind == crash || move.kind == vote || move.kind == report || move.kind == order;
    return has_variants && std::ranges::count(stepper.offered(), move, &simulation::OfferedMove::move) == 0;
}

bool is_quiet(const Stepper& stepper) {
    const auto next = stepper.default_move();
    return !next || next->kind == PlannedMove::Kind::timer || next->kind == PlannedMove::Kind::step ||
           next == simulation::client_move(simulation::ClientAction::timeout);
}

bool all_branches_finished(const simulation::Situation& situation) {
    using enum simulation::Progress;
    for (const simulation::NodeSituation& node : situation.nodes)
        for (const simulation::PaymentAtNode& payment : node.payments)
            if (!node.accounts.empty() && payment.progress != none && payment.progress != committed && payment.progress != aborted)
                return false;
    return true;
}

std::vector<Text> violations_to_show(const Stepper& stepper) {
    const bool timed_out = std::ranges::any_of(moves_of(stepper), [](const PlannedMove& move) {
        return move.kind == PlannedMove::Kind::timer && move.timer == commit::TimerKind::inquiry;
    });
    const bool not_yet_posted =
        !all_branches_finished(stepper.situation()) &&
        std::ranges::all_of(stepper.situation().totals, [](const auto& total) { return total.balance == total.initial; });
    std::vector<Text> titles;
    for (const checks::CheckResult& result : stepper.invariants())
        if (!result.holds && !(timed_out && result.name == "Abort validity") && !(not_yet_posted && result.name == "Conservation"))
            titles.push_back(checks::invariant_title(result.name));
    return titles;
}

bool play_pending(Stepper& stepper) { return !is_quiet(stepper) && make_move(stepper, stepper.default_move()); }

void play_until_quiet(Stepper& stepper) {
    while (play_pending(stepper)) {
    }
}

void play_to_end(Stepper& stepper, Steps steps) {
    for (;;) {
        const auto next = stepper.default_move();
        if (next && next->kind == PlannedMove::Kind::step && steps == Steps::stop_before) return;
        if (!make_move(stepper, next)) return;
    }
}

base::Result<> play_until_event(Stepper& stepper, const std::string& filter, std::size_t first_event) {
    auto matcher = view::EventFilter::parse(filter, {});
    if (!matcher) return matcher.error();
    std::size_t seen = 0;
    const auto matches_up_to = [&](std::size_t end) {
        const auto begin = stepper.trace().begin();
        std::vector<events::Event> batch(begin + static_cast<std::ptrdiff_t>(seen), begin + static_cast<std::ptrdiff_t>(end));
        seen = end;
        return !matcher->select(std::move(batch)).empty();
    };
    matches_up_to(first_event);  // terms about a payment depend on its earlier events
    for (std::size_t made = 0; !matches_up_to(stepper.trace().size()); ++made) {
        const auto next = stepper.default_move();
        if (!next) return base::failed_precondition(msg("the run ends before an event matches \"%1\"", filter));
        if (made == until_moves_max || !make_move(stepper, next))
            return base::failed_precondition(msg("no event matches \"%1\" within %2 moves", filter, made));
    }
    return base::Ok{};
}

}  // namespace indoubt::lessons
