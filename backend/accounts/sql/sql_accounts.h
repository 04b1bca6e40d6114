// SPDX-License-Identifier: GPL-3.0-or-later
// Accounts in a PostgreSQL, MySQL or MariaDB database (resources/docs/guides/own-database.md).
#pragma once
#include <memory>
#include <string>

#include "accounts/adapter/adapter.h"
#include "base/result.h"

namespace indoubt::sql {

// Checks the syntax without any I/O. An address with a password is rejected, and the message does not repeat it.
base::Result<> check_address(const std::string& address);

// Does not wait for the server, and succeeds while it is down. The destructor returns promptly even if the server hangs.
base::Result<std::unique_ptr<ports::Accounts>> open(adapter::Settings settings);

}  // namespace indoubt::sql
