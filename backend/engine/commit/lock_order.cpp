// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/lock_order.h"

#include <tuple>

namespace indoubt::commit {

std::size_t sort_by_lock_order(const events::ClusterShape& shape, const events::Payment& payment, std::vector<events::Enrolled>& enrolled) {
    const auto is_external = [&](const events::Enrolled& branch) { return shape.has_external_accounts(branch.node); };
    if (std::ranges::none_of(enrolled, is_external)) return 0;
    const auto may_wait = [&](const events::Enrolled& branch) {
        const auto locks = [&](const events::Leg& leg) { return leg.node == branch.node && !events::gives(leg.kind); };
        return is_external(branch) || std::ranges::any_of(payment.legs, locks);
    };
    std::ranges::sort(enrolled, {},
                      [&](const events::Enrolled& branch) { return std::tuple(!is_external(branch), !may_wait(branch), branch.node); });
    return static_cast<std::size_t>(std::ranges::count_if(enrolled, may_wait));
}

}  // namespace indoubt::commit
