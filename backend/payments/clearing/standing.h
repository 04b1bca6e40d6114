// SPDX-License-Identifier: GPL-3.0-or-later
// How the banks stand with each other at a cut, as the fold over events has it. Positions are balances of accounts, so they are counted
// once for each payment, whatever has left memory since, and a restart or any past moment has them as it has every balance.
#pragma once
#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "payments/clearing/netting.h"
#include "view/fold/view.h"

namespace indoubt::clearing {

struct BankStanding {
    NodeId bank;
    std::int64_t owes_minor = 0;                   // its position: all committed payments; below zero it is owed
    std::int64_t due_minor = 0;                    // of that, what fell due in closed windows and is not settled
    std::int64_t may_owe_minor = 0;                // more, and...
    std::int64_t may_get_minor = 0;                // ...less, by payments that are under way
    std::optional<std::int64_t> money_minor = {};  // at the agent, without what is on hold; nothing: its account there is not known
    std::int64_t credit_minor = 0;                 // so far that account may go below zero, against collateral
    std::int64_t owes_fund_minor = 0;              // the guarantee fund has paid this for it
    std::int64_t can_pay_minor() const { return std::max<std::int64_t>(money_minor.value_or(0) + credit_minor, 0); }
    std::int64_t lacks_minor() const { return std::max<std::int64_t>(due_minor - can_pay_minor(), 0); }  // of what is due
};

struct Standing {
    Currency currency;
    NodeId agent;
    std::vector<BankStanding> banks;   // by id
    std::int64_t cut_hlc = 0;          // every COMMIT up to here is in it
    bool closing = false;              // a window is being closed, or a settlement is under way, and nobody has decided it yet
    bool apart = false;                // the positions do not sum to zero: records were lost
    std::int64_t guarantee_minor = 0;  // the guarantee fund can pay so much
    const BankStanding* bank(NodeId id) const;
    Positions due() const;
    Positions not_yet_due() const;               // of the window that is open
    std::vector<NodeId> short_of_money() const;  // who cannot pay what is due
    Positions lacking() const;                   // how much each of them lacks
};

std::vector<NodeId> banks_of(const view::View& view);  // by id
// In which currencies payments are cleared here, and who the agent is. Empty: nobody has set that up.
std::set<Currency> cleared(const view::View& view);
NodeId agent_of(const view::View& view);
std::optional<Standing> standing_of(const view::View& view, Currency currency);

}  // namespace indoubt::clearing
