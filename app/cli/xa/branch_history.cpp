// SPDX-License-Identifier: GPL-3.0-or-later
// branches history: the decision record, also for finished transactions. It contacts no server.
#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/xa/branches.h"
#include "cli/xa/daemon_link.h"
#include "cli/xa/inspection.h"
#include "cli/xa/xa_json.h"
#include "cli/xa/xa_text.h"
#include "xa/recovery/filter.h"

namespace indoubt::cli {

namespace {

// The latest use of each id that `typed` names. Only a whole id is indexed, so any other name is searched for in the whole record.
base::Result<std::vector<recovery::Transaction>> recorded_as(recovery::Recovery& recovery, const std::string& typed) {
    if (const auto exact = recovery.find(typed)) return std::vector{*exact};
    constexpr std::size_t page = 10'000;
    std::vector<recovery::Transaction> found;
    std::set<std::string> seen;
    for (std::int64_t after = 0;;) {
        const auto entries = recovery.entries_after(after, page);
        if (!entries) return entries.error();
        if (entries->empty()) return found;
        after = entries->back().sequence;
        std::vector<recovery::Transaction> candidates;
        for (const recovery::Entry& entry : *entries) {
            if (!seen.insert(entry.id).second) continue;
            auto transaction = recovery.find(entry.id);
            if (!transaction) return transaction.error();
            candidates.push_back(std::move(*transaction));
        }
        for (const auto* transaction : recovery::named(candidates, typed)) found.push_back(*transaction);
    }
}

void show_latest_entries(Context& context, recovery::Recovery& recovery, std::size_t limit) {
    auto entries = recovery.latest_entries(limit);
    if (!context.take(entries)) return;
    std::ranges::reverse(*entries);
    if (context.json) return context.print({{"history", history_json(*entries)}});
    if (entries->empty()) return say("Nothing has been recorded yet.\n");
    say_history(*entries, true);
    if (entries->size() == limit) context.message("There may be older entries; raise --limit to see them.");
}

}  // namespace

void show_branch_history(Context& context, const BranchOptions& options) {
    const auto opened = open_recovery(options);
    if (!context.take(opened)) return;
    recovery::Recovery& recovery = **opened;
    if (options.id.empty()) return show_latest_entries(context, recovery, options.limit);
    const auto id = id_for_xid(context, options.id);
    if (!context.take(id)) return;
    const auto found = recorded_as(recovery, *id);
    if (!context.take(found)) return;
    if (found->empty()) return context.fail(base::not_found("nothing is recorded about " + options.id));
    std::vector<recovery::Entry> entries;
    for (const recovery::Transaction& transaction : *found) {
        const auto history = recovery.history(transaction.id);
        if (!context.take(history)) return;
        entries.insert(entries.end(), history->begin(), history->end());
    }
    std::ranges::sort(entries, {}, &recovery::Entry::sequence);
    if (context.json) return context.print({{"history", history_json(entries)}});
    for (const recovery::Transaction& transaction : *found) say_heading(transaction);
    say("\n");
    say_history(entries, found->size() > 1);
}

}  // namespace indoubt::cli
