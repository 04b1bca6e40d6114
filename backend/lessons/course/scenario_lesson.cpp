// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a lesson of a scenario file: a page for its story, and then a page for each move up to the end of the run.
#include <algorithm>

#include "base/utf8.h"
#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/playback.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::lessons {

base::Result<Lesson> lesson_of_scenario(const v1::Scenario& scenario, const TextFile& file, const std::string& name) {
    for (const auto& [field, text] : {std::pair{"name", &scenario.name()}, {"story", &scenario.story()}})
        if (!base::valid_utf8(*text))
            return file.invalid({{field}}, msg("\"%1\" contains an escape sequence that is not valid UTF-8", field));
    if (static_cast<std::size_t>(scenario.moves_size()) >= lesson_moves_max)
        return file.invalid({{"moves", lesson_moves_max - 1}}, msg("a lesson can have at most %1 pages and %1 moves", lesson_moves_max));
    simulation::ScenarioElement wrong;
    const auto plan = simulation::plan_of(scenario, name, {}, &wrong);
    if (!plan) return file.invalid({{wrong.field, static_cast<std::size_t>(std::max(wrong.index, 0))}}, plan.error().message);
    auto stepper = simulation::Stepper::start(*plan);
    if (!stepper) return base::Error{stepper.error().code, file.locate({}, stepper.error().message)};
    for (std::size_t i = 0; i < plan->moves.size(); ++i)
        if (const auto made = stepper->apply(plan->moves[i]); !made)
            return base::failed_precondition(file.locate({{"moves", i}}, msg("impossible move: %1", made.error().message)));
    play_to_end(*stepper, Steps::take);

    Lesson lesson;
    lesson.name = name;
    lesson.title = plan->name;
    lesson.summary = plan->story;
    lesson.language = "en";
    lesson.scenario = *plan;
    lesson.pages.push_back({"start", plan->story.empty() ? plan->name : plan->story, {}, {}, {}, {}});
    auto message = std::make_shared<v1::Lesson>();
    message->add_pages();
    const std::vector<simulation::PlannedMove> moves = moves_of(*stepper);
    // The expectations of a scenario without moves describe a run in virtual time, which only `simulate` makes.
    const std::size_t judged_after = plan->play_on ? moves.size() : plan->moves.size();
    for (std::size_t i = 0; i < moves.size() && lesson.pages.size() < lesson_moves_max; ++i) {
        // A sync shares the page of the move that wrote the record, unless the scenario's expectations lie between them.
        if (moves[i].kind != simulation::PlannedMove::Kind::sync || i == 0 || i == judged_after) {
            lesson.pages.push_back({"move-" + std::to_string(i + 1), {}, {}, {}, {}, {}});
            message->add_pages();
        }
        lesson.pages.back().moves.push_back(moves[i]);
        if (i + 1 != judged_after) continue;
        lesson.pages.back().expectations = plan->expectations;
        *message->mutable_pages()->rbegin()->mutable_expect() = scenario.expect();
    }
    lesson.source = std::make_shared<const LessonSource>(LessonSource{file, std::move(message), true});
    return lesson;
}

}  // namespace indoubt::lessons
