// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the payment that a typed XID, key or reference names. An exact match always wins, and whatever moves money accepts nothing else.
//
// Several payments can have the same reference, key or short XID. A query then gets the newest, and advice gets the one that still needs
// an operator. An action gets the only one that still needs an operator, or fails and lists them.
//
// A short XID was copied from one particular payment, which may have finished while another with the same short XID is open. Only an
// action that cannot harm the wrong payment chooses among them.
#pragma once
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

enum class For {
    looking,
    advising,
    annotating,  // a note or a claim: it moves no money, so a part of a name is enough
    telling,     // an action that passes on or asks for what was decided, and harms no payment
    acting,      // every other action
    continuing,  // the original of a capture, refund or return
};
base::Result<base::Xid> find_payment(const Context& context, client::OperatorClient& client, const std::string& reference, For purpose,
                                     const std::string& key = {});
// The same, but a payment without a transaction is found too, as the id of its request.
base::Result<base::Xid> find_payment_or_request(const Context& context, client::OperatorClient& client, const std::string& reference, For purpose,
                                                const std::string& key = {});
std::string quoted(const std::string& text);  // as one value of a filter
// Nodes that have carried out an order with this key for the payment: their logs say so. What is ordered at several nodes at once has a key
// for each, KEY-NODE.
std::vector<base::NodeId> ordered_before(client::OperatorClient& client, const base::Xid& xid, const std::string& key);

}  // namespace indoubt::cli
