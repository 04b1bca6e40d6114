// SPDX-License-Identifier: GPL-3.0-or-later
// What to tell the customer of a payment (view/advice/customer.h), in the language of the console. GUI thread (translations).
#pragma once
#include <QString>

#include "feed/session/selection.h"
#include "view/advice/customer.h"
#include "view/fold/rows.h"

namespace indoubt::console::feed {

// What the story adds to the view, if `xid` is the selected payment.
advice::OtherAttempts othersOf(const Selection& selection, const base::Xid& xid);
QString customerWords(const view::View& view, const view::Transaction& transaction, const advice::OtherAttempts& others = {});
QString saidToCustomer(const std::vector<Text>& sentences);

}  // namespace indoubt::console::feed
