// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/scenario.h"

#include <algorithm>
#include <optional>

#include "base/bounded_read.h"
#include "base/charset.h"
#include "base/text.h"
#include "verify/simulation/scenario_plan.h"
#include "verify/simulation/scenario_run.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/stepper.h"

namespace indoubt::simulation {

namespace {

// An impossible move is skipped with a remark.
base::Result<Stepper> make_moves(const ScenarioPlan& plan, std::vector<std::string>& remarks) {
    auto stepper = Stepper::start(plan);
    for (std::size_t i = 0; stepper && i < plan.moves.size(); ++i) {
        const auto made = stepper.value().apply(plan.moves[i]);
        if (made) continue;
        if (made.error().code != base::ErrorCode::failed_precondition) return made.error();
        remarks.push_back("move " + std::to_string(i + 1) + " is not possible: " + made.error().message.english());
    }
    if (!stepper || !plan.play_on) return stepper;
    while (const auto move = stepper->default_move())
        if (const auto made = stepper.value().apply(*move); !made) return made.error();
    return stepper;
}

// Both kinds of scenario run twice, for the determinism check.
base::Result<ScenarioResult> run_by_hand(const ScenarioPlan& plan) {
    std::vector<std::string> impossible, repeated;
    const auto stepper = make_moves(plan, impossible), again = make_moves(plan, repeated);
    if (!stepper) return stepper.error();
    if (!again) return again.error();
    ScenarioResult result = stepper->result(trace_hash(again->trace()));
    result.remarks.insert(result.remarks.end(), impossible.begin(), impossible.end());
    if (!impossible.empty()) result.failed_move = impossible.back();
    return result;
}

base::Result<ScenarioResult> run_in_time(const ScenarioPlan& plan) {
    ScenarioRun first(plan), again(plan);
    for (ScenarioRun* run : {&first, &again}) {
        if (auto opened = run->open(); !opened) return opened.error();
        if (auto played = run->play(); !played) return played.error();
    }
    return first.result(plan.expectations, trace_hash(again.world().trace()));
}

}  // namespace

base::Result<ScenarioResult> run_scenario(std::string_view textproto, const std::string& name, const ScenarioOptions& options) {
    const auto plan = parse_scenario(textproto, name, options);
    if (!plan) return plan.error();
    return plan->setup.by_hand ? run_by_hand(*plan) : run_in_time(*plan);
}

base::Result<ScenarioResult> run_scenario_file(const std::string& path, const ScenarioOptions& options) {
    constexpr std::size_t scenario_bytes_max = std::size_t{4} << 20;
    const auto bytes = base::read_file(path, scenario_bytes_max);
    if (!bytes) return bytes.error();
    const auto text = base::decode_unicode(*bytes);
    if (!text) return base::invalid_argument(msg("%1: %2", path, text.error().message));
    return run_scenario(*text, path.substr(path.find_last_of('/') + 1), options);
}

bool ScenarioResult::good() const {
    const auto as_expected = [&](const checks::CheckResult& check) { return check.holds || std::ranges::count(expected_violations, check.name) > 0; };
    return std::ranges::all_of(invariants, as_expected) &&
           std::all_of(expectations.begin(), expectations.end(), [](const auto& expectation) { return expectation.holds; });
}

}  // namespace indoubt::simulation
