// SPDX-License-Identifier: GPL-3.0-or-later
// What to tell the customer of a payment (view/advice/customer.h), in the language of the console. GUI thread (translations).
#pragma once
#include <QString>

#include "view/fold/view.h"

namespace indoubt::console::feed {

QString customerWords(const view::View& view, const view::Transaction& transaction);
QString saidToCustomer(const std::vector<Text>& sentences);

}  // namespace indoubt::console::feed
