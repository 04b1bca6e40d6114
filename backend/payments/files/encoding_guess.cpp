// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/encoding_guess.h"

#include <algorithm>

#include "base/plain_text.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

constexpr std::size_t sample_bytes = 1 << 16;

unsigned char byte_at(std::string_view bytes, std::size_t at) { return at < bytes.size() ? static_cast<unsigned char>(bytes[at]) : 0; }
bool beyond_ascii(char c) { return (c & 0x80) != 0; }
bool plain_letter(char32_t c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

bool one_of(char32_t c, std::u32string_view set) { return set.find(c) != set.npos; }
bool small(char32_t c) { return (c >= 'a' && c <= 'z') || (c >= 0xdf && c <= 0xff && c != 0xf7) || one_of(c, U"œšž"); }
bool capital(char32_t c) { return (c >= 'A' && c <= 'Z') || (c >= 0xc0 && c <= 0xde && c != 0xd7) || one_of(c, U"ŒŠŽŸ"); }
bool letter_of_words(char32_t c) { return small(c) || capital(c); }

bool cyrillic(char32_t c) { return c >= 0x401 && c <= 0x45f; }
bool small_cyrillic(char32_t c) { return cyrillic(c) && c >= 0x430; }

int likeness_to_russian(char32_t before, char32_t c, char32_t behind) {
    if (letter_of_words(before) || letter_of_words(behind)) return -3;
    if (!cyrillic(before) && !cyrillic(behind)) return 0;
    return small_cyrillic(before) && !small_cyrillic(c) ? -3 : 2;
}

int likeness(char32_t before, char32_t c, char32_t behind) {
    if (cyrillic(c)) return likeness_to_russian(before, c, behind);
    if (letter_of_words(c) && before > 0x7f && behind > 0x7f && letter_of_words(before) && letter_of_words(behind)) return -2;
    const bool inside = letter_of_words(before) && letter_of_words(behind);
    if (small(c)) {
        if (capital(behind)) return c == U'ß' ? 1 : -2;  // GROßMANN is plausible, but díAzur is not
        if (!letter_of_words(before) && !letter_of_words(behind)) return one_of(c, U"àéèóò") ? 1 : -2;
        if (c == U'œ') return behind == 'u' ? 4 : 1;
        return one_of(c, U"äöüßéèêëàâçîïôûùñáíóúãõåøæ") ? 3 : 1;
    }
    if (capital(c)) {
        if (small(before) || (capital(before) && small(behind))) return -3;  // CafÈ, MŸller
        if (!letter_of_words(before) && !letter_of_words(behind)) return one_of(c, U"ÀÈÉ") ? 1 : -1;
        return one_of(c, U"ÀÁÂÃÄÇÈÉÊÍÎÑÓÔÕÖÚÜ") ? 2 : 1;
    }
    if (one_of(c, U"’·\u00a0")) return 1;
    if (one_of(c, U"€£§°´ªº¿¡«»‘“”„‚–—…•©®™")) return inside ? -2 : 1;
    return -3;
}

}  // namespace

std::string lines_beyond_ascii(std::string_view bytes) {
    std::string lines;
    for (std::size_t at = 0; lines.size() < sample_bytes;) {
        const auto found = std::find_if(bytes.begin() + static_cast<std::ptrdiff_t>(at), bytes.end(), beyond_ascii);
        if (found == bytes.end()) break;
        const auto hit = static_cast<std::size_t>(found - bytes.begin());
        const std::size_t before = bytes.find_last_of("\r\n", hit), from = std::max(at, before == bytes.npos ? 0 : before + 1);
        at = std::min(bytes.find_first_of("\r\n", hit), bytes.size());
        lines.append(bytes.substr(from, at - from)) += '\n';
    }
    return lines;
}

bool looks_chinese(std::string_view bytes) {
    std::int64_t chinese = 0, western = 0, all = 0, common = 0;
    for (std::size_t at = 0; at < bytes.size();) {
        if (!beyond_ascii(bytes[at])) {
            ++at;
            continue;
        }
        const char32_t before = at == 0 ? 0 : byte_at(bytes, at - 1);
        std::int64_t characters = 0;
        bool all_high = true;
        while (at < bytes.size() && beyond_ascii(bytes[at])) {
            const unsigned char first = byte_at(bytes, at), second = byte_at(bytes, at + 1);
            common += ((first >= 0xb0 && first <= 0xd7) || (first >= 0xa1 && first <= 0xa3)) && second >= 0xa1;  // as in GB 2312, level 1
            ++all;
            if (second >= '0' && second <= '9' && beyond_ascii(static_cast<char>(byte_at(bytes, at + 2)))) {  // four bytes: rare names
                at += 4;
            } else if (second < 0x40 || second == 0x7f || second == 0xff || first == 0x80 || first == 0xff) {
                return false;
            } else {
                all_high = all_high && second >= 0xa1;
                at += 2;
            }
            ++characters;
        }
        if (characters > 1)
            chinese += characters;
        else if (all_high && !plain_letter(before) && !plain_letter(byte_at(bytes, at)))
            ++chinese;
        else
            ++western;
    }
    return chinese > western && common * 2 > all;
}

bool partly_utf8(std::string_view lines, bool chinese) {
    const auto all = base::split_terminated(lines, '\n');
    const auto good = std::ranges::count_if(all, base::valid_utf8);
    return chinese ? good * 2 > std::ssize(all) : good > 0;  // a few pairs of Chinese characters look like UTF-8, accented letters do not
}

std::int64_t likeness_to_words(std::string_view text) {
    std::int64_t sum = 0;
    char32_t before = 0, c = 0;
    for (std::size_t at = 0; at <= text.size();) {
        const char32_t behind = at < text.size() ? base::next_character(text, at) : (++at, 0);
        if (c > 0x7f) sum += likeness(before, c, behind) - 1;
        before = c;
        c = behind;
    }
    return sum;
}

std::string first_word_beyond_ascii(std::string_view text, std::string_view around, std::size_t bytes_max) {
    const auto found = std::find_if(text.begin(), text.end(), beyond_ascii);
    if (found == text.end()) return "";
    const auto hit = static_cast<std::size_t>(found - text.begin());
    const std::size_t before = text.find_last_of(around, hit), from = before == text.npos ? 0 : before + 1;
    return fitted(text.substr(from, std::min(text.find_first_of(around, hit), text.size()) - from), bytes_max);
}

}  // namespace indoubt::workload
