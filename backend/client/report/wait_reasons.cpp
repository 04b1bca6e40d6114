// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/wait_reasons.h"

#include <algorithm>

#include "base/limits.h"
#include "client/report/late_vote.h"
#include "view/fold/cause_text.h"
#include "view/fold/why.h"

namespace indoubt::report {

namespace {

using Kind = view::Cause::Kind;

constexpr std::int64_t late_ns = base::limits::stuck_after_ms * 1'000'000;
constexpr std::int64_t quiet_ns = 15'000'000'000;  // as a view counts what is slow: with less between them it is one cause
// A missed decision is sent again and again: with so much between them it was not slow, it did not get through.
constexpr std::int64_t redelivery_ns = (base::limits::backoff_most_ms + 2 * base::limits::stuck_after_ms) * 1'000'000;

// Nobody heard the decision in time: what is slow is where it comes from.
bool reached_nobody_in_time(const view::Transaction& t) {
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
    // Who took longest: a branch for its vote, the coordinator for the decision, or a branch until it had heard of that.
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
    const bool nobody = reached_nobody_in_time(t);
    for (const auto& branch : t.branches)
        if (branch.decided_hlc != 0 || branch.in_doubt())
            took(nobody ? Kind::no_answer : Kind::not_delivered, nobody ? decider : branch.node, t.decided_hlc, branch.decided_hlc);
    return kept;
}

std::int64_t late_since(const view::Transaction& t, std::int64_t now_hlc) { return kept_waiting(t, now_hlc).since_hlc + late_ns; }

void KeptWaiting::add(const view::TransactionPtr& payment, std::int64_t now_hlc) {
    if (m_known.insert(payment->xid).second) put({kept_waiting(*payment, now_hlc), payment});
}

void KeptWaiting::put(One one) {
    const Kept& kept = one.kept;
    const bool slow = kept.kind == Kind::not_delivered || kept.kind == Kind::no_answer;  // with votes or with decisions
    std::string who = std::string(view::word(slow ? Kind::no_answer : kept.kind)) + "." + kept.node.name();
    Text reason = kept.reason;
    m_all[{std::move(who), std::move(reason)}].push_back(std::move(one));
}

void KeptWaiting::ask_who_was_slow(const EventsOf& events_of) {
    constexpr std::size_t asked_most = 60, asked_of_each = 3;
    std::map<std::vector<base::NodeId>, std::vector<One>> unsure;
    for (auto& [place, all] : m_all) {
        const auto first = std::stable_partition(all.begin(), all.end(), [](const One& one) { return !one.kept.votes_on_disk; });
        for (auto one = first; one != all.end(); ++one) unsure[routes_of(*one->payment)].push_back(std::move(*one));
        all.erase(first, all.end());
    }
    std::erase_if(m_all, [](const auto& one) { return one.second.empty(); });
    std::size_t asked = 0;
    for (auto& [routes, all] : unsure) {
        std::sort(all.begin(), all.end(), [](const One& a, const One& b) { return a.kept.since_hlc < b.kept.since_hlc; });
        for (std::size_t begin = 0, end = 0; begin < all.size(); begin = end) {
            while (end < all.size() && (end == begin || all[end].kept.since_hlc - all[end - 1].kept.since_hlc <= quiet_ns)) ++end;
            std::optional<base::NodeId> slow;
            const std::size_t some = std::min(asked_of_each, end - begin);
            for (std::size_t i = 0; i < some && !slow && asked < asked_most; ++i, ++asked) {
                const view::Transaction& payment = *all[begin + (end - begin) * i / some].payment;
                slow = decision_waited_for(payment, events_of(payment.xid));
            }
            for (std::size_t i = begin; i < end; ++i) {
                if (slow) all[i].kept.kind = Kind::no_answer, all[i].kept.node = *slow, all[i].kept.votes_on_disk = false;
                put(std::move(all[i]));
            }
        }
    }
}

std::vector<PastCause> KeptWaiting::causes(const view::View& nodes) const {
    std::vector<PastCause> causes;
    for (const auto& [place, unsorted] : m_all) {
        std::vector<One> all = unsorted;
        std::sort(all.begin(), all.end(), [](const One& a, const One& b) { return a.kept.since_hlc < b.kept.since_hlc; });
        for (std::size_t i = 0; i < all.size();) {
            PastCause one;
            one.cause.kind = all[i].kept.kind;
            one.cause.node = all[i].kept.node;
            one.cause.since_hlc = one.since_hlc = all[i].kept.since_hlc;
            one.until_hlc = one.since_hlc;
            std::int64_t last_begun_hlc = 0, last_over_hlc = 0;
            bool lost = false, unsure = one.cause.kind == Kind::no_answer;
            for (; i < all.size() && (one.until_hlc == 0 || all[i].kept.since_hlc - one.until_hlc <= quiet_ns); ++i) {
                const Kept& kept = all[i].kept;
                one.payments.push_back(all[i].payment->xid);
                unsure = unsure && kept.votes_on_disk;
                last_begun_hlc = kept.since_hlc;
                last_over_hlc = std::max(last_over_hlc, kept.until_hlc);
                one.until_hlc = one.until_hlc == 0 || kept.until_hlc == 0 ? 0 : std::max(one.until_hlc, kept.until_hlc);
                lost =
                    lost || (kept.kind == Kind::not_delivered && (kept.until_hlc == 0 || kept.until_hlc - kept.since_hlc > redelivery_ns));
            }
            if (lost) one.cause.kind = Kind::not_delivered;
            const bool gets_on = last_over_hlc != 0 && last_begun_hlc - last_over_hlc <= quiet_ns;  // though some wait for it now
            one.cause.late = !lost && gets_on && (one.cause.kind == Kind::no_answer || one.cause.kind == Kind::not_delivered);
            one.text = !place.second.empty() ? place.second
                       : unsure ? msg("decisions of %1 came late: it was slow, or votes were long on their way", one.cause.node.name())
                                : view::text(nodes, one.cause);
            causes.push_back(std::move(one));
        }
    }
    std::stable_sort(causes.begin(), causes.end(), [](const PastCause& a, const PastCause& b) { return a.since_hlc < b.since_hlc; });
    return causes;
}

}  // namespace indoubt::report
