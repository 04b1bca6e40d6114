// SPDX-License-Identifier: GPL-3.0-or-later
// The selection of a bulk action by a list of keys, references or XIDs.
#pragma once
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

// `names` and the lines of the file `list`, where "-" is the standard input. It fails if there are none, or too many.
base::Result<std::vector<std::string>> with_listed_names(std::vector<std::string> names, const std::string& list);

// Returns a filter for exactly the payments with those names. It fails if one name is unknown or ambiguous. `key` is that of the action.
base::Result<std::string> filter_of_named(const Context& context, client::OperatorClient& client, std::vector<std::string> names,
                                          const std::string& list, const std::string& key);

}  // namespace indoubt::cli
