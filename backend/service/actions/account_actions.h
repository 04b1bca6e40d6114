// SPDX-License-Identifier: GPL-3.0-or-later
// Operator actions on accounts. They block until the participant has answered.
#pragma once
#include <string>
#include <vector>

#include "events/account_settings.h"
#include "service/accounts/opening_warnings.h"
#include "service/host/act_parts.h"
#include "service/payments/admission.h"

namespace indoubt::operators {

// One account of a request to open accounts. Nothing in it has been validated.
struct RequestedAccount {
    events::AccountLine line;  // without its currency
    std::string currency;
    bool known_kind = true;  // false if the request names a kind that this version does not have
    std::string instrument = {};
};
struct OpenedAccounts {
    std::uint64_t count = 0;
    OpeningWarnings warnings;
};

// Leaves existing accounts unchanged, and counts the new ones. An account whose opening balance is lost counts as new,
// but for a balance of zero only with `restores_zero`.
Result<OpenedAccounts> open_accounts(Host& host, const Requester& by, NodeId node, std::vector<RequestedAccount> accounts,
                                     bool restores_zero = false);
// Returns the changed account. `node` may be empty if only one participant has the account.
Result<view::AccountRow> set_account(Host& host, PaymentAdmission& admission, const Requester& by, const std::string& account,
                                     const std::string& node, const events::AccountSettings& settings);

}  // namespace indoubt::operators
