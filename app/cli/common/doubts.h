// SPDX-License-Identifier: GPL-3.0-or-later
// How the command line takes the answer to a doubt: by its option, or by a question at a terminal. `--yes` answers none.
#pragma once
#include "base/doubt.h"
#include "cli/common/context.h"

namespace indoubt::cli {

void add_doubt_options(CLI::App& command, Context& context, std::initializer_list<base::DoubtKind> kinds);

// Returns false unless a person at a terminal answers yes.
bool ask_doubt(const Context& context, base::DoubtKind kind, const std::vector<Text>& evidence);

// Returns false, after Context::fail(), if neither the option nor a person answers it. `other_way` is a sentence.
bool is_answered(Context& context, const base::Doubt& doubt, const std::string& other_way = {}, Json details = Json::object());

Json doubt_json(base::DoubtKind kind);  // members for an error object
Json doubt_name(std::optional<base::DoubtKind> kind);
// Prints one line for each kind: how many rows it has stopped, and its option.
void say_doubt_counts(const std::map<base::DoubtKind, std::size_t>& counts);

}  // namespace indoubt::cli
