// SPDX-License-Identifier: GPL-3.0-or-later
// Which payment is meant by what a person typed: an xid, or a reference. Customers use a reference again, a tour is taken twice, and among
// many thousands of payments some have the same short xid. Of several, whoever looks gets the newest and is told so; whoever acts gets the
// only one that still needs somebody, or has to say which; and who asks what to do is told of the one that still needs somebody.
//
// A short xid was read somewhere, of one payment. That one may be over by now, and another open: only what does no harm there goes to it.
#pragma once
#include <string>

#include "context.h"

namespace indoubt::cli {

enum class For {
    looking,
    advising,
    telling,  // an order that passes on or asks for what was decided, and harms no payment
    acting,   // every other order
};
base::Result<base::Xid> find_payment(const Context& context, client::OperatorClient& client, const std::string& reference, For purpose, const std::string& key = {});
std::string quoted(const std::string& text);  // as one value of a filter
// Nodes that have carried out an order with this key for the payment: their logs say so. What is ordered at several nodes at once has a key
// for each, KEY-NODE.
std::vector<base::NodeId> ordered_before(client::OperatorClient& client, const base::Xid& xid, const std::string& key);

}  // namespace indoubt::cli
