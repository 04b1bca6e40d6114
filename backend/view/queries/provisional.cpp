// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/provisional.h"

#include <algorithm>
#include <utility>

#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"

namespace indoubt::view {

PaymentTest on_account(NodeId node, std::string account) {
    return [node, account = std::move(account)](const events::Payment& payment) {
        return std::ranges::any_of(payment.legs,
                                   [&](const events::Leg& leg) { return leg.node == node && leg.moves_money() && leg.name() == account; });
    };
}

std::vector<TransactionPtr> provisional_payments(const View& view) {
    std::vector<TransactionPtr> all;
    for (const Xid& xid : view.open_transactions())
        if (auto tx = view.find(xid); tx && tx->payment) all.push_back(std::move(tx));
    for (const Xid& xid : view.forced_transactions())
        if (auto tx = view.find(xid); tx && tx->payment && !tx->open() && is_pending(*tx)) all.push_back(std::move(tx));
    return all;
}

TransactionPtr provisional_payment(const View& view, const PaymentTest& concerned) {
    TransactionPtr found;
    for (const TransactionPtr& tx : provisional_payments(view))
        if (concerned(*tx->payment) && (!found || (is_pending(*tx) && !is_pending(*found)))) found = tx;
    return found;
}

}  // namespace indoubt::view
