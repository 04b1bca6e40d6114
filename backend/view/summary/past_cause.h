// SPDX-License-Identifier: GPL-3.0-or-later
// A node that was unavailable, a link that was cut, or a time in which the daemon did not run.
#pragma once
#include <utility>

#include "view/fold/rows.h"
#include "view/summary/range_summary.h"

namespace indoubt::summary {

struct PastCause : CauseTotal {
    view::Cause cause = {};            // an outage of the daemon is a node_down without a node
    std::int64_t no_majority_hlc = 0;  // from then on, no payment could be decided; 0: that never happened
};

inline CauseTotal total_of(const view::Cause& cause, Text text, std::int64_t until_hlc) {
    return {std::string(view::word(cause.kind)), cause.node, cause.peer, std::move(text), cause.since_hlc, until_hlc, {}, cause.rule};
}

}  // namespace indoubt::summary
