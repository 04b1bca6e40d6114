// SPDX-License-Identifier: GPL-3.0-or-later
// Shared by bulk commands: they ask for confirmation once, and Ctrl+C stops them between two actions.
#pragma once
#include <string>

#include "cli/common/context.h"

namespace indoubt::cli {

bool can_answer(const Context& context);     // a person is at a terminal, and the output is not JSON
std::string typed_answer();                  // one line from the terminal
bool says_yes(const std::string& question);  // at a terminal
// `intention` is a sentence without final punctuation. Unless `yes` is set, asks for confirmation. On false, the message and the exit code
// are set. If `to_type` is given, that text is the only answer that confirms.
bool confirmed(Context& context, bool yes, const std::string& intention, const std::string& to_type = {});

// From now on, the first SIGINT or SIGTERM only sets stop_signal(), and the second one ends the program.
void stop_on_signal();
int stop_signal();  // 0: none has arrived

}  // namespace indoubt::cli
