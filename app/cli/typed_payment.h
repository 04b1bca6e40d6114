// SPDX-License-Identifier: GPL-3.0-or-later
// `submit --type`: the service makes the legs. And what `tx show` says of payments that continue each other.
#pragma once
#include "context.h"

namespace indoubt::cli {

struct TypedOptions {
    std::string of;  // a reference or an xid of the payment that it continues, or of one of its chain
    std::string amount, currency;
};

// `payment` has its type, and what else was given. Of a follow-up it gets the key and what it continues.
base::Result<> complete_typed(client::OperatorClient& client, const TypedOptions& options, events::Payment& payment);

// "authorised 120.00 EUR, captured 80.00 EUR, refunded 30.00 EUR, left 50.00 EUR"; empty: it continues nothing, and nothing continues it.
std::string chain_text(client::OperatorClient& client, const base::Xid& xid);
// Adds "continues", "continued_by", "left_minor", "next_key" and "next_types". An older service does not know.
void add_chain(client::OperatorClient& client, const base::Xid& xid, Json& document);

}  // namespace indoubt::cli
