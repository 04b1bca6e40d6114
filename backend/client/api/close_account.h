// SPDX-License-Identifier: GPL-3.0-or-later
// Closing an account takes three steps: nothing new may come or go; one payment takes all that is left to another account; then its
// participant grants that it is closed, for ever. What was begun here and interrupted is simply done again: it goes on where it stood.
#pragma once
#include "client/api/operator_client.h"

namespace indoubt::client {

// The account that a person means by this number, alias or NUMBER@BANK. Errors: NOT_FOUND; INVALID_ARGUMENT if several fit.
Result<view::AccountRow> one_account(OperatorClient& client, const std::string& text, std::optional<NodeId> node);

// What closing an account would mean, before anything is done.
struct ClosePlan {
    view::AccountRow account;
    std::optional<view::AccountRow> to;  // who gets what is left; none: nobody was named
    std::vector<std::string> under_way;  // references of payments that are not decided yet: it is closed when they are over
    std::vector<std::string> scheduled;  // and of those that wait for their day: they will be refused
};
// Errors: NOT_FOUND; FAILED_PRECONDITION, such as an account that is below zero, or another currency than `to`.
Result<ClosePlan> plan_to_close(OperatorClient& client, const std::string& account, std::optional<NodeId> node, const std::string& to);

struct ClosedAccount {
    view::AccountRow account;      // as it is now
    std::int64_t moved_minor = 0;  // to that of the plan
    Xid xid;                       // by this payment; empty: nothing was left
};
// Carries it out, and waits a few seconds for payments under way. `order`: who, why; its account and settings do not count. Errors:
// UNAVAILABLE, some are still under way, and the account stays `closing`; else as the cluster says.
Result<ClosedAccount> close_account(OperatorClient& client, const ClosePlan& plan, AccountOrder order);

}  // namespace indoubt::client
