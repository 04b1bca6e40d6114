// SPDX-License-Identifier: GPL-3.0-or-later
// The banks' positions at a cut. A position is an account's balance, adjusted only for open and pending payments: a paid one counts in
// full, and any other not at all. Like any balance, it is available after a restart and for any point in time.
#pragma once
#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "base/text.h"
#include "payments/clearing/netting.h"
#include "view/fold/rows.h"
#include "view/queries/provisional.h"

namespace indoubt::clearing {

struct BankStanding {
    NodeId bank;
    std::int64_t owes_minor = 0;                   // its position from all paid payments; negative if it is owed
    std::int64_t due_minor = 0;                    // the part that fell due in closed windows and is not settled
    std::int64_t may_owe_minor = 0;                // possible increase from payments in flight
    std::int64_t may_get_minor = 0;                // possible decrease from payments in flight
    std::optional<std::int64_t> money_minor = {};  // its funds at the agent, less holds; empty if that account is unknown
    std::int64_t credit_minor = 0;                 // the collateralised overdraft limit of that account
    std::int64_t owes_fund_minor = 0;              // its debt to the guarantee fund
    std::int64_t can_pay_minor() const { return std::max<std::int64_t>(money_minor.value_or(0) + credit_minor, 0); }
    std::int64_t lacks_minor() const { return std::max<std::int64_t>(due_minor - can_pay_minor(), 0); }  // the shortfall on what is due
};

struct Standing {
    Currency currency;
    NodeId agent;
    std::vector<BankStanding> banks;  // by id
    std::int64_t cut_hlc = 0;         // includes every COMMIT up to this time
    // No window may be closed or settled while either of these is set.
    view::TransactionPtr provisional = nullptr;  // an open or pending payment that settlement_payments_in() selects
    Text imbalance = {};                         // the first invariant that the banks' books violate, with its accounts and amounts
    std::vector<std::string> imbalanced_accounts = {};
    std::int64_t guarantee_minor = 0;  // the available balance of the guarantee fund
    const BankStanding* bank(NodeId id) const;
    Positions due() const;
    Positions not_yet_due() const;               // the positions in the open window
    std::vector<NodeId> short_of_money() const;  // the banks that cannot pay what is due
    Positions lacking() const;                   // the shortfall of each of them
};

std::vector<NodeId> banks_of(const view::View& view);  // by id
// The currencies that are cleared, and the settlement agent. Empty if clearing has not been set up.
std::set<Currency> cleared(const view::View& view);
NodeId agent_of(const view::View& view);
// Selects the payments that settlement itself makes in this currency.
view::PaymentTest settlement_payments_in(Currency currency);

std::optional<Standing> standing_of(const view::View& view, Currency currency);

}  // namespace indoubt::clearing
