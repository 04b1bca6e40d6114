// SPDX-License-Identifier: GPL-3.0-or-later
// The language of all lists for what people have ordered: `by:`, `at:`, `since:`, `reason:` and `is:refused` ask of the order itself,
// `node:` of whose log has it or which node it was done to, free text of everything that it says; everything else asks of its payment.
#pragma once
#include <functional>
#include <optional>
#include <string_view>

#include "events/event.h"
#include "view/filter/filter.h"
#include "view/fold/given_order.h"

namespace indoubt::view {

// What a record says of an order; nothing: it tells none (events/order_record.h). Its payment is known by name where the record knows it.
std::optional<GivenOrder> given_order(const events::Event& event);
// Which node it concerns. What is done to a node stands in another's log, and its words name the node; an order for a payment or an
// account is of the node that wrote it down. Empty: of none, or of several.
base::NodeId node_of(const GivenOrder& order);
// Somebody wanted it, and was not allowed to, or it was not possible; the reason says why.
bool is_refused(const GivenOrder& order);

class OrderFilter {
  public:
    // How its payment stands; null: it has none, or nobody knows it. Asked only if a term needs it.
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
