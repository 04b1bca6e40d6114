// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/strings.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <ranges>

namespace indoubt::base {

std::string lower(std::string_view text) { return absl::AsciiStrToLower({text.data(), text.size()}); }
std::string upper(std::string_view text) { return absl::AsciiStrToUpper({text.data(), text.size()}); }

std::string capitalized(std::string text) {
    if (!text.empty()) text.front() = upper(text.front());
    return text;
}

bool same_but_for_case(std::string_view a, std::string_view b) {
    return absl::EqualsIgnoreCase({a.data(), a.size()}, {b.data(), b.size()});
}

std::string_view trimmed(std::string_view text, std::string_view blanks) {
    return trimmed_end(text.substr(std::min(text.find_first_not_of(blanks), text.size())), blanks);
}

std::vector<std::string_view> split_at(std::string_view text, char separator) {
    if (text.empty()) return {text};
    std::vector<std::string_view> pieces;
    for (const auto piece : std::views::split(text, separator)) pieces.emplace_back(piece);
    return pieces;
}

std::vector<std::string_view> split_terminated(std::string_view text, char terminator) {
    auto pieces = split_at(text, terminator);
    if (pieces.back().empty()) pieces.pop_back();
    return pieces;
}

std::vector<std::string_view> words_in(std::string_view text, std::string_view separators) {
    const absl::ByAnyChar any({separators.data(), separators.size()});
    std::vector<std::string_view> words;
    for (const auto word : absl::StrSplit(absl::string_view(text.data(), text.size()), any, absl::SkipEmpty()))
        words.emplace_back(word.data(), word.size());
    return words;
}

}  // namespace indoubt::base
