// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/steps.h"

#include <algorithm>
#include <map>
#include <utility>

#include "view/fold/accounts/external.h"
#include "view/fold/causes/rejections.h"
#include "view/summary/breaks.h"

namespace indoubt::summary {

std::vector<Step> steps_of_nodes(const std::vector<events::Event>& marks, Span span) {
    std::vector<Step> steps;
    const auto add = [&](Step step) {
        if (!step.text.empty() && step.hlc >= span.from_hlc && step.hlc <= span.until_hlc) steps.push_back(std::move(step));
    };
    std::vector<base::NodeId> away;                // a node's first start is not a restart
    std::map<std::uint64_t, base::NodeId> faults;  // the node where each began; any node may report its end
    for (const events::Event& mark : marks) {
        if (const auto outage = view::daemon_outage(mark)) {
            add({outage->from_hlc, {}, outage_text(*outage)});
            add({outage->until_hlc, {}, msg("the daemon was started")});
        }
        const events::Note* note = mark.note();
        const Text more = note ? note->text : Text();
        base::NodeId where = mark.node;
        Text text;
        switch (mark.kind) {
            case events::EventKind::crash:
                away.push_back(mark.node);
                text = more.empty() ? msg("went down") : msg("went down: %1", more);
                break;
            case events::EventKind::restart:
                if (std::erase(away, mark.node) > 0) text = msg("restarted");
                break;
            case events::EventKind::suspend:
                text = msg("was suspended");
                break;
            case events::EventKind::resume:
                text = msg("was resumed");
                break;
            case events::EventKind::note:
                if (view::changes_accounts_state(mark)) text = events::title(mark);
                break;
            case events::EventKind::fault_on:
                if (note) faults[note->count] = mark.node;
                text = more.empty() ? msg("fault injected") : msg("fault injected: %1", more);
                break;
            case events::EventKind::fault_off:
                if (const auto begun = note ? faults.find(note->count) : faults.end(); begun != faults.end()) where = begun->second;
                text = more.empty() ? msg("fault removed") : msg("fault removed: %1", more);
                break;
            default:
                break;
        }
        add({mark.hlc, where, text});
    }
    return steps;
}

base::Result<> add_steps(RangeSummary& result, Source& source, const std::vector<events::Event>& marks, Span span) {
    struct Run {
        std::int64_t first_hlc = 0, last_hlc = 0;
        std::uint64_t payments = 0;
    };
    constexpr std::int64_t pause_ns = 60 * ns_per_second;
    constexpr std::ptrdiff_t steps_most = 1000;
    std::vector<Step> steps = steps_of_nodes(marks, span);
    std::map<base::NodeId, Run> runs;
    const auto end_run = [&](base::NodeId node) {
        const Run run = std::exchange(runs[node], {});
        if (run.payments == 0) return;
        steps.push_back({run.first_hlc, node, run.payments == 1 ? msg("rejected 1 payment") : msg("rejected %1 payments", run.payments)});
    };
    std::map<Text, std::uint64_t> reasons;
    auto mark = marks.begin();
    auto read = source.rejections(span, [&](const events::Event& rejection) {
        // What a node rejects after a restart has another cause.
        for (; mark != marks.end() && mark->hlc < rejection.hlc; ++mark)
            if (mark->kind == events::EventKind::restart || mark->kind == events::EventKind::resume) end_run(mark->node);
        const std::uint64_t payments = view::turned_away(rejection);
        if (payments == 0) return;
        reasons[rejection.note()->text] += payments;
        Run& run = runs[rejection.node];
        if (rejection.hlc - run.last_hlc > pause_ns) end_run(rejection.node);
        run = {run.payments == 0 ? rejection.hlc : run.first_hlc, rejection.hlc, run.payments + payments};
    });
    if (!read) return read;
    for (const auto& [node, run] : runs) end_run(node);
    for (const auto& [reason, payments] : reasons) result.rejected.push_back({reason, payments});
    std::ranges::stable_sort(steps, {}, &Step::hlc);
    result.step_count = steps.size();
    result.steps.assign(steps.end() - std::min(std::ssize(steps), steps_most), steps.end());
    return base::Ok{};
}

}  // namespace indoubt::summary
