// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/pause.h"

#include <algorithm>

#include "base/duration_text.h"

namespace indoubt::report {

Text pause_text(const Paid& paid, Span span, bool lasts, view::Zone zone) {
    constexpr std::int64_t noticed_ns = 3'000'000'000;
    const std::int64_t known_from = std::max(span.from_hlc, paid.since_hlc);
    std::int64_t first = span.until_hlc, last = known_from;
    std::vector<std::int64_t> commits;
    for (const auto* some : {&paid.begun, &paid.before})
        for (const auto& payment : *some) {
            first = std::min(first, std::max(payment->begun_hlc, known_from));
            last = std::max(last, payment->open() ? span.until_hlc : std::min(payment->begun_hlc + payment->age_ns(0), span.until_hlc));
            if (const std::int64_t hlc = committed_hlc(*payment); hlc >= known_from && hlc <= span.until_hlc) commits.push_back(hlc);
        }
    if (paid.begun.empty() && paid.before.empty()) return {};
    if (commits.empty()) return msg("No decision to commit was made in this time.");
    std::sort(commits.begin(), commits.end());
    commits.push_back(lasts ? span.until_hlc : last);
    std::int64_t longest = 0, from = 0, before = first;
    for (const std::int64_t hlc : commits) {
        if (hlc - before > longest) longest = hlc - before, from = before;
        before = hlc;
    }
    if (longest < noticed_ns) return {};
    return msg("Longest without a decision to commit: %1, from %2 on.", base::duration_text(longest),
               time_beside(from, span.until_hlc, zone));
}

}  // namespace indoubt::report
