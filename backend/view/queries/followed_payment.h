// SPDX-License-Identifier: GPL-3.0-or-later
// The payment that a timeline shows while the user has chosen none.
#pragma once
#include "view/fold/view.h"

namespace indoubt::view {

// The payment that has been open longest, or else the newest. Null: the view has none.
inline TransactionPtr followed_payment(const View& view) {
    TransactionPtr oldest;
    for (const Xid& xid : view.open_transactions())
        if (const TransactionPtr open = view.find(xid); open->payment && (!oldest || open->begun_hlc < oldest->begun_hlc)) oldest = open;
    return oldest || view.size() == 0 ? oldest : view.find(view.at(view.size() - 1).xid);
}

}  // namespace indoubt::view
