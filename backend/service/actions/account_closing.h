// SPDX-License-Identifier: GPL-3.0-or-later
// Closes an account: new payments are blocked, one payment transfers the balance, and the participant closes the account permanently.
// After an interruption, the account is `closing`, and the same call continues. The calls block.
#pragma once
#include "rpcs/closing.h"
#include "service/access/users.h"
#include "service/host/act_parts.h"
#include "service/payments/admission.h"

namespace indoubt::operators {

Result<rpcs::AccountClosing> preview_closing(Host& host, PaymentAdmission& admission, const rpcs::ClosingQuery& query);
Result<rpcs::AccountClosing> close_account(Host& host, PaymentAdmission& admission, const Caller& caller, Requester by,
                                           const rpcs::ClosingQuery& query);

// SetAccount can take the same steps one by one, so set_account() needs these two.
Result<> has_no_obligations(Host& host, PaymentAdmission& admission, const view::AccountRow& row);
Result<> cancel_closing_transfers(Host& host, const std::string& actor, const view::AccountRow& row);

}  // namespace indoubt::operators
