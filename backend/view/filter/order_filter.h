// SPDX-License-Identifier: GPL-3.0-or-later
// The filter language applied to operator actions. `by:`, `at:`, `since:`, `reason:` and `is:refused` test the action itself, `node:` tests
// the node that logged it or that it targeted, and free text searches all of its text. Every other term tests its payment.
#pragma once
#include <functional>
#include <optional>
#include <string_view>

#include "events/event.h"
#include "view/filter/filter.h"
#include "view/fold/given_order.h"

namespace indoubt::view {

// The operator action in a record; empty if there is none (events/order_record.h). The payment's name is set if the record has it.
std::optional<GivenOrder> given_order(const events::Event& event);
// The node that the action concerns; empty if there is none, or several. An action on a node is logged by another node, and its text names
// the target. An action on a payment or an account concerns the node that logged it.
base::NodeId node_of(const GivenOrder& order);
// The action was rejected because it was not permitted or not possible; its reason says why.
bool is_refused(const GivenOrder& order);

class OrderFilter {
  public:
    // Returns the current state of its payment; null if it has none or it is unknown. Called only if a term needs it.
    using Payment = std::function<TransactionPtr()>;
    static base::Result<OrderFilter> parse(std::string_view text);
    bool empty() const { return m_filter.empty(); }
    bool matches(const GivenOrder& order, const Payment& payment, const FilterContext& context) const;
    // Matches the payments that one of the filter's text terms matches, such as a reference or a party. Empty if there is no such term.
    Filter quoted_payments() const;

  private:
    Filter m_filter;
};

}  // namespace indoubt::view
