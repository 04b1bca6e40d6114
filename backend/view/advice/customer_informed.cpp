// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/customer_informed.h"

#include <algorithm>

#include "events/approval.h"

namespace indoubt::advice {

namespace {

// Who has to wait for a second person has told the customer when they asked, not when the other one approved.
std::int64_t written_hlc(const view::GivenOrder& order, const std::vector<view::GivenOrder>& orders) {
    const events::Approved approved = events::approved_of(order.reason);
    if (approved.by.empty()) return order.hlc;
    std::int64_t asked = 0;
    for (const view::GivenOrder& one : orders)
        if (one.hlc <= order.hlc && one.actor == order.actor && one.reason == approved.why && events::asked_of(one.action))
            asked = std::max(asked, one.hlc);
    return asked ? asked : order.hlc;
}

}  // namespace

std::optional<CustomerInformed> last_informed(const std::vector<view::GivenOrder>& orders) {
    std::optional<CustomerInformed> last;
    for (const view::GivenOrder& order : orders) {
        auto sentences = events::informed_by(order.action, order.reason);
        if (sentences.empty()) continue;
        const std::int64_t hlc = written_hlc(order, orders);
        if (!last || hlc >= last->hlc) last = CustomerInformed{order.actor, hlc, std::move(sentences)};
    }
    return last;
}

}  // namespace indoubt::advice
