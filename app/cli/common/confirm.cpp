// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/confirm.h"

#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <string_view>

#include "base/bounded_read.h"

namespace indoubt::cli {

namespace {

volatile std::sig_atomic_t g_stop_signal = 0;

void note_stop_signal(int signal) {
    std::signal(signal, SIG_DFL);
    g_stop_signal = signal;
    constexpr std::string_view text = "\nStopping after the actions in progress; interrupt again to exit now.\n";
    (void)!::write(STDERR_FILENO, text.data(), text.size());
}

}  // namespace

bool can_answer(const Context& context) { return !context.json && ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1; }

std::string typed_answer() {
    constexpr std::size_t answer_bytes_max = 4096;
    const auto answer = base::read_line(STDIN_FILENO, "standard input", answer_bytes_max);
    return answer ? *answer : "";
}

bool says_yes(const std::string& question) {
    tell("{}? y/N ", question);
    const std::string answer = typed_answer();
    return answer == "y" || answer == "Y" || answer == "yes";
}

bool confirmed(Context& context, bool yes, const std::string& intention, const std::string& to_type) {
    if (yes) return true;
    std::fflush(stdout);  // the preview comes first
    if (!can_answer(context)) {
        context.message(intention + ": nothing has been done yet. Add --yes to proceed.");
        context.exit_code = exit_bad_input;
        return false;
    }
    if (!to_type.empty()) tell("{}? Type {} to confirm: ", intention, to_type);
    if (to_type.empty() ? says_yes(intention) : typed_answer() == to_type) return true;
    context.message("Cancelled; nothing was done.");
    context.fail_expectation();
    return false;
}

void stop_on_signal() {
    for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, note_stop_signal);
}

int stop_signal() { return g_stop_signal; }

}  // namespace indoubt::cli
