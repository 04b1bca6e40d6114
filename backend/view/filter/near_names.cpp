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
constexpr std::size_t two_edits_letters_min = 8, three_edits_letters_min = 10;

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
    // The first spelling that fits is used. S stands for the hissing sounds, which each language writes in its own way.
    static constexpr auto spellings = std::to_array<Spelling>(
        {{U"tsch", U'S'}, {U"tch", U'S'}, {U"sch", U'S'}, {U"sh", U'S'}, {U"ch", U'S'}, {U"zh", U'S'}, {U"cz", U'S'},
         {U"sz", U'S'},   {U"ae", U'a'},  {U"oe", U'o'},  {U"ue", U'u'}, {U"ou", U'u'}, {U"oo", U'u'}, {U"ee", U'i'},
         {U"ph", U'f'},   {U"dt", U't'},  {U"th", U't'},  {U"kh", U'k'}, {U"gh", U'g'}, {U"c", U'k'},  {U"q", U'k'},
         {U"w", U'v'},    {U"y", U'i'},   {U"z", U's'},   {U"x", U'S'}});
    std::u32string sound;
    while (!letters.empty()) {
        const auto* known = std::ranges::find_if(spellings, [&](const Spelling& one) { return letters.starts_with(one.first); });
        const auto [written, letter] = known != spellings.end() ? *known : Spelling{letters.substr(0, 1), letters.front()};
        if (!sound.ends_with(letter)) sound += letter;
        letters.remove_prefix(written.size());
    }
    return sound;
}

bool within_edits(std::u32string_view a, std::u32string_view b, std::size_t edits) {
    for (; !a.empty() && b.starts_with(a.front()); b.remove_prefix(1)) a.remove_prefix(1);
    if (a.empty() || b.empty() || edits == 0) return a.size() + b.size() <= edits;
    if (a.size() > b.size() + edits || b.size() > a.size() + edits) return false;
    const auto rest_fits = [&](std::size_t of_a, std::size_t of_b) { return within_edits(a.substr(of_a), b.substr(of_b), edits - 1); };
    const bool swapped = a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0];
    return rest_fits(1, 1) || rest_fits(1, 0) || rest_fits(0, 1) || (swapped && rest_fits(2, 2));
}

}  // namespace

std::vector<std::string> name_words(std::string_view name) {
    const std::string spelled = base::spelled(name);
    std::vector<std::string> words;
    constexpr std::size_t particle_bytes_max = 3;
    std::string_view last, before_last;  // the preceding words, if they are particles
    for (const std::string_view word : words_in(spelled)) {
        words.emplace_back(word);
        for (const std::string_view particle : {last, before_last})  // Nobody hears the spaces in "van den Berg".
            if (!particle.empty()) words.emplace_back(particle.data(), word.data() + word.size());
        before_last = std::exchange(last, word);
        if (word.size() > particle_bytes_max) last = before_last = {};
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
    const std::size_t length = std::max(letters.size(), m_letters.size());
    const std::size_t edits = length >= three_edits_letters_min ? 3 : length >= two_edits_letters_min ? 2 : 1;
    return m_allows_error &&
           (within_edits(letters, m_letters, 1) || (m_sound.size() >= misheard_bytes_min && within_edits(sound, m_sound, edits)));
}

bool NearName::matches_name(std::string_view name) const {
    return std::ranges::any_of(name_words(name), [this](const std::string& word) { return matches_word(word); });
}

std::size_t NearName::errors_in(std::string_view name) const {
    std::size_t errors = errors_max;
    for (const std::string& word : name_words(name))
        for (const std::u32string letters = letters_in(word); errors > 0 && within_edits(letters, m_letters, errors - 1);) --errors;
    return errors;
}

}  // namespace indoubt::view
