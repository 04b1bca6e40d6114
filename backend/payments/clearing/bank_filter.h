// SPDX-License-Identifier: GPL-3.0-or-later
// Evaluates a filter on a bank's position, for both the service and the console. `amount:` is what the bank owes or is owed, `is:open`
// means that this is not zero, and `is:stuck` that the bank cannot pay what is due.
#pragma once
#include "payments/clearing/standing.h"
#include "view/filter/row_filter.h"
#include "view/fold/view.h"

namespace indoubt::clearing {

inline bool bank_fits(const view::RowFilter& filter, const BankStanding& bank, Currency currency, const view::View& view) {
    const auto* node = view.node(bank.bank);
    return filter.matches({.node = bank.bank,
                           .party = node ? std::string_view(node->title) : std::string_view(),
                           .currency = currency,
                           .amount_minor = std::abs(bank.owes_minor),
                           .open = bank.owes_minor != 0 || bank.due_minor != 0,
                           .stuck = bank.lacks_minor() > 0});
}

}  // namespace indoubt::clearing
