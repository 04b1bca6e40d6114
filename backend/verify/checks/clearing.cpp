// SPDX-License-Identifier: GPL-3.0-or-later
// Checks what banks owe each other. In a cleared payment, each bank's legs sum to zero with the leg at its clearing account, and the bank
// books all of them or none. A window contains exactly the payments that were decided up to its cut and are in no earlier window, except
// that a payment that was forced against its decision is in the windows so far either once or not at all. A settlement leaves nothing due.
// A bank's balance at the agent matches its own record of that balance.
#include <algorithm>
#include <map>
#include <set>

#include "base/text.h"
#include "events/clearing_leg.h"
#include "verify/checks/checkers.h"

namespace indoubt::checks {

namespace {

using base::Currency;
using events::Leg;
using Sums = std::map<std::pair<NodeId, Currency>, std::int64_t>;

bool counts(const Story& story) {
    return story.payment && std::any_of(story.payment->legs.begin(), story.payment->legs.end(), events::keeps_position);
}

bool names(const Leg& leg, const std::string& purpose) { return leg.account.starts_with(leg.node.name() + "/" + purpose); }

// The first leg that a bank omitted when it booked its part, or null. A bank that has done nothing since may still be booking.
template <class Which>
const Leg* left_out(const Trace& trace, const Story& story, Index& at, const Which& which) {
    std::map<NodeId, std::set<std::string>> booked;
    std::set<NodeId> done;
    for (const Index i : story.events)
        if (trace[i].kind == EventKind::apply && trace[i].note()) {
            booked[trace[i].node].insert(trace[i].note()->account);
            at = i;
        } else if (trace[i].kind != EventKind::unlock && booked.contains(trace[i].node)) {
            done.insert(trace[i].node);
        }
    for (const Leg& leg : story.payment->legs)
        if (which(leg) && done.contains(leg.node) && !booked[leg.node].contains(leg.account)) return &leg;
    return nullptr;
}

// When a branch of the payment that was forced against the decision was first forgotten, or `never`. From then on the balances count
// instead of the decision, so the amount that the payment had covered is open again.
Index given_up_at(const Trace& trace, const Story& story) {
    const Outcome decided = committed_at(story) != never ? Outcome::commit : Outcome::abort;
    for (const Index i : story.events) {
        if (!appends(trace[i], RecordKind::forget)) continue;
        if (const Written* forced = story.heuristic_at(trace[i].node); forced && forced->record->outcome != decided) return i;
    }
    return never;
}

// The first window and the first settlement after an adjustment, or after a clearing payment was given up. They include what it left open.
std::set<const Story*> catching_up(const Trace& trace, const std::vector<std::pair<Index, const Story*>>& committed) {
    std::set<const Story*> found;
    for (const Story& story : trace.stories()) {
        const bool adjusts = story.payment && story.payment->type == events::adjustment_type;
        if (!adjusts && (!story.payment || story.heuristics.empty() || !events::is_of_clearing(*story.payment))) continue;
        const Index given_up = adjusts ? story.events.front() : given_up_at(trace, story);
        std::set<std::string> types;
        for (const auto& [at, later] : committed)
            if (later->events.front() > given_up && events::is_of_clearing(*later->payment) &&
                later->payment->amount.currency == story.payment->amount.currency && types.insert(later->payment->type).second)
                found.insert(later);
    }
    return found;
}

// An operator can close such a payment with either result, and it is left out of the windows until then.
bool is_disputed(const Story& story) {
    const Outcome decided = committed_at(story) != never ? Outcome::commit : Outcome::abort;
    return std::ranges::any_of(story.heuristics, [&](const Written& forced) { return forced.record->outcome != decided; });
}

void add_positions(Sums& sums, const Story& story, Currency currency, std::int64_t sign) {
    for (const Leg& leg : story.payment->legs)
        if (events::keeps_position(leg) && leg.amount.currency == currency) sums[{leg.node, currency}] += sign * leg.signed_minor();
    std::erase_if(sums, [](const auto& one) { return one.second == 0; });
}

// The positions from each subset of the disputed payments. Empty if there are too many.
std::set<Sums> disputed_sums(const Trace& trace, Currency currency) {
    constexpr std::size_t sums_max = 4096;
    std::set<Sums> all{Sums()};
    for (const Story& story : trace.stories()) {
        if (!counts(story) || events::is_of_clearing(*story.payment) || !is_disputed(story)) continue;
        for (Sums sums : std::set(all)) {
            add_positions(sums, story, currency, 1);
            all.insert(std::move(sums));
        }
        if (all.size() > sums_max) return {};
    }
    return all;
}

// Each of `before` that is one of `possible` once `change` is added.
std::set<Sums> possible_after(const std::set<Sums>& before, const Sums& change, const std::set<Sums>& possible) {
    std::set<Sums> after;
    for (Sums sums : before) {
        for (const auto& [bank, minor] : change) sums[bank] += minor;
        std::erase_if(sums, [](const auto& one) { return one.second == 0; });
        if (possible.contains(sums)) after.insert(std::move(sums));
    }
    return after;
}

std::string named(const Story& story) { return events::best_reference(*story.payment); }

}  // namespace

void check_positions(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!counts(story) || committed_at(story) == never) continue;
        if (!finding.can_judge(story)) continue;
        finding.exercised();
        Sums sums;
        for (const Leg& leg : story.payment->legs) sums[{leg.node, leg.amount.currency}] += leg.signed_minor();
        for (const auto& [bank, sum] : sums)
            if (sum != 0)
                finding.broken(committed_at(story), msg("%1 moves %2 at %3 that is missing from its position", named(story),
                                                        base::text({sum, bank.second}), bank.first.name()));
        Index at = never;
        if (const Leg* leg = left_out(trace, story, at, events::keeps_position))
            finding.broken(at, msg("%1 has posted %2 without recording the resulting debt", leg->node.name(), named(story)));
    }
}

