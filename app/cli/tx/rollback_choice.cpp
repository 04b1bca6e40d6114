// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/rollback_choice.h"

#include <cstdio>

#include "base/reason_code.h"
#include "cli/common/confirm.h"

namespace indoubt::cli {

void add_rollback_options(CLI::App& command, events::AfterRollback& chosen) {
    auto* cancel = command.add_flag_callback(
        "--cancel", [&chosen] { chosen = events::AfterRollback::cancel; },
        "also cancel the payment permanently, which requires --reason; a standing order continues");
    command
        .add_flag_callback(
            "--attempt-only", [&chosen] { chosen = events::AfterRollback::attempt_only; },
            "end only this attempt, so that the payment may be tried again")
        ->excludes(cancel);
}

std::optional<events::AfterRollback> choose_after_rollback(Context& context, events::AfterRollback given, const view::WholeOutcome& preview,
                                                           bool is_abort) {
    using enum events::AfterRollback;
    if (given != unspecified || preview.next_attempt == view::NextAttempt::no_choice) return given;
    if (can_answer(context)) {
        std::fflush(stdout);
        tell("{}\nType c to cancel permanently, or a to end only the attempt: ", preview.next_attempt_text);
        const std::string answer = typed_answer();
        if (answer == "c" || answer == "a") return answer == "c" ? cancel : attempt_only;
        context.message("Nothing was done.");
        context.fail_expectation();
        return std::nullopt;
    }
    if (preview.next_attempt == view::NextAttempt::scheduled && !is_abort) {
        context.fail(base::invalid_argument("the schedule may pay it again by itself; add --cancel or --attempt-only. Nothing was done",
                                            base::ReasonCode::choice_required));
        return std::nullopt;
    }
    context.message("This ends only the attempt. " + preview.next_attempt_text + " See `indoubtctl payment cancel`.");
    return unspecified;
}

}  // namespace indoubt::cli
