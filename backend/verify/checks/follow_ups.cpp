// SPDX-License-Identifier: GPL-3.0-or-later
// The follow-ups of a payment (a capture, refunds, a return) never add up to more than its amount, and they follow only a payment that was
// paid. The money that a bank reserves for open authorisations equals the remaining amount of those authorisations.
#include <algorithm>
#include <map>
#include <optional>

#include "base/text.h"
#include "events/clearing_leg.h"
#include "verify/checks/checkers.h"

namespace indoubt::checks {

namespace {

using events::LegKind;

// Empty if a branch was forced, or if the trace does not show the outcome.
std::optional<bool> was_paid(const Trace& trace, const Story& story) {
    if (!story.heuristics.empty() || !story.told) return std::nullopt;
    // A COMMIT record that never took effect was lost in a crash.
    return story.decisions.empty() ? commit_announced(trace, story) : committed_at(story) != never;
}

// How much of the original payment a follow-up uses: its amount, plus what it pays back at once from a bank's own account.
std::int64_t takes_of_it(const events::Payment& payment, base::Currency currency) {
    std::int64_t taken = payment.amount.currency == currency ? payment.amount.minor : 0;
    for (const events::Leg& leg : payment.legs)
        if (leg.kind == LegKind::own_out && leg.amount.currency == currency && !events::keeps_position(leg)) taken += leg.amount.minor;
    return taken;
}

constexpr std::string_view reserved = "/reserved";

}  // namespace

void check_follow_ups(const Trace& trace, const CheckContext&, Finding& finding) {
    std::map<std::string, const Story*> paid;  // by idempotency key: each is paid once
    std::map<std::string, const Story*> maybe_paid;
    bool forced = false;
    for (const Story& story : trace.stories()) {
        if (!story.payment) continue;
        const auto was = was_paid(trace, story);
        forced = forced || !was;
        if (was == true) paid[story.payment->idempotency_key] = &story;
        if (was != false) maybe_paid[story.payment->idempotency_key] = &story;
    }
    std::map<std::string, std::int64_t> taken;
    // A refund that was returned, or may have been, does not count. A capture, which is paid from reserved money, still counts.
    for (const auto& [key, story] : maybe_paid) {
        const auto refund = story->payment->type == "return" ? paid.find(story->payment->follows) : paid.end();
        if (refund == paid.end()) continue;
        const events::Payment& undone = *refund->second->payment;
        const auto from_reserved = [](const events::Leg& leg) { return leg.account.find(reserved) != std::string::npos; };
        if (!undone.follows.empty() && std::none_of(undone.legs.begin(), undone.legs.end(), from_reserved))
            taken[undone.follows] -= story->payment->amount.minor;
    }
    std::map<std::pair<NodeId, std::string>, std::int64_t> open;  // the balances of the accounts for authorisations, from the legs
    for (const auto& [key, story] : paid) {
        const events::Payment& payment = *story->payment;
        for (const events::Leg& leg : payment.legs)
            if (leg.account.find(reserved) != std::string::npos) open[{leg.node, leg.account}] += leg.signed_minor();
        if (payment.follows.empty()) continue;
        const auto before = paid.find(payment.follows);
        if (before == paid.end()) {
            if (trace.whole() && !forced)
                finding.broken(story->events.front(), msg("%1 is a follow-up of %2, which was not committed", key, payment.follows));
            else
                finding.untraced();
            continue;
        }
        finding.exercised();
        const events::Amount whole = before->second->payment->amount;
        std::int64_t& sum = taken[payment.follows];
        sum += takes_of_it(payment, whole.currency);
        if (sum > whole.minor && !trace.whole() && (payment.type == "refund" || payment.type == "return"))
            finding.untraced();  // the return of an earlier refund may be missing here
        else if (sum > whole.minor)
            finding.broken(story->events.front(), msg("the follow-ups of %1 total %2, but its amount was %3", payment.follows,
                                                      base::text({sum, whole.currency}), base::text(whole)));
    }
    if (!trace.whole() || forced) return;
    for (const auto& [account, minor] : open) {
        std::int64_t left = 0;
        for (const auto& [key, story] : paid)
            for (const events::Leg& leg : story->payment->legs)
                if (leg.kind == LegKind::credit && leg.node == account.first && leg.account == account.second)
                    left += leg.amount.minor - (taken.contains(key) ? taken[key] : 0);
        finding.exercised();
        if (left != minor)
            finding.broken(trace.size() - 1,
                           msg("%1 has %2 minor units, but the open authorisations total %3", account.second, minor, left));
    }
}

}  // namespace indoubt::checks