void check_windows(const Trace& trace, const CheckContext&, Finding& finding) {
    std::vector<std::pair<Index, const Story*>> committed;
    for (const Story& story : trace.stories())
        if (story.payment && committed_at(story) != never) committed.emplace_back(committed_at(story), &story);
    std::sort(committed.begin(), committed.end());
    std::map<Currency, std::int64_t> cut;  // the time up to which payments belong to a window
    Sums due;
    const auto excused = catching_up(trace, committed);
    std::map<Currency, std::set<Sums>> possible, included;  // what disputed payments can add, and what they may have added so far
    for (const auto& [at, story] : committed) {
        if (!events::is_of_clearing(*story->payment)) continue;
        // a partial trace does not show which payments the window must contain
        const Currency currency = story->payment->amount.currency;
        if (included.try_emplace(currency, std::set{Sums()}).second) possible[currency] = disputed_sums(trace, currency);
        const bool judged = trace.whole() && !excused.contains(story) && !possible[currency].empty();
        if (judged)
            finding.exercised();
        else
            finding.untraced();
        if (!trace.whole()) continue;
        Sums stated;
        for (const Leg& leg : story->payment->legs)
            if (const NodeId bank = events::due_from(leg); !bank.empty()) stated[{bank, currency}] += leg.signed_minor();
        for (const auto& [bank, minor] : stated) due[bank] += minor;
        if (story->payment->type == events::settlement_type) {
            if (!judged) std::erase_if(due, [currency](const auto& one) { return one.first.second == currency; });
            for (const auto& [bank, minor] : due)
                if (bank.second == currency && minor != 0)
                    finding.broken(at, msg("%1 is committed, but %2 is still due for %3", named(*story), base::text({minor, currency}),
                                           bank.first.name()));
        } else {
            const std::int64_t until = events::cut_of(*story->payment);
            Sums unexplained = stated;
            for (const auto& [decided, other] : committed) {
                const std::int64_t hlc = trace[decided].hlc;
                if (hlc <= cut[currency] || hlc > until || !counts(*other) || events::is_of_clearing(*other->payment)) continue;
                if (!is_disputed(*other)) add_positions(unexplained, *other, currency, -1);
            }
            const auto after = possible_after(included[currency], unexplained, possible[currency]);
            included[currency] = judged && !after.empty() ? after : possible[currency];
            if (judged && after.empty())
                finding.broken(at, msg("%1 does not equal the sum of the payments up to its cut-off, each counted once", named(*story)));
            cut[currency] = until;
        }
        Index booked = never;
        if (const Leg* leg = left_out(trace, *story, booked, [](const Leg& one) { return !events::due_from(one).empty(); }))
            finding.broken(booked, msg("%1 is posted at %2, but %3 does not reflect it", named(*story), leg->node.name(), leg->account));
    }
}

void check_agent(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!story.payment || committed_at(story) == never || events::repairs_books(story.payment->type)) continue;
        const auto at_agent = [](const Leg& leg) { return names(leg, "for-") || names(leg, "at-"); };
        if (std::none_of(story.payment->legs.begin(), story.payment->legs.end(), at_agent)) continue;
        if (!finding.can_judge(story)) continue;
        finding.exercised();
        std::map<Currency, std::int64_t> apart;  // the two sides' balances must be equal with opposite signs
        for (const Leg& leg : story.payment->legs)
            if (at_agent(leg)) apart[leg.amount.currency] += leg.signed_minor();
        for (const auto& [currency, minor] : apart)
            if (minor != 0)
                finding.broken(committed_at(story), msg("%1 changes the banks' balances at the agent by %2 more than their own records",
                                                        named(story), base::text({minor, currency})));
        Index at = never;
        if (const Leg* leg = left_out(trace, story, at, at_agent))
            finding.broken(at, msg("%1 has posted %2, but not to %3", leg->node.name(), named(story), leg->account));
    }
}

}  // namespace indoubt::checks
