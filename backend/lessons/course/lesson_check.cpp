// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/lesson_check.h"

#include <algorithm>

#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/challenge.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/player.h"
#include "verify/simulation/seed.h"

namespace indoubt::lessons {

namespace {

bool expects_violation(const Lesson& lesson, const std::string& invariant) {
    return std::ranges::any_of(lesson.pages, [&](const Page& page) {
        return std::ranges::any_of(page.expectations, [&](const auto& expectation) { return expectation.violates == invariant; });
    });
}

FieldPath path_of_fault(const Lesson& lesson, const std::string& fault) {
    const auto& steps = lesson.scenario.source->steps();
    const auto step = std::find_if(steps.begin(), steps.end(), [&](const auto& given) {
        const auto rule = runtime::parse_fault(given.fault());
        return rule && rule->text == fault;
    });
    return {{"scenario"}, {"steps", static_cast<std::size_t>(step - steps.begin())}};
}

}  // namespace

base::Result<LessonCheck> check_lesson(const Lesson& lesson) {
    auto player = Player::start(lesson);
    if (!player) return player.error();
    const simulation::Stepper& stepper = player->stepper();
    LessonCheck check;
    std::vector<std::size_t> page_of_event;
    std::size_t described = 0;
    for (std::size_t i = 0; i < lesson.pages.size(); ++i) {
        player->go_to(i);
        page_of_event.resize(stepper.trace().size(), i);
        CheckedPage& page = check.pages.emplace_back();
        page.caption = player->caption();
        for (; described < stepper.history().size(); ++described) page.moves.push_back(stepper.history()[described].offered.description);
        const auto& expectations = lesson.pages[i].expectations;
        for (std::size_t k = 0; k < expectations.size(); ++k)
            for (const auto& result : stepper.judge({expectations[k]})) {
                page.expectations.push_back(result);
                if (result.holds) continue;
                const Text cause = msg("failed expectation: %1; found: %2", result.text, result.found);
                check.failures.push_back(locate(lesson, {{"pages", i}, {"expect", k}}, cause));
            }
    }
    check.graded = lesson.source && lesson.source->message->has_solution();
    if (check.graded)
        for (const Text& failure : grade(*player)) check.failures.push_back(locate(lesson, {}, failure));
    for (const auto& invariant : stepper.invariants()) {
        if (invariant.holds) continue;
        check.violated.push_back(invariant.name);
        if (check.graded || expects_violation(lesson, invariant.name)) continue;
        std::size_t page = lesson.pages.size() - 1;
        for (std::size_t i = 0; i < page_of_event.size(); ++i)
            if (stepper.trace()[i].ref() == invariant.event) page = page_of_event[i];
        check.failures.push_back(locate(lesson, {{"pages", page}}, msg("unexpected violation of %1: %2", invariant.name, invariant.why)));
    }
    for (const std::string& fault : stepper.unfired_faults())
        if (!lesson.challenge)
            check.failures.push_back(locate(lesson, path_of_fault(lesson, fault), msg("the fault \"%1\" never fired", fault)));
    check.trace_hash = simulation::trace_hash(stepper.trace());
    return check;
}

}  // namespace indoubt::lessons
