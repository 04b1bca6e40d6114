// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/summary.h"

#include <algorithm>

#include "client/api/operator_client.h"
#include "view/advice/evidence.h"
#include "view/filter/filter.h"
#include "view/fold/accounts/external.h"
#include "view/fold/node_names.h"
#include "view/fold/view.h"

namespace indoubt::batch {

namespace {

using client::Action;
using commit::Verdict;

constexpr const char* still_open = "state:active,preparing,in-doubt,blocked,committing,aborting";
// Finished, but a forced branch has not been compared with the decision, or its damage is not corrected.
constexpr const char* forced = "is:uncompared,uncorrected";
constexpr const char* forced_or_awaited = "is:uncompared,uncorrected,to-tell,look-again";

Judgement leave(Judgement judged, Left why, Text reason) {
    judged.order.reset();
    judged.left = why;
    judged.reason = std::move(reason);
    return judged;
}

Judgement order(Judgement judged, advice::Remedy remedy) {
    judged.order = remedy;
    return judged;
}

Text over_text(const view::Transaction& payment) {
    return payment.state == view::PaymentState::committed ? msg("already committed") : msg("already aborted");
}

// The final check: excludes a payment if no node that could execute the action is reachable.
Judgement to_those_in_reach(Judgement judged, const view::View& nodes, const view::Transaction& payment) {
    std::vector<base::NodeId> away;
    bool anybody = judged.start.empty() && advice::reached(nodes, payment.xid.coordinator) && judged.order->order == Action::retry &&
                   payment.decision != events::Outcome::none;
    bool waits = anybody;
    for (const auto& branch : payment.branches) {
        const bool may_be = branch.updater && advice::branch_fact(nodes, payment, branch) == commit::Fact::unknown;
        if (!branch.in_doubt() && !may_be) continue;
        waits = true;
        if (advice::reached(nodes, branch.node))
            anybody = true;
        else
            away.push_back(branch.node);
    }
    if (!waits)
        return leave(std::move(judged), Left::other, msg("nothing to retry: no branch is in doubt, and no decision is undelivered"));
    if (!anybody)
        return leave(std::move(judged), Left::out_of_reach,
                     msg("the decision can be delivered once %1 can be reached", view::listed(away)));
    return judged;
}

}  // namespace

Judgement judge(const view::View& nodes, const view::Transaction& payment, const Wanted& wanted) {
    Judgement judged;
    if (wanted.order == Action::note) return order(std::move(judged), {Action::note});
    const bool remarks = wanted.order == Action::claim || wanted.order == events::OrderKind::release_claim;
    // A finished payment stays claimed until its customer is informed, and one that was handed over waits for its recipient.
    const bool awaited = remarks && view::waits_for_a_person(payment);
    const commit::Advice advice = remarks ? commit::Advice{} : advice::advise(nodes, payment);
    // A branch that went down meanwhile may not have received the outcome. The advice for a single payment reports this too.
    const bool unheard = !advice.to_tell.empty() || advice.ground == commit::Ground::ended_apart;
    if (!payment.open() && !payment.forced_open() && !awaited && !unheard) {
        judged.verdict = Verdict::settled;
        return leave(std::move(judged), Left::over, over_text(payment));
    }
    if (wanted.order == events::OrderKind::release_claim && payment.claimed_by.empty())
        return leave(std::move(judged), Left::over, msg("not claimed"));
    if (wanted.order == Action::claim && payment.claimed_by == wanted.actor)
        return leave(std::move(judged), Left::over, msg("already claimed by you"));
    if (!payment.claimed_by.empty() && payment.claimed_by != wanted.actor)
        return leave(std::move(judged), Left::claimed, msg("claimed by %1", payment.claimed_by));
    if (remarks) return order(std::move(judged), {*wanted.order});

    judged.verdict = advice.verdict;
    judged.reason = advice::reason_of(advice, false);
    judged.forced_at_risk = !advice::forced_at_risk(payment, advice).empty();
    if (!judged.forced_at_risk) judged.start = advice::start_first(nodes, advice);
    judged.for_a_person = advice.verdict == Verdict::undetermined && !advice::remedy_of(advice);
    const auto forced = [](const view::Branch& branch) { return branch.heuristic != events::Heuristic::none; };
    if (std::any_of(payment.branches.begin(), payment.branches.end(), forced))
        return leave(std::move(judged), Left::other,
                     view::ended_externally(payment) ? msg("a branch was ended outside Indoubt: review this payment individually")
                     : payment.open()                ? msg("a branch was forced, and the payment has not finished")
                     : payment.decision == events::Outcome::none ? msg("a branch was forced, and the case has yet to be closed")
                     : payment.damage_open()                     ? msg("forced against the decision, %1", events::word(payment.decision))
                                             : msg("forced in line with the decision, %1", events::word(payment.decision)));
    if (view::only_awaits_booking(nodes, payment))
        return leave(std::move(judged), Left::out_of_reach,
                     msg("external accounts have not confirmed the outcome; the branch retries automatically"));
    const auto remedy = advice::remedy_of(advice);
    const Left kind = advice.verdict == Verdict::settled        ? Left::over
                      : advice.verdict == Verdict::undetermined ? Left::undetermined
                                                                : Left::other;
    if (wanted.order == Action::retry)
        return advice.verdict == Verdict::settled ? leave(judged, kind, judged.reason)
                                                  : to_those_in_reach(order(judged, {Action::retry}), nodes, payment);
    // A delivery applies to every certain outcome, including one that no single record proves and that the branches must ask for.
    const bool fits = !wanted.order                     ? advice.verdict != Verdict::undetermined
                      : wanted.order == Action::deliver ? judged.certain()
                                                        : remedy && remedy->order == *wanted.order;
    if (!remedy || !fits) {
        if (kind == Left::other) judged.instead = remedy;
        return leave(judged, kind, judged.reason);
    }
    if (remedy->order == Action::refuse && !advice::reached(nodes, remedy->branch)) return leave(judged, Left::out_of_reach, judged.reason);
    judged = order(std::move(judged), *remedy);
    return remedy->order == Action::deliver || remedy->order == Action::retry ? to_those_in_reach(std::move(judged), nodes, payment)
                                                                              : judged;
}

void Summary::add(const view::View& nodes, const view::Transaction& payment) {
    Judgement judged = judge(nodes, payment, m_wanted);
    auto group = std::find_if(m_groups.begin(), m_groups.end(), [&](const Group& one) {
        return one.order == judged.order && one.left == judged.left && one.verdict == judged.verdict && one.instead == judged.instead;
    });
    if (group == m_groups.end()) {
        group = m_groups.insert(group, Group{judged.order, judged.left, judged.verdict});
        group->instead = judged.instead;
    }
    const bool known = judged.order || judged.start.empty() ||
                       std::find(group->start_first.begin(), group->start_first.end(), judged.start) != group->start_first.end();
    if (!known) group->start_first.push_back(judged.start);
    auto reason = std::find_if(group->reasons.begin(), group->reasons.end(), [&](const auto& one) { return one.first == judged.reason; });
    if (reason == group->reasons.end()) reason = group->reasons.insert(reason, {judged.reason, 0});
    ++reason->second;
    Member member{payment.xid, {}, {}, static_cast<std::size_t>(reason - group->reasons.begin())};
    if (payment.payment) {
        member.reference = events::best_reference(*payment.payment);
        member.amount = payment.payment->amount;
        events::add(group->money, *member.amount);
        events::add(m_money, *member.amount);
    }
    group->payments.push_back(std::move(member));
    ++m_payments;
}

std::size_t Summary::ordered() const {
    std::size_t count = 0;
    for (const Group& group : m_groups)
        if (group.order) count += group.payments.size();
    return count;
}

bool Summary::rest_is_over() const {
    return std::all_of(m_groups.begin(), m_groups.end(), [](const Group& group) { return group.order || group.left == Left::over; });
}

base::Result<Summary> summarize(client::OperatorClient& client, const view::View& nodes, const std::string& filter, Wanted wanted,
                                const std::function<bool(std::size_t found)>& found) {
    const auto parsed = view::Filter::parse(filter);
    if (!parsed) return parsed.error();
    if (parsed->empty()) return base::invalid_argument(msg("filter: specify which payments, for example state:in-doubt"));
    const std::string named = "(" + view::filter_naming(filter, wanted.actor) + ")";
    const bool of_people = wanted.order == Action::claim || wanted.order == events::OrderKind::release_claim;
    const std::string actionable = std::string("(") + still_open + " or " + (of_people ? forced_or_awaited : forced) + ")";
    // Only a note applies to every finished payment. For other actions the finished ones are counted, not listed.
    const bool all = wanted.order == Action::note;
    client::PageRequest request;
    request.actor = wanted.actor;
    request.filter = all ? named : named + " and " + actionable;
    Summary summary(std::move(wanted));
    bool given_up = false;
    const auto listed = client.export_payments(request, [&](const std::vector<view::TransactionPtr>& payments) {
        for (const auto& payment : payments) summary.add(nodes, *payment);
        given_up = !found(summary.payments());
        return !given_up;
    });
    if (given_up) return base::unavailable(msg("the search for payments was cancelled"));
    if (!listed) return listed.error();
    summary.complete_until = listed->complete_until;
    if (all) return summary;
    request.filter = named;
    request.limit = 1;
    request.wanted = client::PageRequest::Wanted::total;
    const auto total = client.page(request);
    // The selection stands without the count, so a failure here must not prevent the action.
    const view::CompleteUntil uncounted{0, view::CompleteUntil::Reason::other_service, 0,
                                        msg("the finished payments could not be counted")};
    summary.complete_until = view::earlier_of(summary.complete_until, total && total->matched ? total->complete_until : uncounted);
    if (total) summary.over_before = std::max<std::uint64_t>(total->matched.value_or(0), summary.payments()) - summary.payments();
    return summary;
}

base::Result<std::size_t> count_finished(client::OperatorClient& client, const std::string& filter, const std::string& actor,
                                         const std::string& condition) {
    client::PageRequest request;
    request.actor = actor;
    request.filter = "(" + view::filter_naming(filter, actor) + ") and not (" + still_open + " or " + forced + ") and " + condition;
    request.limit = 1;
    request.wanted = client::PageRequest::Wanted::total;
    const auto total = client.page(request);
    if (!total) return total.error();
    if (!total->matched) return base::unavailable(msg("the finished payments could not be counted"));
    return static_cast<std::size_t>(*total->matched);
}

}  // namespace indoubt::batch
