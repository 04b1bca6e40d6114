// SPDX-License-Identifier: GPL-3.0-or-later
// How the letters of a text are written, judged by whether words come of it. For the readers of this folder.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace indoubt::workload {

// The lines that hold more than ASCII, as many as a judgement needs.
std::string lines_beyond_ascii(std::string_view bytes);
// Bytes that are no UTF-8: common Chinese characters in GB18030, which come in pairs of bytes and side by side, and not single accented
// letters.
bool looks_chinese(std::string_view bytes);
// Of lines_beyond_ascii(): some were written as UTF-8, others not. Whichever is chosen, the letters of the others would be wrong.
bool partly_utf8(std::string_view lines, bool chinese);
// The higher, the more the accented letters and signs of a UTF-8 text stand where Western European languages have them, or Cyrillic
// ones in words. Below zero: they make none.
std::int64_t likeness_to_words(std::string_view text);
// `around`: the characters that end a word.
std::string first_word_beyond_ascii(std::string_view text, std::string_view around, std::size_t bytes_max);

}  // namespace indoubt::workload
