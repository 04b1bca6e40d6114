// SPDX-License-Identifier: GPL-3.0-or-later
// Converts the text files that users save to UTF-8. Nothing is guessed. Pure functions; any thread.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::base {

// A byte-order mark decides, and is removed. Otherwise the text is in the `declared` encoding, or in UTF-8 if there is none. A file that
// was saved again as UTF-8 is read as such, because its declaration often stays. The error names the line.
Result<std::string> decode_text(std::string_view bytes, std::string_view declared = {});
Result<std::string> decode_unicode(std::string_view bytes);  // for a file that cannot declare an encoding

Result<> check_encoding(std::string_view name);
// These only convert. They return nothing if a character is invalid in that encoding.
std::optional<std::string> encode_text(std::string_view utf8, std::string_view encoding);
std::optional<std::string> decode_exactly(std::string_view bytes, std::string_view encoding);

// The normalisation forms NFC and NFD. Invalid UTF-8 is unchanged.
std::string composed(std::string_view text);
std::string decomposed(std::string_view text);
char32_t without_accents(char32_t letter);  // It changes only Latin letters.

}  // namespace indoubt::base
