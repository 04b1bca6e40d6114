// SPDX-License-Identifier: GPL-3.0-or-later
// Counts how many payments of a cause can be resolved, and by which action. It classifies each as summary.h does, so a cause and a
// selection of its payments show the same figures. Any thread.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::batch {

struct Prospects {
    std::size_t safe = 0, safe_after_one_step = 0;  // an operator action applies to each of these
    std::size_t undetermined = 0, out_of_reach = 0, claimed = 0, one_by_one = 0, over = 0;
    // Safe payments whose outcome is proved by a record and can be delivered. Delivery goes directly to each branch, so a cut link does not
    // block it.
    std::size_t deliverable = 0;
    // Undetermined payments whose outcome may never be learned from any node.
    std::size_t for_a_person = 0;
    // The same counts among claimed payments. A claim changes who acts, not what is known.
    std::size_t claimed_undetermined = 0, claimed_for_a_person = 0;
    std::size_t forced_at_risk = 0;  // claimed or not: a node that returns may contradict the forced outcome

    // Whether delivering logged decisions is the action that resolves the most payments.
    bool deliver_first() const { return deliverable > 0 && deliverable >= safe_after_one_step + (safe - deliverable); }
};
// `actor` is the operator who would act. Payments claimed by another operator are left to that operator.
Prospects prospects_of(const view::View& view, const std::vector<base::Xid>& payments, const std::string& actor);

}  // namespace indoubt::batch
