// SPDX-License-Identifier: GPL-3.0-or-later
// The payments of clearing and settlement. Each is an ordinary payment over the ordinary protocol, atomic over all banks that it names.
// One bank is the agent: there the others keep money to settle with (events/clearing_leg.h names the accounts).
#pragma once
#include <set>
#include <string>
#include <string_view>

#include "events/clearing_leg.h"
#include "payments/clearing/netting.h"

namespace indoubt::clearing {

// The payment with a leg at the clearing account of each bank whose other legs do not sum to zero, in the currencies that are cleared here.
// Such legs that it has already are made anew, so a payment may pass here again. The same pointer: nothing changed.
events::PaymentPtr with_positions(events::PaymentPtr payment, const std::set<Currency>& cleared);

// "2026122001" is the first one of 20 December 2026.
std::string window_number(std::string_view day, int number);

// `due`: what falls due with this window, not what was due before. `cut_hlc`: every COMMIT up to there is in this window or an earlier one.
events::Payment close_window(NodeId agent, Currency currency, const std::string& number, const Positions& due, std::int64_t cut_hlc);
// Pays all that is due, once: `number` is the last window that is settled by it.
events::Payment settle(NodeId agent, Currency currency, const std::string& number, const Positions& due);
// Money from outside for the bank's account at the agent. `outside`: where money enters the cluster at either.
struct Outside {
    std::string at_agent, at_bank;
};
events::Payment fund(NodeId agent, NodeId bank, events::Amount amount, const Outside& outside, const std::string& key);

}  // namespace indoubt::clearing
