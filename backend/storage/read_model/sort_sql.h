// SPDX-License-Identifier: GPL-3.0-or-later
// Compiles the order of a query and its cursor to SQL on the `payment` table. Internal to this library; pure.
#pragma once
#include <string>
#include <vector>

#include "view/filter/payment_query.h"

namespace indoubt::read_model {

// Fields without a column call the SQL function sort_key(id, route). It must return sort_bytes() of the route's key, or of the payment's
// key if the route is 0.
struct SqlOrder {
    std::string by;
    std::string index;                    // an INDEXED BY clause, if an index has this order
    std::string after = "1";              // true for the rows after the cursor
    std::vector<std::string> parameters;  // of `after`
};
SqlOrder compile_order(const view::PaymentQuery& query);

// Bytes that compare as view::comes_before compares the keys, apart from their XIDs.
std::string sort_bytes(const view::PaymentKey& key, bool descending);

}  // namespace indoubt::read_model
