// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the clearing and settlement accounts. They are ordinary accounts, one for each currency, such as "A/clearing" and
// "A/clearing-USD". For a bank A and the settlement agent D:
//
// A/clearing is A's position: positive if A owes the other banks, negative if it is owed. Every interbank payment has a leg on it, so that
// the payment's legs sum to zero at each bank.
//
// D/due-A is the part of the position that fell due in closed windows and is not yet settled.
//
// D/for-A holds A's funds at the agent. A/at-D is A's mirror of that account, with the opposite sign.
#pragma once
#include <string>
#include <string_view>

#include "events/payment.h"

namespace indoubt::events {

inline constexpr std::string_view settlement_type = "settlement", window_type = "clearing-window", funding_type = "settlement-funding";
// Such a payment changes one bank's settlement accounts against its suspense account. No type of a user can have a dot in its name.
inline constexpr std::string_view correction_type = "settlement.correction", adjustment_type = "settlement.adjustment";
inline bool repairs_books(std::string_view type) { return type == correction_type || type == adjustment_type; }
// Whether the payment closes a window or settles one. Such payments move no customer funds.
inline bool is_of_clearing(const Payment& payment) { return payment.type == window_type || payment.type == settlement_type; }

inline std::string settling_account(NodeId bank, const std::string& purpose, Currency currency) {
    const std::string name = bank.name() + "/" + purpose;
    return currency == Currency::of("EUR") ? name : name + "-" + currency.code();
}
inline std::string clearing_account(NodeId bank, Currency currency) { return settling_account(bank, "clearing", currency); }
inline std::string suspense_account(NodeId bank, Currency currency) { return settling_account(bank, "suspense", currency); }
inline std::string due_account(NodeId agent, NodeId bank, Currency currency) {
    return settling_account(agent, "due-" + bank.name(), currency);
}
inline std::string money_account(NodeId agent, NodeId bank, Currency currency) {
    return settling_account(agent, "for-" + bank.name(), currency);
}
inline std::string mirror_account(NodeId agent, NodeId bank, Currency currency) {
    return settling_account(bank, "at-" + agent.name(), currency);
}

// Whether this is a bank's internal account, such as "A/fees" or "D/for-A". Payment types and settlement use these; customers have none.
bool is_own_name(std::string_view account);
NodeId due_from(const Leg& leg);  // The bank whose due account the leg is on. Empty for any other account.

// A window's cut-off, which is stored in its remark. Every COMMIT up to that time belongs to this window or an earlier one.
std::string cut_text(std::int64_t hlc);
std::int64_t cut_of(const Payment& window);

// Whether the leg is on a bank's mirror of its account at the agent.
inline bool is_at_agent(const Leg& leg) {
    return (leg.kind == LegKind::own_in || leg.kind == LegKind::own_out) && leg.account.starts_with(leg.node.name() + "/at-");
}

// Only the service adds such a leg. It is not part of the client's request.
inline bool keeps_position(const Leg& leg) {
    return (leg.kind == LegKind::own_in || leg.kind == LegKind::own_out) && leg.account == clearing_account(leg.node, leg.amount.currency);
}

}  // namespace indoubt::events
