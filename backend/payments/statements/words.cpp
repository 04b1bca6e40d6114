// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/words.h"

#include <algorithm>
#include <utility>

#include "base/plain_text.h"
#include "base/spelling.h"
#include "base/utf8.h"

namespace indoubt::statements {
namespace {

constexpr char no_gap = '_', word_gap = ' ';
constexpr char number_gap = '-';  // inside a number such as 2031-17 or 17-A
constexpr char joint = '+';       // between words that may belong to one code, such as CN-INV
constexpr char unspaced = '~';    // between two Chinese or Japanese characters, which may belong to one word
constexpr std::size_t compared_bytes_max = 2000;

bool is_latin_letter(char c) { return c >= 'a' && c <= 'z'; }

bool is_word_character(char32_t c) {
    if (c < 0x80) return is_digit(static_cast<char>(c)) || is_latin_letter(static_cast<char>(c));
    return c >= 0xc0 && (c < 0x2000 || c >= 0x3040);
}

// Japanese and Chinese have no spaces, so each character counts as a word.
bool is_word_by_itself(char32_t c) { return c >= 0x3040 && c <= 0x9fff; }

// Banks write "ü" as "u" or as "ue".
bool ends_umlaut(std::string_view text, std::size_t at) {
    return text[at] == 'e' && at > 0 && std::string_view("aou").find(text[at - 1]) != std::string_view::npos && at + 1 < text.size() &&
           is_latin_letter(text[at + 1]);
}

// German banks join fields without a space: EREF+4711SVWZ+Rent.
bool starts_with_tag(std::string_view text) {
    return text.size() > 4 && text[4] == '+' && is_listed(text.substr(0, 4), " eref kref mref cred debt svwz abwa abwe iban ");
}

// Slashes and full stops also end fields and sentences, so they only join a short suffix to a number.
char gap_at(std::string_view text, std::size_t at) {
    const auto after = [&](std::size_t distance) { return at + distance < text.size() ? text[at + distance] : ' '; };
    const auto is_alphanumeric = [](char c) { return is_digit(c) || is_latin_letter(c); };
    const bool hyphen = text[at] == '-' || text[at] == '_';
    if (at == 0 || !is_alphanumeric(text[at - 1]) || !is_alphanumeric(after(1))) return word_gap;
    if (is_digit(text[at - 1]) && (hyphen || text[at] == '.' || text[at] == '/')) {
        if (is_digit(after(1)) || (hyphen && after(2) == ' ')) return number_gap;
        if (!is_latin_letter(after(2)) || !is_latin_letter(after(3))) return joint;
    }
    return hyphen ? joint : word_gap;
}

bool ends_word(char gap) { return gap == word_gap || gap == joint || gap == unspaced; }

}  // namespace

bool is_listed(std::string_view word, std::string_view vocabulary) {
    return vocabulary.find(" " + std::string(word) + " ") != std::string_view::npos;
}

Words::Words(std::string_view text) : m_written_bytes(text.size()) {
    if (base::valid_utf8(text)) append(base::spelled(base::beginning(text, compared_bytes_max)));
    m_gaps += word_gap;
}

void Words::append(std::string_view text) {
    char gap = word_gap;
    for (std::size_t next = 0; next < text.size();) {
        const std::size_t at = next;
        const char32_t character = base::next_character(text, next);
        if (!is_word_character(character)) {
            gap = gap_at(text, at);
        } else if (starts_with_tag(text.substr(at))) {
            next = at + 4;
        } else if (!ends_umlaut(text, at)) {
            m_letters += text.substr(at, next - at);
            m_gaps += is_word_by_itself(character) == (gap == unspaced) ? gap : word_gap;
            m_gaps.resize(m_letters.size(), no_gap);
            gap = is_word_by_itself(character) ? unspaced : no_gap;
        }
    }
}

bool Words::has_number() const { return std::ranges::any_of(m_letters, is_digit); }

bool Words::has_code() const {
    constexpr std::size_t long_number = 7, prefix_letters_min = 2;
    constexpr std::string_view documents =
        " invoice inv order bill contract no nr ref rechnung re auftrag facture factura fattura factuur 票 单 号 ";
    std::string_view before;
    for (const std::string_view part : parts()) {
        const std::string_view word = std::exchange(before, part);
        if (!is_digit(part[0])) continue;
        if (!word.empty() && is_listed(word, documents)) return true;
        const bool may_be_date =
            part.size() >= 4 && part.size() <= 8 && (part.starts_with("20") || part.substr(part.size() - 4).starts_with("20"));
        const bool has_prefix =
            word.size() >= prefix_letters_min && m_gaps[static_cast<std::size_t>(part.data() - m_letters.data())] != word_gap;
        if (!may_be_date && (has_prefix || part.size() >= long_number)) return true;
    }
    return false;
}

std::vector<std::string_view> Words::parts() const {
    std::vector<std::string_view> found;
    for (std::size_t start = 0, end = 1; end <= m_letters.size(); ++end) {
        if (!ends_word(m_gaps[end]) && is_digit(m_letters[end]) == is_digit(m_letters[start])) continue;
        found.push_back(std::string_view(m_letters).substr(start, end - start));
        start = end;
    }
    return found;
}

// The letters of `phrase` occur at `at`. A bank may group a long number, break a line anywhere or drop punctuation. It does not move
// separators: 1-12 is not 11-2.
Agreement Words::compare_gaps(std::size_t at, const Words& phrase) const {
    constexpr std::size_t long_number = 8;
    constexpr std::string_view digits = "0123456789";
    const std::string& wanted = phrase.m_letters;
    const char before = m_gaps[at], after = m_gaps[at + wanted.size()];
    if (!ends_word(before) || after == no_gap) return Agreement::unknown;
    if (after == number_gap) return Agreement::different;
    bool added = false, removed = false,
         similar = ((before == joint || after == joint) && phrase.has_number()) || before == unspaced || after == unspaced;
    for (std::size_t i = 1, start = 0; i < wanted.size(); ++i) {
        if (!is_digit(wanted[i - 1]) || !is_digit(wanted[i])) start = i;
        const bool here = m_gaps[at + i] != no_gap, there = phrase.m_gaps[i] != no_gap;
        if (start == i || here == there) continue;
        (here ? added : removed) = true;
        if (std::min(wanted.find_first_not_of(digits, i), wanted.size()) - start >= long_number) continue;
        if (m_gaps[at + i] == number_gap) return Agreement::different;
        similar = true;
    }
    if (added && removed) return Agreement::different;
    return similar ? Agreement::similar : Agreement::same;
}

Agreement Words::find(const Words& phrase) const {
    Agreement best = Agreement::unknown;
    if (phrase.empty()) return best;
    for (auto at = m_letters.find(phrase.m_letters); at != std::string::npos && best != Agreement::same;
         at = m_letters.find(phrase.m_letters, at + 1))
        if (const Agreement one = compare_gaps(at, phrase); best == Agreement::unknown || supports(one)) best = one;
    return best;
}

bool Words::is_cut_from(const Words& whole) const {
    constexpr std::size_t shortest_field = 16, line = 35, longest_field = 137;  // 140 bytes, less an incomplete character
    if (empty() || m_written_bytes < shortest_field) return false;
    std::string_view kept = m_letters;
    if (ends_umlaut(m_letters + "x", kept.size() - 1)) kept.remove_suffix(1);
    if (whole.m_letters.size() <= kept.size() || !whole.m_letters.starts_with(kept)) return false;
    // A shorter number is another number, unless the field is full.
    return !is_digit(kept.back()) || ends_word(whole.m_gaps[kept.size()]) || m_written_bytes % line == 0 ||
           m_written_bytes >= longest_field;
}

bool Words::abbreviates(const Words& other) const {
    return has_number() && std::ranges::equal(parts(), other.parts(), [](std::string_view a, std::string_view b) {
               return a == b || (!is_digit(a[0]) && (a.starts_with(b) || b.starts_with(a)));
           });
}

bool Words::renumbers(const Words& reference) const {
    if (!has_number() || !reference.has_number()) return false;
    const auto ours = parts(), theirs = reference.parts();
    for (std::size_t k = 1; k < theirs.size(); ++k) {
        if (is_digit(theirs[k - 1][0]) || !is_digit(theirs[k][0]) || std::ranges::find(ours, theirs[k]) != ours.end()) continue;
        for (std::size_t i = 1; i < ours.size(); ++i)
            if (ours[i - 1] == theirs[k - 1] && is_digit(ours[i][0])) return true;
    }
    return false;
}

}  // namespace indoubt::statements
