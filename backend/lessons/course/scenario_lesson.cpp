// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a lesson of a scenario file: a page for its description, and then a page for each move up to the end of the run.
#include <algorithm>

#include "base/utf8.h"
#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/playback.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::lessons {

namespace {

bool sends_for_payment(const events::Event& event) { return event.kind == events::EventKind::send && !event.xid.empty(); }

// The stepper takes a step only when nothing is pending, but a timed scenario may cut a link in the middle of a payment. So each step is
// taken after as many messages as the run in virtual time has sent by then.
void take_timed_steps(simulation::Stepper& stepper, const v1::Scenario& scenario) {
    const auto& steps = stepper.plan().steps;
    const auto pays = std::ranges::find_if(steps, [](const auto& step) { return std::holds_alternative<events::PaymentPtr>(step.act); });
    std::string text;
    google::protobuf::TextFormat::PrintToString(scenario, &text);
    const auto timed = simulation::run_scenario(text, stepper.plan().name);
    if (!timed || pays == steps.end()) return;
    const auto submit = std::ranges::find(timed->trace, events::EventKind::submit, &events::Event::kind);
    if (submit == timed->trace.end()) return;

    simulation::PlannedMove next_step;
    next_step.kind = simulation::PlannedMove::Kind::step;
    for (const simulation::PlannedStep& step : steps) {
        if (step.at_ns == 0) continue;
        const std::int64_t due_ns = submit->at_ns - pays->at_ns + step.at_ns;
        const auto sent =
            std::ranges::count_if(timed->trace, [&](const auto& event) { return sends_for_payment(event) && event.at_ns < due_ns; });
        bool overdue = false;
        while (!overdue && play_pending(stepper)) overdue = std::ranges::count_if(stepper.trace(), sends_for_payment) > sent;
        if (overdue)
            stepper.rewind(stepper.history().size() - 1);
        else
            play_to_end(stepper, Steps::stop_before);
        if (stepper.history().size() >= lesson_moves_max || !stepper.apply(next_step)) return;
    }
}

}  // namespace

base::Result<Lesson> lesson_of_scenario(const v1::Scenario& scenario, const TextFile& file, const std::string& name) {
    for (const auto& [field, text] : {std::pair{"name", &scenario.name()}, {"story", &scenario.story()}})
        if (!base::valid_utf8(*text))
            return file.invalid({{field}}, msg("\"%1\" contains an escape sequence that is not valid UTF-8", field));
    if (static_cast<std::size_t>(scenario.moves_size()) >= lesson_moves_max)
        return file.invalid({{"moves", lesson_moves_max - 1}}, move_limit_text());
    simulation::ScenarioElement wrong;
    const auto plan = simulation::plan_of(scenario, name, {}, &wrong);
    if (!plan) return file.invalid({{wrong.field, static_cast<std::size_t>(std::max(wrong.index, 0))}}, plan.error().message);
    auto stepper = simulation::Stepper::start(*plan);
    if (!stepper) return base::Error{stepper.error().code, file.locate({}, stepper.error().message)};
    for (std::size_t i = 0; i < plan->moves.size(); ++i)
        if (const auto made = stepper->apply(plan->moves[i]); !made)
            return base::failed_precondition(file.locate({{"moves", i}}, msg("impossible move: %1", made.error().message)));
    if (plan->moves.empty() && !plan->stepwise) take_timed_steps(*stepper, scenario);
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
