// SPDX-License-Identifier: GPL-3.0-or-later
// The payments of clearing and settlement. Each is an ordinary payment that commits atomically at all of its banks. One bank is the
// settlement agent, at which the others hold their settlement funds. events/clearing_leg.h names the accounts.
#pragma once
#include <set>
#include <string>
#include <string_view>

#include "events/clearing_leg.h"
#include "payments/clearing/netting.h"

namespace indoubt::clearing {

// Adds a leg on the clearing account of each bank whose other legs do not sum to zero, for the cleared currencies. Existing clearing legs
// are replaced, so the function is idempotent. Returns the same pointer if nothing changes.
events::PaymentPtr with_positions(events::PaymentPtr payment, const std::set<Currency>& cleared);

// "2026122001" is the first window of 20 December 2026.
std::string window_number(std::string_view day, int number);

// `due` is what falls due with this window, excluding earlier ones. Every COMMIT up to `cut_hlc` belongs to this window or an earlier one.
events::Payment close_window(NodeId agent, Currency currency, const std::string& number, const Positions& due, std::int64_t cut_hlc);
// Settles all that is due, exactly once. `number` is the last window that it settles.
events::Payment settle(NodeId agent, Currency currency, const std::string& number, const Positions& due);
// For funding a bank's account at the agent: the accounts through which money enters the cluster, at the agent and at the bank.
struct Outside {
    std::string at_agent, at_bank;
};
events::Payment fund(NodeId agent, NodeId bank, events::Amount amount, const Outside& outside, const std::string& key);

}  // namespace indoubt::clearing
