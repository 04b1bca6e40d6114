// SPDX-License-Identifier: GPL-3.0-or-later
// The status of a row of a payment file before, during and after the import. The values are in display order, exceptions first. They are
// derived from the importer's preview and results.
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
// The heading of a group: "Suspected duplicates: not paid, unless you tick them". `over`: the import has finished, so no row can be ticked.
QString groupWordOf(Standing standing, bool over);

struct Total {
    std::uint64_t payments = 0;
    events::Sums sums;
};
using Totals = std::array<Total, standings>;
inline Total& in(Totals& totals, Standing standing) { return totals[static_cast<std::size_t>(standing)]; }
inline const Total& in(const Totals& totals, Standing standing) { return totals[static_cast<std::size_t>(standing)]; }

// What the button will do: "Pay 28 now, keep 3 until 3 January". `where` names the cluster, if that is needed.
struct Doing {
    std::uint64_t now = 0, ahead = 0, suspected = 0;  // suspected: duplicates that the user chose to pay anyway
    std::uint64_t accounts = 0;                       // opened for payees that have none
    std::string day;                                  // the execution date, if all scheduled payments share it
    QString where;
    std::uint64_t uncertain = 0;  // submitted, although the preview cannot predict their result
    std::uint64_t review = 0;     // submitted, and then held by the risk rules
};
QString payWords(const Doing& doing);

}  // namespace indoubt::console::imports
