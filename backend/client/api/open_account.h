// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include "client/api/operator_client.h"

namespace indoubt::client {

// Opens a new account. Errors: INVALID_ARGUMENT the number is mistyped, ALREADY_EXISTS there is one of that name: a second one would get
// money that is meant for the first.
Result<> open_account(OperatorClient& client, NodeId node, const events::AccountLine& line, const std::string& actor);

}  // namespace indoubt::client
