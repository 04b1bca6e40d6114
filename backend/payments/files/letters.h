// SPDX-License-Identifier: GPL-3.0-or-later
// Letters as people and programs vary them without meaning another word. Pure functions over UTF-8 text; any thread.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::workload {

// What a person reads there: one blank for any white space, none around, and accents joined with their letters, which macOS stores
// apart. Else the text stays as it is.
std::string tidy(std::string_view text);

// Without the apostrophe that keeps a spreadsheet from computing a text: '=1+1 is =1+1. The console writes its tables so
// (ui/widgets/typed_text.h).
std::string_view typed_in_cell(std::string_view cell);

// For comparing words: small letters without accents, words and numbers parted by single blanks, also in "EndToEndId" and
// "18.Dez.2026", other signs gone. Chinese words stay together, in simplified characters.
std::string folded(std::string_view text);
// The words of a text that has one blank between them, as views into it.
std::vector<std::string_view> words_of(std::string_view text);
// Whether `word` is in a list that has a blank before and after each of its words.
bool lists_word(std::string_view list, std::string_view word);

}  // namespace indoubt::workload
