// SPDX-License-Identifier: GPL-3.0-or-later
// The guarantee fund covers a bank that cannot settle, so that the other banks are paid. It is the account D/guarantee at the agent. A
// bank's debt to the fund is the balance of its own account A/owes-fund. Ordinary payments move money between them.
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
    std::string account;                       // the fund's account at the agent
    std::map<NodeId, std::string> debts = {};  // for each bank in the payment, the account of its debt to the fund
};

// `outside` is the agent's account through which money enters the cluster.
events::Payment pay_in(const Guarantee& fund, std::int64_t minor, const std::string& outside, const std::string& key);
// Atomically credits the settlement accounts of all banks with a shortfall.
events::Payment cover(const Guarantee& fund, const Positions& lacking, const std::string& key);
// Repays the fund from the bank's settlement account. The participant rejects an amount above the bank's debt.
events::Payment repay(const Guarantee& fund, NodeId bank, std::int64_t minor, const std::string& key);

}  // namespace indoubt::clearing
