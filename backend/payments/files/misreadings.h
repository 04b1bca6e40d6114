// SPDX-License-Identifier: GPL-3.0-or-later
// Up to 0.6.0, Indoubt guessed the encoding of a file, and composed only some letters. The keys and references of the rows that it paid
// rest on that reading, so a row is also compared in each form in which it may be stored. Pure functions; any thread.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "events/payment.h"

namespace indoubt::workload {

struct Misreading {
    std::string_view saved = {}, guessed = {};  // the encodings; empty if the file was in Unicode
    bool decomposed = false;                    // That file had its accents as separate characters.
    std::string true_message_id = {}, message_id = {};

    // `written` is not composed. The results are empty if 0.6.0 could not have read it in this way.
    std::optional<std::string> decoded(std::string_view written) const;
    std::optional<std::string> name(std::string_view written) const;  // also a reference
    std::optional<events::References> references(events::References written) const;
};

// Those that give different results for the characters of this text. They have no message ids yet.
std::vector<Misreading> possible_misreadings(std::string_view text);

}  // namespace indoubt::workload
