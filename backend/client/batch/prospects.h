// SPDX-License-Identifier: GPL-3.0-or-later
// Of the payments of a cause, how many can be ended and by what. The rule that groups a selection (summary.h) judges each, so that a cause
// and the selection of its payments say the same. Any thread.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "view/fold/view.h"

namespace indoubt::batch {

struct Prospects {
    std::size_t safe = 0, safe_after_one_step = 0;  // there is an order for each
    std::size_t undetermined = 0, out_of_reach = 0, claimed = 0, one_by_one = 0, over = 0;
    // Of the safe ones: a record proves the outcome, and an order can pass it on. It goes to each branch by itself, so no link that is cut
    // holds it up.
    std::size_t deliverable = 0;
    // Of the undetermined ones: no answer may ever tell how they end.
    std::size_t for_a_person = 0;
    // Of the claimed ones. A claim changes who acts, and not what is known.
    std::size_t claimed_undetermined = 0, claimed_for_a_person = 0;
    std::size_t forced_at_risk = 0;  // claimed or not: whoever comes back may contradict what was forced

    // To pass on what is decided is the step that helps most of those for which there is one.
    bool deliver_first() const { return deliverable > 0 && deliverable >= safe_after_one_step + (safe - deliverable); }
};
// `actor`: who would order it; what somebody else has claimed is left to them.
Prospects prospects_of(const view::View& view, const std::vector<base::Xid>& payments, const std::string& actor);

}  // namespace indoubt::batch
