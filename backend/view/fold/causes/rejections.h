// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that are rejected because no node is available to accept them. No node can log them, so the cluster's process counts them. Each
// event reports all rejections since the previous one.
#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::view {

// The cause makes a manager unavailable, and no other can take over, so new payments are rejected and must be resubmitted.
bool turns_payments_away(const View& view, const Cause& cause);
// text(), followed by the fact that new payments are rejected.
Text text_at_the_door(const View& view, const Cause& cause);

// A failure of the cluster caused the abort, and not the payment's content or an account.
bool is_failure(events::Refusal refusal);
// The filter of the alert about failed requests if most of them have timed out.
inline constexpr std::string_view timed_out_filter = "refusal:timeout";

// `node` should have accepted the payments, but was unavailable for the reason `why`.
// `sum` is their amount, which released versions did not record.
events::Event rejected_at(NodeId node, std::uint64_t payments, const Text& why, std::int64_t hlc, events::Amount sum = {});
std::uint64_t turned_away(const events::Event& event);  // the number of rejected payments; 0 for any other event
// A rejected payment in the form that filters test: aborted before it began. `node` would have assigned its XID, and its legs name the
// participants, none of which has voted.
TransactionPtr rejected_payment(PaymentPtr payment, const events::ProtocolChoice& protocol, NodeId node, const Text& why, std::int64_t hlc);
// Merges adjacent rejection events until at most `most` remain, because a long time range has many. The payment counts are preserved.
void join_rejected(std::vector<events::Event>& marks, std::size_t most);

}  // namespace indoubt::view
