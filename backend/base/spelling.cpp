// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/spelling.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <vector>

namespace indoubt::base {

namespace {

struct Letter {
    char32_t letter;
    std::string_view plain;
};
// Letters that Unicode does not decompose, with the ASCII that users type for them.
constexpr Letter letters_of_their_own[] = {{U'ø', "o"}, {U'ł', "l"}, {U'đ', "d"},  {U'ð', "d"},  {U'þ', "p"}, {U'ħ', "h"},
                                           {U'ŧ', "t"}, {U'ı', "i"}, {U'æ', "ae"}, {U'œ', "oe"}, {U'ŋ', "n"}, {U'ĸ', "k"}};
// Characters whose Unicode decomposition is not what users type.
constexpr Letter taken_whole[] = {{U'´', "'"}, {U'×', "*"}, {U'÷', "/"},   {U'ŀ', "l"},  {U'Ŀ', "l"},
                                  {U'ŉ', "n"}, {0x85, " "}, {0x2028, " "}, {0x2029, " "}};

template <std::size_t N>
const Letter* find_letter(const Letter (&table)[N], char32_t letter) {
    const auto* found = std::find_if(std::begin(table), std::end(table), [&](const Letter& one) { return one.letter == letter; });
    return found == std::end(table) ? nullptr : found;
}

// Marks above, below or through a letter. Marks that form a different letter are kept, such as Japanese voicing marks and Indic vowel
// signs.
bool is_accent(utf8proc_int32_t c) {
    constexpr int overlay = 1, first_place = 10;  // canonical combining classes
    const utf8proc_property_t* property = utf8proc_get_property(c);
    return property->category == UTF8PROC_CATEGORY_MN && (property->combining_class == overlay || property->combining_class >= first_place);
}

std::string spell(char32_t character) {
    if (const Letter* whole = find_letter(taken_whole, character)) return std::string(whole->plain);
    constexpr auto options =
        static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE | UTF8PROC_LUMP);
    std::array<utf8proc_int32_t, 32> parts{};  // the longest has 18
    const auto count = utf8proc_decompose_char(static_cast<utf8proc_int32_t>(character), parts.data(), parts.size(), options, nullptr);
    std::string out;
    for (utf8proc_ssize_t i = 0; i < std::min<utf8proc_ssize_t>(count, parts.size()); ++i) {
        const utf8proc_int32_t part = parts[static_cast<std::size_t>(i)];
        if (is_accent(part)) continue;
        if (part < 0x80) {
            out += spelled(static_cast<char>(part));
            continue;
        }
        if (const Letter* own = find_letter(letters_of_their_own, static_cast<char32_t>(part))) {
            out += own->plain;
            continue;
        }
        std::array<utf8proc_uint8_t, 4> bytes{};
        const auto size = utf8proc_encode_char(part, bytes.data());
        out.append(reinterpret_cast<const char*>(bytes.data()), static_cast<std::size_t>(size));
    }
    return out;
}

// Results below this code point are cached, because accented Latin, Greek, Cyrillic and similar letters are frequent.
constexpr char32_t known_end = 0x3100;
const std::string& spell_known(char32_t character) {
    static const std::vector<std::string> known = [] {
        std::vector<std::string> all(known_end);
        for (char32_t c = 0x80; c < known_end; ++c) all[c] = spell(c);
        return all;
    }();
    return known[character];
}

bool is_ideograph(char32_t c) { return (c >= 0x3400 && c <= 0x4dbf) || (c >= 0x4e00 && c <= 0x9fff); }

}  // namespace

std::string spelled(std::string_view written) {
    std::string out;
    out.reserve(written.size());
    const auto put = [&out](char c) {
        if (c != ' ' || (!out.empty() && out.back() != ' ')) out += c;
    };
    const auto add = [&](std::string_view text) { std::for_each(text.begin(), text.end(), put); };
    for (std::size_t at = 0; at < written.size();) {
        const char c = written[at];
        if (static_cast<unsigned char>(c) < 0x80) {
            put(c >= '\t' && c <= '\r' ? ' ' : spelled(c));
            ++at;
            continue;
        }
        utf8proc_int32_t character = 0;
        const auto size = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(written.data()) + at,
                                           static_cast<utf8proc_ssize_t>(written.size() - at), &character);
        const std::string_view as_it_is = written.substr(at, size > 0 ? static_cast<std::size_t>(size) : 1);
        at += as_it_is.size();
        const auto letter = static_cast<char32_t>(character);
        if (size <= 0 || is_ideograph(letter))
            out += as_it_is;
        else if (letter < known_end)
            add(spell_known(letter));
        else
            add(spell(letter));
    }
    if (out.ends_with(' ')) out.pop_back();
    return out;
}

}  // namespace indoubt::base
