// SPDX-License-Identifier: GPL-3.0-or-later
// Repays a loan before its end. The calls block.
#pragma once
#include "rpcs/closing.h"
#include "service/access/users.h"
#include "service/host/act_parts.h"
#include "service/payments/admission.h"

namespace indoubt::operators {

Result<rpcs::Payoff> quote_payoff(Host& host, const std::string& loan);
// Unless `total_minor` is 0, it must be the total of the quote.
Result<rpcs::Payoff> pay_off_loan(Host& host, PaymentAdmission& admission, const Caller& caller, const Requester& by,
                                  const std::string& loan, std::int64_t total_minor);

// Fails if the account has received a loan that is not repaid.
Result<> owes_no_loan(Host& host, const view::AccountRow& borrower);

}  // namespace indoubt::operators
