// SPDX-License-Identifier: GPL-3.0-or-later
// Converts between the accounts port and the messages of the gRPC contract. Internal to remote.
#pragma once
#include "accounts/adapter/adapter.h"
#include "base/result.h"

namespace indoubt::remote {

std::string method_name(ports::AccountsMethod method);
std::string encode_request(const ports::AccountsCall& call, const adapter::Settings& settings);
// The error says how the reply violates the contract.
base::Result<ports::AccountsAnswer> decode_reply(const ports::AccountsCall& call, const std::string& bytes, const adapter::BranchIds& ids);

// Makes a service's text one line of valid UTF-8 with a bounded length.
std::string sanitized(std::string_view text);

}  // namespace indoubt::remote
