// SPDX-License-Identifier: GPL-3.0-or-later
// Closing an account takes three steps: new payments are blocked, one payment transfers the remaining balance to another account, and the
// participant closes the account permanently. If this is interrupted, running it again resumes at the step that it had reached.
#pragma once
#include "client/api/replies.h"

namespace indoubt::client {

// The account that a person means by this number, alias or NUMBER@BANK. Errors: NOT_FOUND; INVALID_ARGUMENT if several fit.
Result<view::AccountRow> one_account(OperatorClient& client, const std::string& text, std::optional<NodeId> node);

// A preview of closing an account. Making it changes nothing.
struct ClosePlan {
    view::AccountRow account;
    std::optional<view::AccountRow> to;  // receives the remaining balance, if one was specified
    std::vector<std::string> under_way;  // references of undecided payments, which must finish before the account closes
    std::vector<std::string> scheduled;  // references of scheduled payments, which will be rejected
};
// Errors: NOT_FOUND; FAILED_PRECONDITION, for example if the account is overdrawn or its currency differs from that of `to`.
Result<ClosePlan> plan_to_close(OperatorClient& client, const std::string& account, std::optional<NodeId> node, const std::string& to);

struct ClosedAccount {
    view::AccountRow account;      // its current state
    std::int64_t moved_minor = 0;  // transferred to ClosePlan::to
    Xid xid;                       // the payment that transferred it; empty if no balance remained
};
// Executes the plan, waiting a few seconds for payments in progress. `order` supplies the actor and reason; its account and settings are
// ignored. Errors: UNAVAILABLE if payments are still in progress, and the account then stays `closing`; otherwise the cluster's error.
Result<ClosedAccount> close_account(OperatorClient& client, const ClosePlan& plan, AccountOrder order);

}  // namespace indoubt::client
