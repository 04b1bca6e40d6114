// SPDX-License-Identifier: GPL-3.0-or-later
// What Indoubt notices about a request is a note or a doubt. A note is a Text, and cannot change who is paid, how much or how often. A
// doubt can, so it rejects its row or its request until an answer names its kind. `--yes` answers none.
#pragma once
#include <array>
#include <cstdint>
#include <set>
#include <string_view>

#include "base/text.h"

namespace indoubt::base {

enum class DoubtKind : std::uint8_t {
    other_name,
    duplicate,
    repeated_row,
    total,
    shifted_cells,
    zeros,
    minor_units,
    column,
    title,
    zero_price,
    large_move,
    repeated_prices,
    other_holder,
    weaker_rules,
    unfinished_request,
    namesake,
    cancelled,
};

// The terminal, the console and scripts take their words from this table.
struct DoubtWords {
    DoubtKind kind;
    std::string_view name;    // in JSON
    std::string_view option;  // `--ignore` is followed by the column or title.
    std::string_view code;    // the ISO 20022 status reason
    const char* question;     // at a terminal, and the help of the option
    const char* button;       // in the console
};

// clang-format off
inline constexpr std::array<DoubtWords, 17> doubt_table{{
    {DoubtKind::other_name, "other-name", "--allow-other-names", "BE01",
     "Pay although the name is not that of the account's holder", translatable("Pay although the name differs")},
    {DoubtKind::duplicate, "duplicate", "--allow-duplicates", "AM05",
     "Pay in addition to the earlier payment", translatable("Also pay suspected duplicates")},
    {DoubtKind::repeated_row, "repeated-row", "--allow-repeated-rows", "AM05",
     "Pay a row that repeats another one of the file", translatable("Also pay rows that are listed twice")},
    {DoubtKind::total, "total", "--allow-totals", "DS02",
     "Pay a row that equals the sum of the rows above it", translatable("Also pay rows that look like totals")},
    {DoubtKind::shifted_cells, "shifted-cells", "--allow-shifted-cells", "FF01",
     "Read each cell in the column where it stands", translatable("Read the cells as they stand")},
    {DoubtKind::zeros, "zeros", "--allow-zeros", "FF01",
     "Accept zeros that a spreadsheet may have written", translatable("Accept the zeros")},
    {DoubtKind::minor_units, "minor-units", "--major-units", "AM12",
     "Read the numbers as major units, such as pounds instead of pence", translatable("Read the numbers as major units")},
    {DoubtKind::column, "column", "--ignore", "FF01", "Ignore the column", translatable("Ignore the column")},
    {DoubtKind::title, "title", "--ignore", "FF01", "Ignore the title", translatable("Ignore the title")},
    {DoubtKind::zero_price, "zero-price", "--allow-zero-price", "AM12",
     "Accept a price of zero", translatable("Accept a price of zero")},
    {DoubtKind::large_move, "large-move", "--allow-large-moves", "AM12",
     "Accept a price that is far from the expected one", translatable("Accept the unusual price")},
    {DoubtKind::repeated_prices, "repeated-prices", "--allow-repeated-prices", "AM05",
     "Pay the same amounts as in the previous run", translatable("Pay the same amounts again")},
    {DoubtKind::other_holder, "other-holder", "--allow-other-holders", "BE01",
     "Settle although a securities account has another holder", translatable("Settle although the holders differ")},
    {DoubtKind::weaker_rules, "weaker-rules", "--allow-weaker-rules", "NARR",
     "Load the rules although they lift a control or cannot match", translatable("Load the weaker rules")},
    {DoubtKind::unfinished_request, "unfinished-request", "--pay-again", "AM05",
     "Make another payment, although the earlier one may be paid", translatable("Make another payment")},
    {DoubtKind::namesake, "namesake", "--allow-namesakes", "NARR",
     "Allow opposite outcomes for transactions with the same name", translatable("Allow opposite outcomes for unrelated transactions with the same name")},
    {DoubtKind::cancelled, "cancelled", "--allow-cancelled", "DS02",
     "Pay a row that repeats a cancelled payment", translatable("Also pay rows that were cancelled")},
}};
// clang-format on

constexpr const DoubtWords& doubt_words(DoubtKind kind) { return doubt_table.at(static_cast<std::size_t>(kind)); }

static_assert([] {
    for (const DoubtWords& words : doubt_table)
        if (&doubt_words(words.kind) != &words) return false;
    return true;
}());

struct Doubt {
    DoubtKind kind;
    Text evidence;
};

using Answered = std::set<DoubtKind>;

}  // namespace indoubt::base
