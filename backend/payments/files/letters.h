// SPDX-License-Identifier: GPL-3.0-or-later
// Normalises variations in spelling that do not change a word. Pure functions over UTF-8 text; any thread.
#pragma once
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "base/strings.h"

namespace indoubt::workload {

// Trims and collapses white space, and composes letters with their accents, which macOS stores separately. Nothing else changes.
std::string tidy(std::string_view text);
std::string with_plain_spaces(std::string_view text);  // the same without composing
inline bool is_ascii(std::string_view text) {
    return std::ranges::none_of(text, [](char c) { return (c & 0x80) != 0; });
}

// Removes the apostrophe that stops a spreadsheet from evaluating a text: '=1+1 becomes =1+1. The console adds it when it exports tables
// (ui/widgets/typed_text.h).
std::string_view typed_in_cell(std::string_view cell);

// The form in which words are compared: lower case, without accents or punctuation, and with single spaces between words and numbers, even
// in "EndToEndId" and "18.Dez.2026". Chinese words are not split, and are converted to simplified characters.
std::string folded(std::string_view text);
// Splits a text at single spaces. The results are views into it.
inline std::vector<std::string_view> words_of(std::string_view text) { return base::split_terminated(text, ' '); }
// Whether `word` is in a list that has a blank before and after each of its words.
bool lists_word(std::string_view list, std::string_view word);

}  // namespace indoubt::workload
