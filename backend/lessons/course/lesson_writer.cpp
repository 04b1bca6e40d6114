// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/lesson_writer.h"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/playback.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::lessons {

namespace {

void write_page(const Page& page, v1::Lesson::Page& out) {
    out.set_id(page.id);
    for (const auto& move : page.moves) *out.add_moves() = simulation::message_of(move);
    out.set_until(page.until);
    out.set_say(page.say);
    if (!page.question) return;
    out.mutable_question()->set_ask(page.question->ask);
    for (const Answer& answer : page.question->answers) {
        auto* written = out.mutable_question()->add_answers();
        written->set_text(answer.text);
        written->set_correct(answer.correct);
        written->set_why(answer.why);
    }
}

struct SavedRun {
    v1::Scenario scenario;
    std::vector<std::optional<simulation::PlannedMove>> moves;  // one for each move of the run; none: it is left out
    std::vector<checks::CheckResult> invariants;
};

// The run without the faults that have not fired, and without the moves that only added or removed them. None: no fault can be left out.
std::optional<SavedRun> without_unfired_faults(const simulation::ScenarioPlan& plan, const simulation::Stepper& run) {
    using Kind = simulation::PlannedMove::Kind;
    std::vector<std::string> unfired = run.unfired_faults();
    if (unfired.empty()) return {};
    std::vector<v1::Scenario::Step> steps(plan.source->steps().begin(), plan.source->steps().end());
    std::ranges::stable_sort(steps, {}, &v1::Scenario::Step::at_ms);
    std::vector<bool> kept(steps.size(), true);
    for (std::size_t i = steps.size(); i-- > 0;) {  // of two equal rules, the earlier one fires first
        const auto rule = runtime::parse_fault(steps[i].fault());
        const auto found = rule ? std::ranges::find(unfired, rule->text) : unfired.end();
        kept[i] = found == unfired.end();
        if (!kept[i]) unfired.erase(found);
    }
    SavedRun saved{*plan.source, {}, {}};
    saved.scenario.clear_steps();
    for (std::size_t i = 0; i < steps.size(); ++i)
        if (kept[i]) *saved.scenario.add_steps() = steps[i];

    const auto shorter = simulation::plan_of(saved.scenario, plan.name, {});
    if (!shorter) return {};
    auto replay = simulation::Stepper::start(*shorter);
    if (!replay) return {};
    auto next_step = static_cast<std::size_t>(std::ranges::count(steps, 0, &v1::Scenario::Step::at_ms));
    for (const simulation::PlannedMove& move : moves_of(run)) {
        const bool wanted = move.kind != Kind::step || kept.at(next_step++);
        const bool made = wanted && replay->apply(move).ok();
        if (wanted && !made && move.kind != Kind::heal) return {};
        saved.moves.push_back(made ? std::optional(move) : std::nullopt);
    }
    saved.invariants = replay->invariants();
    return saved;
}

SavedRun run_to_save(const simulation::ScenarioPlan& plan, const simulation::Stepper& run) {
    if (auto saved = without_unfired_faults(plan, run)) return std::move(*saved);
    const std::vector<simulation::PlannedMove> moves = moves_of(run);
    return {*plan.source, {moves.begin(), moves.end()}, run.invariants()};
}

// A page that has lost a move lists its other moves, because its `until` may no longer end at the same point.
Page page_to_save(Page page, std::span<const std::optional<simulation::PlannedMove>> moves, const std::string& title) {
    if (page.moves.empty() && page.until.empty() && page.say.empty()) page.say = title;  // a blank stepper
    if (std::ranges::all_of(moves, [](const auto& move) { return move.has_value(); })) return page;
    page.until.clear();
    page.moves.clear();
    for (const auto& move : moves)
        if (move) page.moves.push_back(*move);
    if (page.moves.empty() && page.say.empty()) page.say = title;
    return page;
}

void expect_violations(const std::vector<checks::CheckResult>& invariants, v1::Lesson& out) {
    std::set<std::string> expected;
    for (const auto& page : out.pages())
        for (const auto& expectation : page.expect()) expected.insert(expectation.violates());
    for (const checks::CheckResult& invariant : invariants)
        if (!invariant.holds && !expected.contains(invariant.name))
            out.mutable_pages()->rbegin()->add_expect()->set_violates(invariant.name);
}

}  // namespace

std::string write_lesson(const Lesson& lesson, std::span<const std::size_t> page_ends, const simulation::Stepper& run) {
    const SavedRun saved = run_to_save(lesson.scenario, run);
    v1::Lesson out;
    out.set_title(lesson.title);
    out.set_summary(lesson.summary);
    out.set_cites(lesson.cites);
    out.set_suspicion(lesson.suspicion);
    out.set_minutes(lesson.minutes);
    out.set_compare_with(lesson.compare_with);
    out.set_explored(!lesson.scenario.moves.empty() && !lesson.scenario.stepwise);
    v1::Scenario& scenario = *out.mutable_scenario();
    scenario = saved.scenario;
    scenario.set_name(lesson.scenario.name);
    scenario.clear_moves();
    scenario.clear_expect();
    scenario.clear_stepwise();
    scenario.clear_play_on();

    std::set<std::string> ids;
    std::size_t written = 0;
    for (std::size_t i = 0; i < page_ends.size(); ++i) {
        v1::Lesson::Page& page = *out.add_pages();
        write_page(page_to_save(lesson.pages[i], std::span(saved.moves).subspan(written, page_ends[i] - written), lesson.title), page);
        written = page_ends[i];
        if (!lesson.pages[i].expectations.empty() && lesson.source)
            for (const auto& expectation : lesson.source->message->pages(static_cast<int>(i)).expect())
                if (why_not_judged(expectation).empty()) *page.add_expect() = expectation;  // a scenario file may have others
        ids.insert(page.id());
    }
    if (page_ends.empty()) write_page({"start", lesson.title, {}, {}, {}, {}}, *out.add_pages());
    std::size_t number = 0;
    for (const auto& move : std::span(saved.moves).subspan(written)) {
        if (!move) continue;
        std::string id;
        do id = "move-" + std::to_string(++number);
        while (ids.contains(id));
        write_page({id, {}, {}, {*move}, {}, {}}, *out.add_pages());
    }
    expect_violations(saved.invariants, out);

    google::protobuf::TextFormat::Printer printer;
    printer.SetUseUtf8StringEscaping(true);
    std::string text;
    printer.PrintToString(out, &text);
    return "# proto-file: proto/indoubt/v1/lesson.proto\n# proto-message: indoubt.v1.Lesson\n" + text;
}

}  // namespace indoubt::lessons
