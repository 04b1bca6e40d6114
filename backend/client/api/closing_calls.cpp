// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/closing_calls.h"

#include "client/api/call.h"
#include "events/fields.h"

namespace indoubt::client {

constexpr std::chrono::seconds closing_timeout{60};

Result<rpcs::AccountClosing> preview_closing(OperatorClient& client, const rpcs::ClosingQuery& request) {
    return call(client, request, closing_timeout);
}

Result<rpcs::AccountClosing> close_account(OperatorClient& client, const rpcs::ClosingRequest& request) {
    return call(client, request, closing_timeout);
}

Result<rpcs::Payoff> quote_payoff(OperatorClient& client, const rpcs::PayoffQuery& request) {
    return call(client, request, closing_timeout);
}

Result<rpcs::Payoff> pay_off_loan(OperatorClient& client, const rpcs::PayoffRequest& request) {
    return call(client, request, closing_timeout);
}

}  // namespace indoubt::client
