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

// The text is UTF-8, and may have a byte-order mark, tabs, and CR LF or CR line ends. Its types may also follow those in `known`. Errors
// name the line and the cause.
base::Result<Book> read_types(std::string_view text, const Book& known = {});
std::string written(const Type& type);  // its line in the file, which parses back to the same type

// The built-in types, in this format.
std::string_view built_in_text();
const Book& built_in();
// The built-in types, followed by `loaded`. A loaded type with the name of a built-in one replaces it in place.
Book with_built_in(const Book& loaded);

}  // namespace indoubt::types
