// SPDX-License-Identifier: GPL-3.0-or-later
// The accounts of clearing and settlement, by their names. They are ordinary accounts, one for each currency: "A/clearing",
// "A/clearing-USD". For a bank A and the agent D:
//   A/clearing  what A owes the others. Each payment between banks has a leg there, so that its legs sum to zero at every bank, and the
//               balance is the bank's position: above zero it owes, below zero it is owed
//   D/due-A     how much of that fell due in closed windows and is not settled yet
//   D/for-A     A's money at the agent; A/at-D is A's own picture of it, with the other sign
#pragma once
#include <string>
#include <string_view>

#include "events/payment.h"

namespace indoubt::events {

inline constexpr std::string_view settlement_type = "settlement", window_type = "clearing-window", funding_type = "settlement-funding";
// A window's, or a settlement's: no customer's money.
inline bool is_of_clearing(const Payment& payment) { return payment.type == window_type || payment.type == settlement_type; }

inline std::string settling_account(NodeId bank, const std::string& purpose, Currency currency) {
    const std::string name = bank.name() + "/" + purpose;
    return currency == Currency::of("EUR") ? name : name + "-" + currency.code();
}
inline std::string clearing_account(NodeId bank, Currency currency) { return settling_account(bank, "clearing", currency); }
inline std::string due_account(NodeId agent, NodeId bank, Currency currency) {
    return settling_account(agent, "due-" + bank.name(), currency);
}
inline std::string money_account(NodeId agent, NodeId bank, Currency currency) {
    return settling_account(agent, "for-" + bank.name(), currency);
}
inline std::string mirror_account(NodeId agent, NodeId bank, Currency currency) {
    return settling_account(bank, "at-" + agent.name(), currency);
}

// "A/fees", "D/for-A": a bank's own, which payment types and settlement use, and no customer has.
bool is_own_name(std::string_view account);
NodeId due_from(const Leg& leg);  // whose due account the leg is on; empty: it is another one

// Of a window: every COMMIT up to there is in it, or in an earlier one. Its remark says so.
std::string cut_text(std::int64_t hlc);
std::int64_t cut_of(const Payment& window);

// On a bank's own picture of what it has at the agent.
inline bool is_at_agent(const Leg& leg) {
    return (leg.kind == LegKind::own_in || leg.kind == LegKind::own_out) && leg.account.starts_with(leg.node.name() + "/at-");
}

// The service adds such a leg, and nobody else: it says nothing of what was ordered.
inline bool keeps_position(const Leg& leg) {
    return (leg.kind == LegKind::own_in || leg.kind == LegKind::own_out) && leg.account == clearing_account(leg.node, leg.amount.currency);
}

}  // namespace indoubt::events
