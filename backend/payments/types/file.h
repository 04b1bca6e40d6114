// SPDX-License-Identifier: GPL-3.0-or-later
// The text file of types, one type a line:
//
//   withdraw      debit payer amount; fee payer.bank/fees 1%; credit payee rest
//   refund        after card-capture: debit payee amount; credit payer amount
//
// A leg is a kind (debit, credit, fee, check, own-out, own-in), an account (payer, payee, payer.bank/fees, payee.bank/fees, C/fees) and an
// amount (amount, 0.2%, 0.25EUR, left, rest). `#` begins a comment.
#pragma once
#include <string>
#include <string_view>

#include "base/result.h"
#include "payments/types/type.h"

namespace indoubt::types {

inline constexpr std::size_t file_bytes_max = 64 * 1024, types_max = 200;

// UTF-8, also with a byte-order mark, tabs and the line ends of Windows and old Macs. `known`: types that one here may continue, too.
// Errors name the line and the cause.
base::Result<Book> read_types(std::string_view text, const Book& known = {});
std::string written(const Type& type);  // its line; read again it is the same type

// What every cluster knows, as such a file.
std::string_view built_in_text();
const Book& built_in();
// The built-in types; one of `loaded` with the name of one of them takes its place, the others stand behind them.
Book with_built_in(const Book& loaded);

}  // namespace indoubt::types
