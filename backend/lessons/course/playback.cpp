// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/playback.h"

#include <algorithm>
#include <optional>

#include "lessons/course/lesson.h"
#include "view/filter/event_filter.h"

namespace indoubt::lessons {

namespace {

using simulation::PlannedMove;
using simulation::Stepper;

// Enough for a Raft election or a Paxos takeover among heartbeats and inquiries.
constexpr std::size_t idle_moves_max = 200;
constexpr std::size_t until_moves_max = 500;

bool make_move(Stepper& stepper, const std::optional<PlannedMove>& move) {
    return move && stepper.history().size() < lesson_moves_max && stepper.apply(*move).ok();
}

// What the class would see change in the heads of the lanes.
std::vector<int> visible_state(const Stepper& stepper) {
    std::vector<int> state;
    for (const auto& node : stepper.situation().nodes) {
        state.insert(state.end(), {node.up, node.leader});
        for (const auto& payment : node.payments)
            state.insert(state.end(), {static_cast<int>(payment.progress), payment.blocked, static_cast<int>(payment.heuristic)});
    }
    return state;
}

// The armed timer that has not fired for the longest time.
std::optional<PlannedMove> longest_waiting_timer(const Stepper& stepper) {
    const auto& history = stepper.history();
    std::optional<PlannedMove> timer;
    std::ptrdiff_t longest = -1;
    for (const auto& offer : stepper.offered()) {
        if (offer.move.kind != PlannedMove::Kind::timer) continue;
        const auto fired =
            std::find_if(history.rbegin(), history.rend(), [&](const auto& made) { return made.offered.move == offer.move; });
        if (fired - history.rbegin() <= longest) continue;
        longest = fired - history.rbegin();
        timer = offer.move;
    }
    return timer;
}

}  // namespace

std::vector<PlannedMove> moves_of(const Stepper& stepper) {
    std::vector<PlannedMove> moves;
    for (const auto& record : stepper.history()) moves.push_back(record.offered.move);
    return moves;
}

bool is_quiet(const Stepper& stepper) {
    const auto next = stepper.default_move();
    return !next || next->kind == PlannedMove::Kind::timer || next->kind == PlannedMove::Kind::step;
}

bool play_pending(Stepper& stepper) { return !is_quiet(stepper) && make_move(stepper, stepper.default_move()); }

void play_until_quiet(Stepper& stepper) {
    while (play_pending(stepper)) {
    }
}

void play_to_end(Stepper& stepper, Steps steps) {
    constexpr std::size_t not_idle = lesson_moves_max + 1;
    std::size_t idle_from = not_idle;  // the first timer since the last visible change
    std::vector<int> state = visible_state(stepper);
    for (;;) {
        const std::size_t made = stepper.history().size();
        auto next = stepper.default_move();
        if (next && next->kind == PlannedMove::Kind::step && steps == Steps::leave) next = longest_waiting_timer(stepper);
        if (next && next->kind == PlannedMove::Kind::timer) idle_from = std::min(idle_from, made);
        if (next && made > idle_from + idle_moves_max) {
            stepper.rewind(idle_from);
            if (steps == Steps::leave) return;
            next = PlannedMove{};
            next->kind = PlannedMove::Kind::step;
        }
        if (!make_move(stepper, next)) return;
        std::vector<int> now = visible_state(stepper);
        if (now != state || next->kind == PlannedMove::Kind::step) idle_from = not_idle;
        state = std::move(now);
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
