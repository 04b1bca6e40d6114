// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the accounts of a request to open accounts that will not be what the caller expects.
#pragma once
#include <string>
#include <vector>

#include "view/fold/view.h"

namespace indoubt::operators {

struct OpeningWarning {
    enum class Kind : std::uint8_t {
        other_holder = 1,
        other_node,
        other_settings,
        zero_limit,
        contradicted,
        unchecked
    };  // as in operator.proto
    Kind kind = Kind::other_holder;
    std::string account;
    std::vector<std::string> fields;
    Text text;
};

struct OpeningWarnings {
    std::vector<OpeningWarning> listed;  // sorted by kind, and limited in number
    std::uint64_t count = 0;
};

// `view` is from before the opening. `others` are listed and counted with the warnings that it finds.
OpeningWarnings opening_warnings(const view::View& view, base::NodeId node, const std::vector<events::AccountLine>& lines,
                                 const std::vector<OpeningWarning>& others = {});

}  // namespace indoubt::operators
