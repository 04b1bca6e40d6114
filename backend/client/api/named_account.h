// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves an account that a person has written (view/fold/accounts/account_identity.h) against a running cluster. Blocking; any thread.
#pragma once
#include "base/account_number.h"
#include "client/api/replies.h"

namespace indoubt::client {

// The cluster is asked only if the text has several readings. `node` and `bank` are those that were given beside the text, if any.
Result<base::AccountName> meant_name(OperatorClient& client, const std::string& written, NodeId node = {}, const std::string& bank = {});

// The account that a person means by this number, alias or NUMBER@BANK. Errors: NOT_FOUND; INVALID_ARGUMENT if several fit.
Result<view::AccountRow> one_account(OperatorClient& client, const std::string& text, std::optional<NodeId> node);
Result<view::AccountRow> one_account(OperatorClient& client, const events::ClusterShape& shape, const std::string& text,
                                     std::optional<NodeId> node);  // It saves a call.

}  // namespace indoubt::client
