// SPDX-License-Identifier: GPL-3.0-or-later
// How it is written down that somebody takes back what they have asked a second person for. The log has one word for that and for another
// one's no, "decline"; a withdrawal rests on no evidence, and has a mark in its place. People read as_given(): "withdraw request".
#pragma once
#include <string_view>

#include "events/record.h"

namespace indoubt::events {

inline constexpr std::string_view withdraws_request = "withdraw request";
inline constexpr std::string_view withdrawal_mark = "withdrawn";  // untranslated: nobody reads it

bool is_withdrawal(const OperatorNote& written);

}  // namespace indoubt::events
