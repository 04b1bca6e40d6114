// SPDX-License-Identifier: GPL-3.0-or-later
// Case, trimming, splitting and joining of ASCII text, independent of the locale. Views in a result refer to the argument. Any thread.
#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::base {

constexpr char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
constexpr char upper(char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; }
std::string lower(std::string_view text);
std::string upper(std::string_view text);
std::string capitalized(std::string text);
bool same_but_for_case(std::string_view a, std::string_view b);

std::string_view trimmed(std::string_view text, std::string_view blanks = " \t\r\n");
inline std::string_view trimmed_end(std::string_view text, std::string_view blanks) {
    return text.substr(0, text.find_last_not_of(blanks) + 1);
}

// The pieces between the separators, including empty ones. There is always at least one.
std::vector<std::string_view> split_at(std::string_view text, char separator);
// The same without an empty last piece, as std::getline reads them.
std::vector<std::string_view> split_terminated(std::string_view text, char terminator);
// The pieces between any of the separators, without empty ones.
std::vector<std::string_view> words_in(std::string_view text, std::string_view separators = " ");
inline std::vector<std::string> owned(const std::vector<std::string_view>& pieces) { return {pieces.begin(), pieces.end()}; }

// Joins the texts of the parts, and skips those that are empty.
template <class Range = std::vector<std::string>, class Projection = std::identity>
std::string join(const Range& parts, std::string_view between, Projection text_of = {}) {
    std::string out;
    for (const auto& part : parts)
        if (const auto& text = std::invoke(text_of, part); !text.empty()) out.append(out.empty() ? "" : between).append(text);
    return out;
}

}  // namespace indoubt::base
