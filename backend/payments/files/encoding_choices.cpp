// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/encoding_choices.h"

#include <algorithm>
#include <array>
#include <set>

#include "base/charset.h"
#include "base/plain_text.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

// Each cell has a character that the earlier ones lack, because many encodings agree on some letters.
std::string affected_cells(std::string_view text) {
    constexpr std::size_t cells_max = 3, cell_bytes_max = 40;
    constexpr std::string_view ends = ",;\t|\"\r\n";
    std::set<char32_t> shown;
    std::string preview;
    for (std::size_t from = 0, cells = 0; from < text.size() && cells < cells_max;) {
        const std::string_view cell = text.substr(from, text.find_first_of(ends, from) - from);
        from += cell.size() + 1;
        const std::size_t before = shown.size();
        for (std::size_t at = 0; at < cell.size();)
            if (const char32_t c = base::next_character(cell, at); c >= 0x80) shown.insert(c);
        if (shown.size() > before) preview += (cells++ == 0 ? "" : ", ") + fitted(tidy(cell), cell_bytes_max);
    }
    return preview.empty() ? fitted(text.substr(0, text.find_first_of("\r\n")), cell_bytes_max) : preview;
}

}  // namespace

std::vector<EncodingChoice> encoding_choices(std::string_view bytes) {
    constexpr std::size_t sample_bytes = 1U << 18;
    const bool is_wide = bytes.contains('\0');
    if (is_wide) {
        bytes = bytes.substr(0, sample_bytes);
    } else {  // The sample begins with the first affected line.
        const auto first = static_cast<std::size_t>(std::ranges::find_if(bytes, [](char c) { return (c & 0x80) != 0; }) - bytes.begin());
        bytes.remove_prefix(bytes.find_last_of("\r\n", first) + 1);
        if (bytes.size() > sample_bytes) bytes = bytes.substr(0, bytes.find_last_of("\r\n", sample_bytes));
    }
    std::vector<EncodingChoice> choices;
    const auto offer = [&](std::string_view name) {
        if (const auto text = base::decode_exactly(bytes, name); text && !text->contains('\0'))
            choices.push_back({std::string(name), affected_cells(*text)});
    };
    if (is_wide)
        std::ranges::for_each(std::array{"utf-16le", "utf-16be"}, offer);
    else
        std::ranges::for_each(common_encodings, offer);
    return choices;
}

}  // namespace indoubt::workload
