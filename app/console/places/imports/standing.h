// SPDX-License-Identifier: GPL-3.0-or-later
// How it stands with a row of a payment file, before, while and after it is paid, in one list: exceptions first, as rows are shown.
// Nothing is decided here: it comes from the importer's preview and from its results.
#pragma once
#include <QString>
#include <array>

#include "client/import/preview.h"
#include "ui/theme/glyphs.h"

namespace indoubt::console::imports {

enum class Standing : std::uint8_t { Refused, Unclear, Suspected, NotBegun, NeedsReview, Held, PaidBefore, Ahead, Kept, Now, Paid };
inline constexpr std::size_t standings = 11;

Standing standingOf(const workload::PreviewRow& row);
Standing standingOf(const workload::OrderResult& result);

theme::Glyph glyphOf(Standing standing);
QString wordOf(Standing standing);       // of a row: "refused"
QString totalWordOf(Standing standing);  // above a count of them: "kept until their day"
// Over all such rows: "Suspected duplicates: not paid, unless you tick them". `over`: the file was paid, and nothing can be ticked any
// more.
QString groupWordOf(Standing standing, bool over);

struct Total {
    std::uint64_t payments = 0;
    events::Sums sums;
};
using Totals = std::array<Total, standings>;
inline Total& in(Totals& totals, Standing standing) { return totals[static_cast<std::size_t>(standing)]; }
inline const Total& in(const Totals& totals, Standing standing) { return totals[static_cast<std::size_t>(standing)]; }

// What the button will do: "Pay 28 now, keep 3 until 3 January". `where`: the cluster, where that must be said.
struct Doing {
    std::uint64_t now = 0, ahead = 0, suspected = 0;  // suspected: chosen to be paid all the same
    std::uint64_t accounts = 0;                       // opened for payees that have none
    std::string day;                                  // of all that are kept, if it is one
    QString where;
    std::uint64_t uncertain = 0;  // submitted, although the preview cannot predict their result
    std::uint64_t review = 0;     // submitted, and then held by the risk rules
};
QString payWords(const Doing& doing);

}  // namespace indoubt::console::imports
