// SPDX-License-Identifier: GPL-3.0-or-later
// Closes accounts and pays off loans. The calls block.
#pragma once
#include "client/api/replies.h"
#include "rpcs/closing.h"

namespace indoubt::client {

Result<rpcs::AccountClosing> preview_closing(OperatorClient& client, const rpcs::ClosingQuery& request);
Result<rpcs::AccountClosing> close_account(OperatorClient& client, const rpcs::ClosingRequest& request);
Result<rpcs::Payoff> quote_payoff(OperatorClient& client, const rpcs::PayoffQuery& request);
Result<rpcs::Payoff> pay_off_loan(OperatorClient& client, const rpcs::PayoffRequest& request);

}  // namespace indoubt::client
