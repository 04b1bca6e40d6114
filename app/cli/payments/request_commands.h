// SPDX-License-Identifier: GPL-3.0-or-later
// Requests for a cancellation, a return or a refund, from a user who may not make them: --request, `payment requests`, and the answers of
// `tx approve` and `tx decline`.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "client/api/payment_calls.h"

namespace indoubt::cli {

void request_approval(Context& context, client::OperatorClient& client, const events::SupportRequest& asked, const std::string& reason,
                      const std::string& ticket);
void answer_request(Context& context, client::OperatorClient& client, const client::RequestAnswer& answer);
void add_requests_command(CLI::App& payment, Context& context);

}  // namespace indoubt::cli
