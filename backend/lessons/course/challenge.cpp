// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/challenge.h"

#include <algorithm>
#include <span>

#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/playback.h"
#include "verify/checks/invariant_names.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::lessons {

namespace {

using simulation::MoveRecord;
using simulation::PlannedMove;
using simulation::Stepper;

bool is_always_allowed(const MoveRecord& record) {
    const PlannedMove& move = record.offered.move;
    if (move.kind == PlannedMove::Kind::vote) return move.vote == events::Vote::none || move.vote == events::Vote::yes;
    if (move.kind == PlannedMove::Kind::report) return !record.offered.mistaken;
    return move.kind == PlannedMove::Kind::drop && !std::ranges::find(record.nodes, move.node, &simulation::NodeSituation::node)->up;
}

// A client's crash, restart or duplicate needs the same allowance as that of a node.
PlannedMove::Kind kind_to_allow(const PlannedMove& move) {
    using simulation::ClientAction;
    if (move.kind != PlannedMove::Kind::client) return move.kind;
    if (move.action == ClientAction::crash) return PlannedMove::Kind::crash;
    if (move.action == ClientAction::restart) return PlannedMove::Kind::restart;
    return move.action == ClientAction::duplicate ? PlannedMove::Kind::duplicate : move.kind;
}

// Makes the player's moves again, and fails at the first one that the challenge does not allow. `last_failure` is set to the number of
// moves up to the last one that has used an allowance.
base::Result<Stepper> replayed_within_the_rules(const Player& player, std::size_t& last_failure) {
    auto run = replayed(player.stepper().plan(), {});
    if (!run) return run;
    auto left = player.lesson().challenge->allowed;
    for (const MoveRecord& record : player.stepper().history()) {
        const PlannedMove& move = record.offered.move;
        const auto* restricted = std::ranges::find(restricted_moves, kind_to_allow(move), &RestrictedMove::kind);
        if (restricted != restricted_moves.end() && run->history().size() >= player.fixed_moves() && !is_always_allowed(record) &&
            run->default_move() != move) {
            const auto allowance = left.find(restricted->name);
            if (allowance == left.end() || move.lost > 0)
                return base::failed_precondition(msg("The challenge does not allow this move: %1", record.offered.description));
            if (allowance->second-- == 0)
                return base::failed_precondition(msg("The challenge allows no further move of this kind: %1", record.offered.description));
            last_failure = run->history().size() + 1;
        }
        if (const auto made = run->apply(move); !made) return made.error();
    }
    return run;
}

bool goal_holds_after(const Player& player, std::size_t count) {
    std::vector<PlannedMove> moves = moves_of(player.stepper());
    moves.resize(std::min(count, moves.size()));
    const auto run = replayed(player.stepper().plan(), moves);
    return run && std::ranges::all_of(run->judge(player.lesson().challenge->goal), &simulation::ExpectationResult::holds);
}

void repair_everything(Stepper& stepper) {
    for (const simulation::OfferedMove& offered : stepper.offered())
        if (kind_to_allow(offered.move) == PlannedMove::Kind::restart || offered.move.kind == PlannedMove::Kind::heal)
            (void)stepper.apply(offered.move);
    play_to_end(stepper, Steps::take);
}

}  // namespace

std::vector<Text> grade(const Player& player) {
    const Challenge& challenge = *player.lesson().challenge;
    std::size_t last_failure = player.fixed_moves();
    auto run = replayed_within_the_rules(player, last_failure);
    if (!run) return {run.error().message};
    play_to_end(*run, Steps::take);

    std::vector<Text> failures;
    for (const auto& result : run->judge(challenge.goal))
        if (!result.holds) failures.push_back(msg("failed expectation: %1; found: %2", result.text, result.found));
    if (!failures.empty()) failures.insert(failures.begin(), msg("The goal is not reached when the run is played to its end."));
    if (failures.empty() && challenge.immediately && !goal_holds_after(player, last_failure))
        return {msg("The failure comes too early. The goal is reached only after further moves, and not at once.")};
    if (!failures.empty() || std::ranges::any_of(challenge.goal, [](const auto& part) { return !part.violates.empty(); })) return failures;

    repair_everything(*run);
    for (const events::Event& event : run->trace())
        if (event.kind == events::EventKind::damage)
            failures.push_back(
                msg("After the recovery, %1 reports heuristic damage: a forced outcome contradicts the decision.", event.node.name()));
    for (const checks::CheckResult& invariant : run->invariants())
        if (!invariant.holds)
            failures.push_back(msg("After the recovery, this invariant is violated: %1", checks::invariant_title(invariant.name)));
    return failures;
}

std::string solution_text(const Player& player) {
    v1::Lesson::Solution head;
    head.set_challenge(player.lesson().name);
    std::string text =
        "# proto-file: proto/indoubt/v1/lesson.proto\n# proto-message: indoubt.v1.Lesson\nsolution {\n  " + head.Utf8DebugString();
    for (const PlannedMove& move : std::span(player.run()).subspan(player.fixed_moves())) text += "  " + simulation::move_line(move);
    return text + "}\n";
}

base::Result<Lesson> with_solution(Lesson challenge, const Lesson& solution) {
    const TextFile& file = solution.source->file;
    if (!challenge.challenge)
        return file.invalid({{"solution"}, {"challenge"}}, msg("the lesson \"%1\" is not a challenge", challenge.name));
    std::size_t number = 0;
    for (const auto& given : solution.source->message->solution().moves()) {
        const FieldPath path{{"solution"}, {"moves", number++}};
        if (challenge.pages.size() == lesson_moves_max) return file.invalid(path, move_limit_text());
        const auto move = simulation::move_of(challenge.scenario, given);
        if (!move) return file.invalid(path, move.error().message);
        challenge.pages.push_back({"move-" + std::to_string(number), {}, {}, {*move}, {}, {}});
    }
    challenge.previous.clear();
    challenge.next.clear();
    challenge.source = solution.source;
    return challenge;
}

}  // namespace indoubt::lessons
