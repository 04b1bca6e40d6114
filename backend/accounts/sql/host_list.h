// SPDX-License-Identifier: GPL-3.0-or-later
// An address that lists several hosts, such as mysql://user@db1:3306,db2:3306/bank.
#pragma once
#include "accounts/sql/session.h"

namespace indoubt::sql {

// Tries the hosts in turn, beginning with `host`, and sets it to the first one that is a primary. It blocks.
Result<std::unique_ptr<Session>> connect_to_primary(const adapter::Settings& settings, databases::Engine engine, bool install,
                                                    std::size_t& host);

}  // namespace indoubt::sql
