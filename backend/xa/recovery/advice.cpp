// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/advice.h"

#include <algorithm>
#include <string>

namespace indoubt::recovery {

namespace {

Text decided_by_text(const Decision& decision) {
    return decision.source == Decision::Source::person ? msg("%1: %2", decision.by.actor, decision.by.reason) : decision.by.reason;
}

}  // namespace

databases::Judgement logged_for(const Tracked& tracked, const std::vector<databases::Decisions>& logs) {
    std::int64_t latest_ms = 0;
    for (const Branch& branch : tracked.branches) {
        const databases::Branch& listed = branch.listed;
        const std::int64_t bound_ms = listed.prepared_by_ms != 0 ? listed.prepared_by_ms : branch.first_seen_ms;
        latest_ms = std::max(latest_ms, listed.prepared_ms != 0 ? listed.prepared_ms : bound_ms);
    }
    // The bound of MariaDB and MySQL can be the start of the transaction, which may have been prepared only after a log was copied.
    const auto is_exact = [](const Branch& branch) { return branch.listed.prepared_ms != 0; };
    const auto is_silent_copy = [&](const databases::Decisions& log) {
        const auto finding = log.of(tracked.maker(), latest_ms);
        return finding.copied_ms != 0 && finding.decided == databases::Decided::nothing;
    };
    if (std::ranges::none_of(tracked.branches, is_exact) && std::ranges::any_of(logs, is_silent_copy))
        for (const Branch& branch : tracked.branches) latest_ms = std::max(latest_ms, branch.first_seen_ms);
    return databases::judge(tracked.maker(), latest_ms, logs);
}

databases::Judgement advice_for(const Tracked& tracked, const databases::Judgement& logged) {
    using Sure = databases::Judgement::Sure;
    if (!tracked.decision || logged.sure == Sure::leave_alone || logged.conflict) return logged;
    const Decision& decision = *tracked.decision;
    if (tracked.disputed)
        return {Sure::unknown,
                {},
                msg("an earlier version recorded opposite decisions: %1 (%2) and %3 (%4)", databases::word(decision.resolution),
                    decided_by_text(decision), databases::word(tracked.disputed->resolution), decided_by_text(*tracked.disputed)),
                true};
    const Text why = msg("%1 is the recorded decision (%2)", databases::word(decision.resolution), decided_by_text(decision));
    // No server has received an operator's decision, so the vanished branch was ended externally, possibly with the opposite outcome.
    const auto vanished = std::ranges::find(tracked.branches, BranchState::vanished, &TrackedBranch::state);
    if (logged.sure != Sure::certain && decision.source == Decision::Source::person && vanished != tracked.branches.end() &&
        !tracked.carried_out(decision.resolution) && std::ranges::none_of(tracked.branches, &TrackedBranch::sent))
        return {
            Sure::unknown, {}, msg("%1, but %2", why, msg("%1 no longer has its branch, and that outcome is unknown", vanished->server))};
    if (logged.sure != Sure::certain) return {Sure::certain, decision.resolution, why, false, decision.log};
    if (logged.resolution == decision.resolution) return logged;
    return {Sure::unknown, {}, msg("%1, but %2", why, logged.why), true};
}

void adopt_log(Tracked& tracked, const databases::Judgement& logged, std::int64_t now_ms) {
    if (!databases::has_log_reader(tracked.maker().manager) || !tracked.open()) return;
    const Author manager{std::string(databases::node_name(tracked.maker().manager)), logged.why};
    if (logged.sure == databases::Judgement::Sure::certain) {
        const auto& decision = tracked.decision;
        const bool corrects =
            decision && tracked.untouched() &&
            (tracked.disputed || (decision->resolution != logged.resolution && decision->source != Decision::Source::server));
        if (!decision || corrects) tracked.decide({*logged.resolution, Decision::Source::manager_log, manager, now_ms, logged.place});
        return;
    }
    // Without a log there is nothing to note, except to withdraw the advice of one that is no longer read.
    const Text before = tracked.advised.empty() ? logged_for(tracked, {}).why : tracked.advised;
    if (tracked.decision || logged.why == before) return;
    tracked.advised = logged.why;
    tracked.log(Entry::Kind::advised, now_ms, manager).log = logged.place;
    tracked.changed = true;
}

}  // namespace indoubt::recovery
