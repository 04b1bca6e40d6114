// SPDX-License-Identifier: GPL-3.0-or-later
// Redacts the values in another session's query. The query appears in reports and tickets, and a value may be a password, a name or a card
// number.
#pragma once
#include <string>
#include <string_view>

#include "xa/databases/server.h"

namespace indoubt::databases {

// Each quoted string becomes '?', and each number of more than 11 digits becomes ?. Shorter numbers are kept, because they identify the
// awaited row. The query may be truncated anywhere. Quotes are parsed as this kind of server does by default.
std::string without_values(std::string_view query, Engine engine);

}  // namespace indoubt::databases
