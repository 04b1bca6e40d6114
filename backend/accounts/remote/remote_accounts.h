// SPDX-License-Identifier: GPL-3.0-or-later
// External accounts in a user's gRPC service (proto/indoubt/v1/accounts_service.proto).
#pragma once
#include <memory>
#include <string>

#include "accounts/adapter/adapter.h"
#include "base/result.h"

namespace indoubt::remote {

// The limit applies to Prepare, and separately to Commit and Abort together. Further calls wait in a queue.
inline constexpr std::size_t calls_in_flight_max = 32;
inline constexpr std::size_t reply_text_bytes_max = 300;

// Checks the syntax of grpc://HOST:PORT[?ca=FILE&cert=FILE&key=FILE], without any I/O.
base::Result<> check_address(const std::string& address);

// Checks the certificate files, but does not wait for the service. The destructor cancels the calls that are under way.
base::Result<std::unique_ptr<ports::Accounts>> open(adapter::Settings settings);

}  // namespace indoubt::remote
