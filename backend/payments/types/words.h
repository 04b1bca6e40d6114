// SPDX-License-Identifier: GPL-3.0-or-later
// Display names of payment types: "captured" as a status and "Capture" on a button. User-defined types are shown by their name.
#pragma once
#include <string_view>
#include <vector>

#include "base/text.h"
#include "events/payment.h"

namespace indoubt::types {

Text done_word(const events::Payment& payment);  // "captured"; "wages back"
Text title(std::string_view type);               // "Capture"; "Wages back"

std::vector<std::string_view> usual_reason_codes();  // return reason codes, such as AC04
Text reason_words(std::string_view code);            // "the account is closed"; empty for an unknown code

}  // namespace indoubt::types
