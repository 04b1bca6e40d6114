// SPDX-License-Identifier: GPL-3.0-or-later
// The answers of the calls about a payment as a whole. The messages in payment.proto describe each member.
#pragma once
#include <cstdint>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"
#include "view/fold/rows.h"
#include "view/queries/complete_until.h"

namespace indoubt::view {

struct PaymentStory {
    TransactionPtr payment;
    std::vector<Transaction> rows, follow_ups, similar;
    TransactionPtr original;
    std::vector<GivenOrder> actions;
    std::vector<Text> customer;
    Text advice;
    std::int64_t now_hlc = 0;
    CompleteUntil complete_until;
    bool has_every_payment = false;
    Text incident;
    std::int64_t incident_hlc = 0;
};

struct BranchResult {
    enum class Kind : std::uint8_t { pending, done, forced, unreachable, contradicts };
    NodeId node;
    Kind kind = Kind::pending;
    Text text = {};
};

enum class NextAttempt : std::uint8_t { no_choice, on_request, scheduled };

struct WholeOutcome {
    Text refusal, way;
    bool forces = false;
    std::vector<BranchResult> branches;
    base::Amount approval_above;
    NextAttempt next_attempt = NextAttempt::no_choice;
    Text next_attempt_text = {};
};

enum class CancelExtent : std::uint8_t { unspecified, occurrence, series };
inline constexpr std::size_t cancelled_at_once_max = 200;

struct CancelResult {
    TransactionPtr payment;
    CancelState state = CancelState::none;
    Text text = {};
};
struct CancelResults {
    std::vector<CancelResult> results;
};

struct RequestReply {
    events::SupportRequest request;
    Text text = {};
    CancelState state = CancelState::none;
};

struct OpenRequest {
    GivenOrder note;
    TransactionPtr payment;
    const events::SupportRequest& asked() const { return *note.facts.support_request; }
};
struct OpenRequests {
    std::vector<OpenRequest> requests;
};

}  // namespace indoubt::view
