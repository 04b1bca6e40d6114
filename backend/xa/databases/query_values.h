// SPDX-License-Identifier: GPL-3.0-or-later
// The query of somebody else's session, without the values in it. It goes into reports and tickets, and a value may be a password, a
// name or a card's number.
#pragma once
#include <string>
#include <string_view>

#include "xa/databases/server.h"

namespace indoubt::databases {

// Each text in quotes becomes '?', and each number of more than 11 digits ?. Shorter numbers stay: they tell which row is waited for.
// The query may be cut off anywhere. Quotes are read as this kind of server reads them by default.
std::string without_values(std::string_view query, Engine engine);

}  // namespace indoubt::databases
