// SPDX-License-Identifier: GPL-3.0-or-later
// What people read of types: "captured", and on a button "Capture". Types of a user's own have their name.
#pragma once
#include <string_view>
#include <vector>

#include "base/text.h"
#include "events/payment.h"

namespace indoubt::types {

Text done_word(const events::Payment& payment);  // "captured"; "wages back"
Text title(std::string_view type);               // "Capture"; "Wages back"

std::vector<std::string_view> usual_reason_codes();  // why money goes back: AC04...
Text reason_words(std::string_view code);            // "the account is closed"; empty: it is none of those

}  // namespace indoubt::types
