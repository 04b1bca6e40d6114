// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/near_names.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/utf8.h"
#include "view/fold/text_match.h"

namespace indoubt::view {
namespace {

constexpr std::size_t misheard_bytes_min = 4;      // four Latin letters, or two Chinese characters
constexpr std::size_t any_vowels_letters_min = 6;  // The consonants of a longer name identify it: Muhammad is Mohammed.

bool is_vowel(char32_t letter) { return std::u32string_view(U"aeiou").find(letter) != std::u32string_view::npos; }

std::u32string letters_in(std::string_view word) {
    std::u32string letters;
    if (!base::valid_utf8(word)) return letters;
    for (std::size_t at = 0; at < word.size();)
        if (const char32_t c = base::next_character(word, at); c >= 0x80 || (c >= U'a' && c <= U'z') || (c >= U'0' && c <= U'9'))
            letters += c;
    return letters;
}

std::u32string sound_of(std::u32string_view letters) {
    using Spelling = std::pair<std::u32string_view, char32_t>;
    static constexpr std::array<Spelling, 8> spellings{
        {{U"ae", U'a'}, {U"oe", U'o'}, {U"ue", U'u'}, {U"ph", U'f'}, {U"dt", U't'}, {U"th", U't'}, {U"c", U'k'}, {U"y", U'i'}}};
    std::u32string sound;
    while (!letters.empty()) {
        const auto* known = std::ranges::find_if(spellings, [&](const Spelling& one) { return letters.starts_with(one.first); });
        const auto [written, letter] = known != spellings.end() ? *known : Spelling{letters.substr(0, 1), letters.front()};
        if (!sound.ends_with(letter)) sound += letter;
        letters.remove_prefix(written.size());
    }
    return sound;
}

bool within_one_edit(std::u32string_view a, std::u32string_view b) {
    for (; !a.empty() && b.starts_with(a.front()); b.remove_prefix(1)) a.remove_prefix(1);
    for (; !a.empty() && b.ends_with(a.back()); b.remove_suffix(1)) a.remove_suffix(1);
    return (a.size() <= 1 && b.size() <= 1) || (a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0]);
}

}  // namespace

std::vector<std::string> name_words(std::string_view name) {
    const std::string spelled = base::spelled(name);
    std::vector<std::string> words;
    for (const std::string_view word : words_in(spelled)) {
        words.emplace_back(word);
        for (const std::string_view part : split_at(word, '-'))
            if (!part.empty() && part != word) words.emplace_back(part);
    }
    return words;
}

NearName::NearName(std::string_view heard)
    : m_letters(letters_in(base::spelled(heard))),
      m_sound(sound_of(m_letters)),
      m_allows_error(base::spelled(heard).size() >= misheard_bytes_min) {}

bool NearName::matches_word(std::string_view word) const {
    const std::u32string letters = letters_in(word), sound = sound_of(letters);
    if (letters.empty() || m_letters.empty()) return false;
    const auto alike = [](char32_t a, char32_t b) { return a == b || (is_vowel(a) && is_vowel(b)); };
    if (m_sound.size() >= any_vowels_letters_min ? std::ranges::equal(sound, m_sound, alike) : sound == m_sound) return true;
    return m_allows_error &&
           (within_one_edit(letters, m_letters) || (m_sound.size() >= misheard_bytes_min && within_one_edit(sound, m_sound)));
}

bool NearName::matches_name(std::string_view name) const {
    return std::ranges::any_of(name_words(name), [this](const std::string& word) { return matches_word(word); });
}

}  // namespace indoubt::view
