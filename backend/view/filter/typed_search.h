// SPDX-License-Identifier: GPL-3.0-or-later
// Reads what an operator types to find a payment: names, references, amounts, days and payment types, beside terms of the filter
// language. Pure; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/written_time.h"

namespace indoubt::view {

struct TypedWord {
    enum class Meaning : std::uint8_t { name, reference, amount, currency, days, type };
    Meaning meaning = Meaning::name;
    std::string text;       // as typed, without the punctuation after it: "Lefevre", "last week"
    std::string term;       // the filter for the payments that have it
    std::string near_term;  // the filter for those that have something similar; empty for a currency, which a near match may lack
    std::string first_day = {}, last_day = {};  // of a week or a month
};

struct TypedSearch {
    TypedSearch(std::string_view typed, std::int64_t now_ns, Zone zone);

    // The filter for its matches. The payments of `accounts` match too.
    std::string filter(const std::vector<std::string>& accounts = {}) const;
    // Narrows `matches` to those that may have one of `references` as a whole. Empty if there are no references.
    std::string whole_reference_filter(const std::string& matches) const;

    std::string text;                     // all of it, with plain punctuation
    std::vector<TypedWord> words;         // those without a field; none if it uses `or`, a negation or parentheses
    std::string other_terms;              // the fields and quoted texts beside the words
    std::vector<std::string> references;  // every text in it that may be a whole reference
    bool valid = true;                    // it is a filter; otherwise it is searched for as plain text
    bool free_text = true;                // it has no field, quotation or negation
    bool punctuated = false;              // punctuation was removed from a word
    bool rough = false;                   // it says "about" or "around"
};

}  // namespace indoubt::view
