// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/customer_informed.h"

#include <algorithm>

namespace indoubt::advice {

namespace {

// Who has to wait for a second person has told the customer when they asked, not when the other one approved.
std::int64_t written_hlc(const view::GivenOrder& order, const std::vector<view::GivenOrder>& orders) {
    if (order.facts.approved_by.empty()) return order.hlc;
    std::int64_t asked = 0;
    for (const view::GivenOrder& one : orders)
        if (one.hlc <= order.hlc && one.actor == order.actor && one.facts.kind == events::NoteKind::request &&
            one.facts.comment == order.facts.comment && one.facts.informed == order.facts.informed)
            asked = std::max(asked, one.hlc);
    return asked ? asked : order.hlc;
}

}  // namespace

std::optional<CustomerInformed> last_informed(const std::vector<view::GivenOrder>& orders) {
    std::optional<CustomerInformed> last;
    for (const view::GivenOrder& order : orders) {
        if (order.facts.informed.empty()) continue;
        const std::int64_t hlc = written_hlc(order, orders);
        if (!last || hlc >= last->hlc) last = CustomerInformed{order.actor, hlc, order.facts.informed};
    }
    return last;
}

}  // namespace indoubt::advice
