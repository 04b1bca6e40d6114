// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/tracked.h"

#include <algorithm>
#include <tuple>

namespace indoubt::recovery {

Resolution opposite(Resolution resolution) { return resolution == Resolution::commit ? Resolution::rollback : Resolution::commit; }

bool same_branch(const databases::Branch& a, const databases::Branch& b) {
    return a.listed == b.listed && a.database == b.database && (a.transaction == b.transaction || a.transaction == 0 || b.transaction == 0);
}

bool TrackedBranch::ended_as(Resolution resolution) const {
    return state == (resolution == Resolution::commit ? BranchState::committed : BranchState::rolled_back);
}

bool Tracked::open() const { return !std::ranges::all_of(branches, &TrackedBranch::ended); }

bool Tracked::mixed() const { return decision && carried_out(opposite(decision->resolution)); }

bool Tracked::carried_out(Resolution resolution) const {
    return std::ranges::any_of(branches, [&](const TrackedBranch& branch) { return branch.ended_as(resolution); });
}

bool Tracked::untouched() const {
    return std::ranges::all_of(branches, [](const TrackedBranch& branch) {
        return !branch.sent && (branch.state == BranchState::prepared || (branch.state == BranchState::unchecked && !branch.attached));
    });
}

Entry& Tracked::log(Entry::Kind kind, std::int64_t now_ms, Author by, std::string server) {
    return unsaved.emplace_back(
        Entry{.at_ms = now_ms, .kind = kind, .id = id, .use = use, .server = std::move(server), .by = std::move(by)});
}

void Tracked::decide(Decision made) {
    Entry& entry = log(Entry::Kind::decided, made.at_ms, made.by);
    entry.resolution = made.resolution;
    entry.source = made.source;
    entry.log = made.log;
    decision = std::move(made);
    disputed.reset();
    changed = true;
}

void Tracked::end(TrackedBranch& branch, Resolution resolution, Decision::Source source, const Author& by, std::int64_t now_ms) {
    Entry& entry = log(Entry::Kind::ended, now_ms, by, branch.server);
    entry.resolution = resolution;
    entry.source = source;
    entry.stated = branch.state == BranchState::vanished;
    branch.state = resolution == Resolution::commit ? BranchState::committed : BranchState::rolled_back;
    branch.ended_ms = now_ms;
    if (decision && decision->resolution != resolution) repaired = false;
    changed = true;
}

void Tracked::vanish(TrackedBranch& branch, const Text& why, std::int64_t now_ms) {
    log(Entry::Kind::ended, now_ms, {branch.server, why}, branch.server).source = Decision::Source::server;
    branch.state = BranchState::vanished;
    branch.asked = false;
    changed = true;
}

void Tracked::reconcile(std::int64_t now_ms, const std::optional<Author>& stated_by) {
    const auto first = std::ranges::find_if(branches, &TrackedBranch::ended);
    if (first == branches.end()) return;
    if (decision && carried_out(decision->resolution)) {
        changed = changed || disputed;
        return disputed.reset();
    }
    const bool in_flight = std::ranges::any_of(branches, [](const TrackedBranch& branch) { return branch.sent && !branch.ended(); });
    if (decision && !disputed && (decision->source != Decision::Source::person || in_flight)) return;
    const Resolution resolution = first->ended_as(Resolution::commit) ? Resolution::commit : Resolution::rollback;
    const Text why = resolution == Resolution::commit ? msg("its branch at %1 was committed", first->server)
                                                      : msg("its branch at %1 was rolled back", first->server);
    const auto is_end = [](const Entry& entry) { return entry.kind == Entry::Kind::ended && entry.resolution; };
    const auto first_end = std::ranges::find_if(unsaved, is_end) - unsaved.begin();
    decide({resolution, stated_by ? Decision::Source::person : Decision::Source::server, stated_by.value_or(Author{first->server, why}),
            now_ms});
    // In the history, a decision precedes the ends that agree with it.
    std::rotate(unsaved.begin() + first_end, unsaved.end() - 1, unsaved.end());
}

void Tracked::sort_branches() {
    std::ranges::stable_sort(branches, [](const TrackedBranch& a, const TrackedBranch& b) {
        return std::tie(a.server, a.listed.database, a.listed.listed) < std::tie(b.server, b.listed.database, b.listed.listed);
    });
}

Text earlier_use_text(Resolution outcome) {
    return outcome == Resolution::commit
               ? msg("a transaction with the same id was committed earlier. If this branch belongs to it, commit this one too")
               : msg("a transaction with the same id was rolled back earlier. If this branch belongs to it, roll back this one too");
}

Transaction published(const Tracked& tracked) {
    Transaction transaction{.id = tracked.id,
                            .use = tracked.use,
                            .environment = tracked.environment,
                            .maker = tracked.maker(),
                            .branches = {tracked.branches.begin(), tracked.branches.end()},
                            .decision = tracked.decision,
                            .claimed_by = tracked.claimed_by,
                            .repaired = tracked.repaired};
    const auto earliest = [](std::int64_t a, std::int64_t b) { return a == 0 || b == 0 ? a + b : std::min(a, b); };
    std::int64_t exact = 0, bound = transaction.maker.made_ms;
    for (const Branch& branch : transaction.branches) {
        exact = earliest(exact, branch.listed.prepared_ms);
        bound = earliest(bound, earliest(branch.listed.prepared_by_ms, branch.first_seen_ms));
    }
    transaction.since_ms = exact != 0 ? exact : bound;
    transaction.since_is_bound = exact == 0 && bound != transaction.maker.made_ms;
    return transaction;
}

}  // namespace indoubt::recovery
