// SPDX-License-Identifier: GPL-3.0-or-later
// The accounts that a payment needs and that do not exist yet: a bank's own, and that of a loan. They are planned when the payment gets
// its legs, and opened only once nothing else can refuse it.
#pragma once
#include <string>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

struct PlannedAccount {
    NodeId node;
    events::AccountLine line;
    std::string purpose;  // of a bank's own account, whose name may change if another currency takes it first; empty for a loan
};
using Openings = std::vector<PlannedAccount>;

// Returns the name that own_account() would, and adds the account to `planned` if it is missing. It never waits.
Result<std::string> plan_own_account(Host& host, NodeId node, const std::string& purpose, base::Currency currency, Openings& planned);
bool is_planned(const Openings& planned, const events::Leg& leg);

// Opens the accounts, and returns the payment with their final names. It blocks.
Result<events::PaymentPtr> open_accounts_of(Host& host, const events::PaymentPtr& payment, const Openings& planned);

}  // namespace indoubt::operators
