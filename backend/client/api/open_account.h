// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include "client/api/replies.h"

namespace indoubt::client {

// Opens a new account. Errors: INVALID_ARGUMENT if the number is mistyped; ALREADY_EXISTS if the name is in use, because a second account
// would receive money intended for the first.
Result<> open_account(OperatorClient& client, NodeId node, const events::AccountLine& line, const std::string& actor);

}  // namespace indoubt::client
