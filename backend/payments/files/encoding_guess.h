// SPDX-License-Identifier: GPL-3.0-or-later
// Guesses the encoding of a text by whether it yields plausible words. Internal to this folder.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace indoubt::workload {

// A sample of the lines that contain non-ASCII bytes, large enough for a guess.
std::string lines_beyond_ascii(std::string_view bytes);
// Whether bytes that are not UTF-8 look like common Chinese characters in GB18030. Those form runs of byte pairs, unlike isolated accented
// letters.
bool looks_chinese(std::string_view bytes);
// Whether only some of the lines from lines_beyond_ascii() are UTF-8, so that any single encoding would garble a part of the file.
bool partly_utf8(std::string_view lines, bool chinese);
// Scores how well the non-ASCII characters of a UTF-8 text fit Western European or Cyrillic words. Higher is better, and a negative score
// means that they form no words.
std::int64_t likeness_to_words(std::string_view text);
// `around`: the characters that end a word.
std::string first_word_beyond_ascii(std::string_view text, std::string_view around, std::size_t bytes_max);

}  // namespace indoubt::workload
