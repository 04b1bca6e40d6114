// SPDX-License-Identifier: GPL-3.0-or-later
// `submit --type`, for which the service builds the legs, and the follow-up chain that `tx show` prints.
#pragma once
#include <optional>
#include <string>

#include "cli/common/context.h"
#include "client/api/type_calls.h"

namespace indoubt::cli {

struct TypedOptions {
    std::string of;                // names the payment that it continues, or the authorisation of that payment
    std::string amount, currency;  // empty: not given
};

// `payment` holds its type and the other given fields. Returns the payment that it continues, if any. A follow-up keeps an empty key if
// none was given, and an empty amount means the whole remainder.
base::Result<std::optional<client::ChainedPayment>> complete_typed(const Context& context, client::OperatorClient& client,
                                                                   const TypedOptions& options, events::Payment& payment);

// Submits a follow-up that has no key under the next numbered one. If another caller takes that number first, it takes the next.
base::Result<client::SubmitReply> submit_numbered(client::OperatorClient& client, const client::ChainedPayment& before,
                                                  events::Payment& payment, const std::function<base::Result<client::SubmitReply>()>& send);

// "authorised 120.00 EUR, captured 80.00 EUR, refunded 30.00 EUR, net paid 50.00 EUR"; empty if the payment is not part of a chain.
std::string chain_text(client::OperatorClient& client, const base::Xid& xid);
// Adds "continues", "continued_by", "left_minor", "next_key" and "next_types".
void add_chain(client::OperatorClient& client, const base::Xid& xid, Json& document);

}  // namespace indoubt::cli
