// SPDX-License-Identifier: GPL-3.0-or-later
// The confirmation of a paid payment: one page for its payer or its payee. It has no vote, advice or name of the staff, and its account
// numbers are always masked.
#pragma once
#include "client/api/operator_client.h"
#include "client/report/report.h"
#include "client/report/words.h"

namespace indoubt::report {

enum class Recipient : std::uint8_t { payer, payee };

// Why the payment cannot be confirmed to this party yet, or at all. Empty if it can.
Text why_no_confirmation(const view::Transaction& payment, Recipient recipient);

// `xid` is any row of the payment. It fails while a later refund or return could be missing. Blocking; any thread.
base::Result<Report> confirmation_of(client::OperatorClient& client, const base::Xid& xid, Recipient recipient, const Reader& reader);

}  // namespace indoubt::report
