// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/misreadings.h"

#include <set>

#include "base/charset.h"
#include "base/plain_text.h"
#include "payments/files/encoding_choices.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

constexpr std::string_view guessed_encodings[] = {"windows-1252", "cp850", "macintosh", "windows-1251", "gb18030"};
constexpr std::string_view once_composed =
    "ÀÁÂÃÄÅÇÈÉÊËÌÍÎÏÑÒÓÔÕÖÙÚÛÜÝàáâãäåçèéêëìíîïñòóôõöùúûüýÿĀāĂăĄąĆ"
    "ćĈĉĊċČčĎďĒēĔĕĖėĘęĚěĜĝĞğĠġĢģĤĥĨĩĪīĬĭĮįİĴĵĶķĹĺĻļĽľŃńŅņŇňŌōŎŏŐő"
    "ŔŕŖŗŘřŚśŜŝŞşŠšŢţŤťŨũŪūŬŭŮůŰűŲųŴŵŶŷŸŹźŻżŽžǍǎǏǐǑǒǓǔȘșȚț";

std::string partly_composed(std::string_view text) {
    std::string out;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t from = at;
        const char32_t c = base::next_character(text, at);
        const std::string_view character = text.substr(from, at - from);
        const bool may_join = c >= 0x300 && c <= 0x328 && !out.empty() && is_ascii({&out.back(), 1});
        if (const std::string letter = may_join ? base::composed(out.back() + std::string(character)) : "";
            letter.size() == 2 && once_composed.contains(letter))
            out.replace(out.size() - 1, 1, letter);
        else
            out += character;
    }
    return out;
}

// An ASCII letter follows each one, as in a word.
std::string distinct_characters(std::string_view text) {
    std::vector<bool> seen(0x110000);
    std::string characters;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t from = at;
        const char32_t c = base::next_character(text, at);
        if (c < 0x80 || seen[c]) continue;
        seen[c] = true;
        characters.append(text.substr(from, at - from)) += 'a';
    }
    return characters;
}

}  // namespace

std::optional<std::string> Misreading::decoded(std::string_view written) const {
    if (is_ascii(written) || (saved.empty() && !decomposed)) return std::string(written);
    if (decomposed) return base::decomposed(written);
    const auto bytes = base::encode_text(base::composed(written), saved);
    return bytes ? base::decode_exactly(*bytes, guessed) : std::nullopt;
}

std::optional<std::string> Misreading::name(std::string_view written) const {
    if (is_ascii(written)) return std::string(written);
    return decoded(written).transform([](const std::string& text) { return with_plain_spaces(partly_composed(text)); });
}

std::optional<events::References> Misreading::references(events::References written) const {
    using events::References;
    for (const auto field : {&References::reference, &References::end_to_end_id, &References::instruction_id, &References::message_id,
                             &References::payment_information_id}) {
        auto text = field == &References::reference ? name(written.*field) : decoded(written.*field);
        if (!text) return std::nullopt;
        written.*field = std::move(*text);
    }
    if (written.message_id == true_message_id) written.message_id = message_id;
    return written;
}

std::vector<Misreading> possible_misreadings(std::string_view text) {
    if (is_ascii(text)) return {};
    const std::string characters = distinct_characters(base::composed(text));
    std::vector<Misreading> all{{}, {.decomposed = true}};
    std::set<std::string> results{characters};
    for (const std::string_view saved : common_encodings)
        for (const std::string_view guessed : guessed_encodings)
            if (const auto result = Misreading{saved, guessed}.decoded(characters); result && results.insert(*result).second)
                all.push_back({saved, guessed});
    return all;
}

}  // namespace indoubt::workload
