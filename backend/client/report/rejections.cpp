// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/rejections.h"

#include <map>
#include <set>

#include "view/fold/rejections.h"

namespace indoubt::report {

Rejections rejected_in(const std::vector<events::Event>& marks, Span span) {
    struct Run {
        std::int64_t first_hlc = 0, last_hlc = 0;
        base::NodeId node;
        std::uint64_t payments = 0;
    };
    constexpr std::int64_t pause_ns = 60'000'000'000;
    std::vector<Run> runs;
    std::map<Text, std::uint64_t> reasons;
    std::set<base::NodeId> back;  // who was away, and is not any more: what they turn away next has another cause
    for (const events::Event& mark : marks) {
        if (mark.kind == events::EventKind::restart || mark.kind == events::EventKind::resume) back.insert(mark.node);
        const std::uint64_t payments = view::turned_away(mark);
        if (payments == 0 || mark.hlc < span.from_hlc || mark.hlc > span.until_hlc) continue;
        reasons[mark.note()->text] += payments;
        if (runs.empty() || runs.back().node != mark.node || back.contains(mark.node) || mark.hlc - runs.back().last_hlc > pause_ns)
            runs.push_back({mark.hlc, mark.hlc, mark.node});
        back.erase(mark.node);
        runs.back().last_hlc = mark.hlc;
        runs.back().payments += payments;
    }
    Rejections all;
    for (const auto& [why, payments] : reasons) all.sentences.push_back(msg("%1.", events::title(view::rejected_at({}, payments, why, 0))));
    for (const Run& run : runs)
        all.steps.push_back(
            {run.first_hlc, run.node, run.payments == 1 ? msg("turned away 1 payment") : msg("turned away %1 payments", run.payments)});
    return all;
}

}  // namespace indoubt::report
