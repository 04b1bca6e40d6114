// SPDX-License-Identifier: GPL-3.0-or-later
// The guarantee fund pays for a bank that cannot, so that the others get their money. It is an account at the agent, D/guarantee. What a
// bank owes it is the balance of that bank's own account A/owes-fund. Money moves between them by ordinary payments.
#pragma once
#include <map>
#include <string>
#include <string_view>

#include "payments/clearing/netting.h"

namespace indoubt::clearing {

inline constexpr std::string_view guarantee_purpose = "guarantee", debt_purpose = "owes-fund";  // for view/queries/own_accounts.h
inline constexpr std::string_view guarantee_type = "guarantee-funding", cover_type = "guarantee-cover",
                                  repayment_type = "guarantee-repayment";

struct Guarantee {
    NodeId agent;
    Currency currency;
    std::string account;                       // the fund's, at the agent
    std::map<NodeId, std::string> debts = {};  // of each bank that the payment names: where it keeps what it owes the fund
};

// `outside`: where money enters the cluster at the agent.
events::Payment pay_in(const Guarantee& fund, std::int64_t minor, const std::string& outside, const std::string& key);
// To the settlement accounts of all who lack money, or of none.
events::Payment cover(const Guarantee& fund, const Positions& lacking, const std::string& key);
// From the bank's settlement account. Its participant refuses more than it owes.
events::Payment repay(const Guarantee& fund, NodeId bank, std::int64_t minor, const std::string& key);

}  // namespace indoubt::clearing
