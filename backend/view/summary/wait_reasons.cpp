// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/wait_reasons.h"

#include <algorithm>
#include <optional>

#include "base/limits.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/why.h"
#include "view/fold/view.h"
#include "view/summary/late_vote.h"

namespace indoubt::summary {

namespace {

using Kind = view::Cause::Kind;

constexpr std::int64_t late_ns = base::limits::stuck_after_ms * 1'000'000;
constexpr std::int64_t quiet_ns = 15'000'000'000;  // as in the view: delays that are closer together have one cause
// A missed decision is resent. A delay longer than this means that it was not delivered, rather than slow.
constexpr std::int64_t redelivery_ns = (base::limits::backoff_most_ms + 2 * base::limits::stuck_after_ms) * 1'000'000;

// No branch received the decision in time, so the delay is attributed to its sender.
bool late_at_every_branch(const view::Transaction& t) {
    std::size_t late = 0;
    for (const auto& branch : t.branches) {
        if (branch.prepared_hlc == 0) continue;
        if (branch.decided_hlc != 0 && branch.decided_hlc - t.decided_hlc <= late_ns) return false;
        ++late;
    }
    return late > 1;
}

bool all_voted(const view::Transaction& t) {
    return !t.branches.empty() && std::all_of(t.branches.begin(), t.branches.end(), [](const auto& one) { return one.prepared_hlc != 0; });
}

// The key that groups payments whose votes took the same routes.
std::vector<base::NodeId> routes_of(const view::Transaction& t) {
    std::vector<base::NodeId> routes;
    for (const auto& branch : t.branches) routes.push_back(branch.node);
    std::sort(routes.begin(), routes.end());
    routes.push_back(decider_of(t));
    return routes;
}

}  // namespace

Kept kept_waiting(const view::Transaction& t, std::int64_t now_hlc) {
    Kept kept;
    kept.since_hlc = t.begun_hlc;
    kept.until_hlc = t.open() ? 0 : t.begun_hlc + t.age_ns(now_hlc);
    const bool decided = t.decided_hlc != 0 && t.decision != events::Outcome::none;
    if (t.refusal == events::Refusal::timeout) {
        kept.kind = Kind::no_answer;
        kept.reason = view::why_aborted(t);
        return kept;
    }
    for (const auto& branch : t.branches)
        if (branch.booking != events::Outcome::none)
            return {Kind::external_accounts, branch.node, {}, std::max(t.decided_hlc, branch.prepared_hlc), 0};
    if (t.open() && t.orphaned) {
        kept.kind = Kind::lost_records;
        kept.node = t.xid.coordinator;
        return kept;
    }
    if (t.open() && !decided) {
        for (const auto& branch : t.branches)
            if (branch.waiting) kept = {Kind::lock_wait, branch.node, {}, branch.waiting_hlc, 0};
        kept.votes_on_disk = kept.node.empty() && all_voted(t);
        return kept;
    }
    // The longest phase: a branch's vote, the coordinator's decision, or the delivery of the decision to a branch.
    const base::NodeId decider = decider_of(t);
    std::int64_t longest = 0, voted = t.begun_hlc;
    const auto took = [&](Kind kind, base::NodeId node, std::int64_t from_hlc, std::int64_t until_hlc) {
        const std::int64_t end = until_hlc == 0 ? now_hlc : until_hlc;
        if (from_hlc == 0 || end - from_hlc <= longest) return;
        longest = end - from_hlc;
        kept.kind = kind;
        kept.node = node;
        kept.since_hlc = from_hlc;
        kept.votes_on_disk = from_hlc == voted && until_hlc == t.decided_hlc && all_voted(t);
    };
    for (const auto& branch : t.branches) {
        if (branch.prepared_hlc != 0) took(Kind::no_answer, branch.node, t.begun_hlc, branch.prepared_hlc);
        voted = std::max(voted, branch.prepared_hlc);
    }
    if (t.decided_hlc != 0) took(Kind::no_answer, decider, voted, t.decided_hlc);
    const bool all_late = late_at_every_branch(t);
    for (const auto& branch : t.branches)
        if (branch.decided_hlc != 0 || branch.in_doubt())
            took(all_late ? Kind::no_answer : Kind::not_delivered, all_late ? decider : branch.node, t.decided_hlc, branch.decided_hlc);
    return kept;
}

std::int64_t late_since(const view::Transaction& t, std::int64_t now_hlc) { return kept_waiting(t, now_hlc).since_hlc + late_ns; }

void KeptWaiting::Waits::merge(const Waits& later) {
    constexpr std::size_t samples_most = 3;
    kept.until_hlc = kept.until_hlc == 0 || later.kept.until_hlc == 0 ? 0 : std::max(kept.until_hlc, later.kept.until_hlc);
    kept.votes_on_disk = kept.votes_on_disk && later.kept.votes_on_disk;
    last_since_hlc = std::max(last_since_hlc, later.last_since_hlc);
    last_over_hlc = std::max(last_over_hlc, later.last_over_hlc);
    lost = lost || later.lost;
    counted.add(later.counted);
    with_one_outage += later.with_one_outage;
    samples.insert(samples.end(), later.samples.begin(), later.samples.end());
    if (samples.size() > samples_most) samples.erase(samples.begin() + samples_most - 1, samples.end() - 1);
}

void KeptWaiting::add(const view::TransactionPtr& payment, std::int64_t now_hlc, bool counted, bool one_outage) {
    const Kept kept = kept_waiting(*payment, now_hlc);
    Waits waits{kept, kept.since_hlc, kept.until_hlc};
    waits.lost = kept.kind == Kind::not_delivered && (kept.until_hlc == 0 || kept.until_hlc - kept.since_hlc > redelivery_ns);
    if (counted) waits.counted.add(*payment);
    waits.with_one_outage = counted && one_outage ? 1 : 0;
    if (!kept.votes_on_disk) return put(std::move(waits));
    waits.samples = {payment};
    m_unsure[routes_of(*payment)].add(kept.since_hlc, kept.since_hlc, std::move(waits), quiet_ns);
}

void KeptWaiting::put(Waits waits) {
    const Kept kept = waits.kept;
    const Kind kind = kept.kind == Kind::not_delivered ? Kind::no_answer : kept.kind;  // slow with votes or with decisions
    m_all[{kind, kept.node, kept.reason}].add(kept.since_hlc, kept.until_hlc == 0 ? unending : kept.until_hlc, std::move(waits), quiet_ns);
}

void KeptWaiting::ask_who_was_slow(const EventsOf& events_of) {
    constexpr std::size_t asked_most = 60;
    std::size_t asked = 0;
    for (const auto& [routes, runs] : std::exchange(m_unsure, {}))
        for (const auto& [since_hlc, run] : runs.by_start()) {
            Waits waits = run.content;
            std::optional<base::NodeId> slow;
            for (const auto& payment : std::exchange(waits.samples, {}))
                if (!slow && asked++ < asked_most) slow = decision_waited_for(*payment, events_of(payment->xid));
            if (slow) waits.kept = {Kind::no_answer, *slow, {}, since_hlc, waits.kept.until_hlc, false};
            put(std::move(waits));
        }
}

std::vector<KeptWaiting::Found> KeptWaiting::causes(const view::View& nodes) const {
    KeptWaiting all = *this;
    all.ask_who_was_slow([](const base::Xid&) { return std::vector<events::Event>(); });
    std::vector<Found> found;
    for (const auto& [key, runs] : all.m_all)
        for (const auto& [since_hlc, run] : runs.by_start()) {
            const Waits& waits = run.content;
            view::Cause cause;
            cause.kind = waits.lost ? Kind::not_delivered : waits.kept.kind;
            cause.node = waits.kept.node;
            cause.since_hlc = since_hlc;
            const bool progresses =
                waits.last_over_hlc != 0 && waits.last_since_hlc - waits.last_over_hlc <= quiet_ns;  // although some are waiting now
            cause.late = !waits.lost && progresses && (cause.kind == Kind::no_answer || cause.kind == Kind::not_delivered);
            const bool unsure = waits.kept.kind == Kind::no_answer && waits.kept.votes_on_disk;
            Text text = !waits.kept.reason.empty() ? waits.kept.reason
                        : unsure ? msg("decisions of %1 were delayed: the node was slow, or votes arrived late", cause.node.name())
                                 : view::text(nodes, cause);
            found.push_back({total_of(cause, std::move(text), waits.kept.until_hlc), waits.with_one_outage});
            found.back().cause.waited = waits.counted;
        }
    return found;
}

}  // namespace indoubt::summary
