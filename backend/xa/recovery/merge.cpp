// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/merge.h"

#include <algorithm>
#include <string>
#include <tuple>

namespace indoubt::recovery {

namespace {

bool at_same_server(const Branch& a, const Branch& b) {
    if (a.identity.empty() || b.identity.empty()) return a.server == b.server;
    // Copies of a PostgreSQL server share its identity.
    return a.identity == b.identity && (a.server == b.server || a.listed.prepared_ms == b.listed.prepared_ms);
}

bool ended_before(const Branch& a, const Branch& b) { return a.ended_ms != 0 && a.ended_ms < b.first_seen_ms; }

bool is_same_stored(const Branch& a, const Branch& b) {
    if (!at_same_server(a, b) || !same_branch(a.listed, b.listed)) return false;
    return a.listed.transaction != 0 || databases::has_unique_ids(a.listed.maker.manager) || !(ended_before(a, b) || ended_before(b, a));
}

template <class Predicate>
bool any_pair(const Tracked& tracked, const Transaction& old, const Predicate& predicate) {
    return std::ranges::any_of(tracked.branches, [&](const Branch& a) {
        return std::ranges::any_of(old.branches, [&](const Branch& b) { return predicate(a, b); });
    });
}

Tracked use_for(Record& record, const Transaction& old, const std::vector<Entry>& history) {
    std::vector<Tracked> uses = record.uses(old.id);
    Tracked added{.id = old.id, .use = uses.empty() ? 1 : uses.back().use + 1, .environment = old.environment, .changed = true};
    for (const Entry& entry : history)
        if (const auto known = record.entry(entry.key); known && known->id == old.id)
            if (const auto use = std::ranges::find(uses, known->use, &Tracked::use); use != uses.end()) return *use;
    const auto is_other_use = [](const Branch& a, const Branch& b) {
        return a.server == b.server && a.listed.listed == b.listed.listed && !is_same_stored(a, b);
    };
    std::erase_if(uses, [&](const Tracked& use) { return use.environment != old.environment || any_pair(use, old, is_other_use); });
    auto use = std::ranges::find_if(uses, [&](const Tracked& one) { return any_pair(one, old, is_same_stored); });
    if (use == uses.end() && old.environment != "drill")
        use = std::ranges::find_if(uses, [&](const Tracked& one) { return one.open() || databases::has_unique_ids(old.maker.manager); });
    return use == uses.end() ? added : *use;
}

void merge_branches(Tracked& tracked, const Transaction& old) {
    for (const Branch& branch : old.branches) {
        const TrackedBranch theirs{branch};
        const auto ours = std::ranges::find_if(
            tracked.branches, [&](const Branch& one) { return at_same_server(one, branch) && same_branch(one.listed, branch.listed); });
        if (ours == tracked.branches.end()) {
            tracked.branches.push_back(theirs);
            tracked.branches.back().aged = true;
            tracked.changed = true;
        } else if (theirs.ended() && !ours->ended()) {
            ours->state = theirs.state;
            ours->ended_ms = theirs.ended_ms;
            tracked.changed = true;
        }
    }
    tracked.sort_branches();
}

void merge_decision(Tracked& tracked, const Decision& theirs, const std::vector<Entry>& history) {
    if (tracked.decision && tracked.decision->resolution == theirs.resolution) return;
    // The same directory may have replaced its own decision since it was last read.
    const auto is_ours = [&](const Entry& entry) {
        return entry.kind == Entry::Kind::decided && entry.resolution == tracked.decision->resolution &&
               entry.at_ms == tracked.decision->at_ms;
    };
    if (!tracked.decision || (!tracked.disputed && tracked.untouched() && std::ranges::any_of(history, is_ours)))
        tracked.decision = theirs;
    else
        tracked.disputed = theirs;
    tracked.changed = true;
}

}  // namespace

void merge(Record& record, const Transaction& old, const std::vector<Entry>& history, std::int64_t now_ms) {
    Tracked tracked = use_for(record, old, history);
    const bool added = tracked.revision == 0;
    merge_branches(tracked, old);
    if (old.decision) {
        // Each decision is merged only once, so that a conflict does not reappear after an operator has resolved it.
        const std::string source = "decision:" + tracked.id + ":" + std::to_string(tracked.use) + ":" +
                                   std::string(databases::word(old.decision->resolution)) + ":" + std::to_string(old.decision->at_ms);
        if (record.position(source).empty()) merge_decision(tracked, *old.decision, history);
        record.set_position(source, "merged");
    }
    const std::vector<Entry> known = added ? std::vector<Entry>() : record.history({}, tracked.id);
    const auto facts = [](const Entry& one) { return std::tie(one.use, one.at_ms, one.kind, one.server, one.by.actor, one.by.reason); };
    bool claims = added, repairs = added;
    for (Entry entry : history) {
        entry.id = tracked.id;
        entry.use = tracked.use;
        const auto is_same = [&](const Entry& one) { return facts(one) == facts(entry); };
        if (entry.key.empty() ? std::ranges::any_of(known, is_same) : record.entry(entry.key).has_value()) continue;
        claims = claims || entry.kind == Entry::Kind::claimed || entry.kind == Entry::Kind::released;
        repairs = repairs || entry.kind == Entry::Kind::repaired;
        tracked.unsaved.push_back(std::move(entry));
    }
    if (claims) tracked.claimed_by = old.claimed_by;
    if (repairs) tracked.repaired = old.repaired;
    tracked.changed = tracked.changed || claims || repairs;
    // An opposite outcome that the old directory recorded as such stays a mixed outcome.
    if (tracked.disputed && tracked.carried_out(tracked.disputed->resolution) && !tracked.carried_out(tracked.decision->resolution))
        tracked.decide({tracked.disputed->resolution, tracked.disputed->source, tracked.disputed->by, now_ms, tracked.disputed->log});
    if (tracked.changed && (tracked.disputed || !old.decision || old.against().empty())) tracked.reconcile(now_ms);
    record.save(tracked);
}

}  // namespace indoubt::recovery
