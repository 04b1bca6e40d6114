// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/summary.h"

#include <algorithm>
#include <unordered_set>

#include "view/advice/evidence.h"
#include "view/filter/filter.h"
#include "view/fold/awaited.h"

namespace indoubt::batch {

namespace {

using client::Action;
using commit::Verdict;

constexpr std::size_t page_rows = 5000;
constexpr const char* still_open = "state:active,preparing,in-doubt,blocked,committing,aborting";
// Over, but a branch was forced and nobody has compared it yet. The service has these in memory, and need not search its logs for them.
constexpr const char* forced = "is:uncompared,uncorrected";
constexpr const char* forced_or_awaited = "is:uncompared,uncorrected,to-tell,look-again";
constexpr std::uint32_t forced_within_ms = 500;
constexpr std::int64_t index_lag_ns = 1'000'000'000;  // the service still has newer payments in memory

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
    return payment.state == view::PaymentState::committed ? msg("it is committed, nothing is left to do")
                                                          : msg("it is aborted, nothing is left to do");
}

// The last reason to leave one out: the order would find nobody who could take it.
Judgement to_those_in_reach(Judgement judged, const view::View& nodes, const view::Transaction& payment) {
    Text away;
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
            away = away.empty() ? base::verbatim(branch.node.name()) : msg("%1 and %2", away, branch.node.name());
    }
    if (!waits)
        return leave(std::move(judged), Left::other,
                     msg("nobody waits for an answer: no branch is in doubt, and no decision is under way"));
    if (!anybody) return leave(std::move(judged), Left::out_of_reach, msg("it can be told once %1 can be reached", away));
    return judged;
}

}  // namespace

Judgement judge(const view::View& nodes, const view::Transaction& payment, const Wanted& wanted) {
    Judgement judged;
    if (wanted.order == Action::note) return order(std::move(judged), {Action::note});
    const bool remarks = wanted.order == Action::claim || wanted.order == events::OrderKind::release_claim;
    // What is over stays with whoever has claimed it until its customer knows, and waits for whoever it was handed over to.
    const bool awaited = remarks && view::waits_for_a_person(payment);
    const commit::Advice advice = remarks ? commit::Advice{} : advice::advise(nodes, payment);
    // A branch that went down meanwhile may have yet to hear how it ended: the advice on one payment says so too.
    const bool unheard = !advice.to_tell.empty() || advice.ground == commit::Ground::ended_apart;
    if (!payment.open() && !payment.forced_open() && !awaited && !unheard) {
        judged.verdict = Verdict::settled;
        return leave(std::move(judged), Left::over, over_text(payment));
    }
    if (wanted.order == events::OrderKind::release_claim && payment.claimed_by.empty())
        return leave(std::move(judged), Left::over, msg("nobody has claimed it: there is nothing to release"));
    if (wanted.order == Action::claim && payment.claimed_by == wanted.actor)
        return leave(std::move(judged), Left::over, msg("you have claimed it already"));
    if (!payment.claimed_by.empty() && payment.claimed_by != wanted.actor)
        return leave(std::move(judged), Left::claimed, msg("%1 has claimed it", payment.claimed_by));
    if (remarks) return order(std::move(judged), {*wanted.order});

    judged.verdict = advice.verdict;
    judged.reason = advice::reason_of(advice, false);
    judged.forced_at_risk = !advice::forced_at_risk(payment, advice).empty();
    if (!judged.forced_at_risk) judged.start = advice::start_first(nodes, advice);
    judged.for_a_person = advice.verdict == Verdict::undetermined && !advice::remedy_of(advice);
    const auto forced = [](const view::Branch& branch) { return branch.heuristic != events::Heuristic::none; };
    if (std::any_of(payment.branches.begin(), payment.branches.end(), forced))
        return leave(std::move(judged), Left::other, msg("a branch of it was forced: it has to be looked at by itself"));
    const auto remedy = advice::remedy_of(advice);
    const Left kind = advice.verdict == Verdict::settled        ? Left::over
                      : advice.verdict == Verdict::undetermined ? Left::undetermined
                                                                : Left::other;
    if (wanted.order == Action::retry)
        return advice.verdict == Verdict::settled ? leave(judged, kind, judged.reason)
                                                  : to_those_in_reach(order(judged, {Action::retry}), nodes, payment);
    // Whoever wants it delivered wants all to hear what is certain, also where no single record proves it and they have to ask.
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
    if (parsed->empty()) return base::invalid_argument(msg("filter: say which payments are meant, for example state:in-doubt"));
    // Of those that are over only a note says anything; all others are counted, and not listed one by one.
    const bool all = wanted.order == Action::note;
    client::PageRequest request;
    const std::string named = view::filter_naming(filter, wanted.actor);
    request.filter = all ? named : "(" + named + ") and " + still_open;
    request.limit = page_rows;
    Summary summary(std::move(wanted));
    std::unordered_set<base::Xid, base::IdHash>
        known;  // between two pages a payment may leave the service's memory: then the logs tell it again
    Text missing;
    do {
        const auto page = client.page(request);
        if (!page) return page.error();
        for (const auto& payment : page->transactions)
            if (known.insert(payment->xid).second) summary.add(nodes, *payment);
        if (!page->missing.empty()) missing = page->missing;
        if (missing.empty() && page->indexed_hlc != 0 && page->indexed_hlc + index_lag_ns <= page->now_hlc)
            missing = msg("The newest payments are still being indexed, and some may be missing.");
        request.from = page->next;
        if (!found(summary.payments())) return base::unavailable(msg("given up while payments were looked for"));
    } while (!request.from.empty());
    summary.missing = std::move(missing);
    if (all) return summary;
    const bool of_people = summary.wanted().order == Action::claim || summary.wanted().order == events::OrderKind::release_claim;
    client::PageRequest rest;
    rest.filter = "(" + named + ") and " + (of_people ? forced_or_awaited : forced);
    rest.limit = page_rows;
    rest.within_ms = forced_within_ms;
    for (bool more = true; more;) {
        const auto also = client.page(rest);
        if (!also) return also.error();
        for (const auto& payment : also->transactions)
            if (known.insert(payment->xid).second) summary.add(nodes, *payment);
        if (!found(summary.payments())) return base::unavailable(msg("given up while payments were looked for"));
        more = !also->next.empty() && also->next != rest.from && also->looked_back_hlc == 0;  // else the logs come next
        rest.from = also->next;
    }
    client::PageRequest count;
    count.filter = named;
    count.limit = 1;
    const auto matched = client.page(count);
    if (matched) summary.over_before = matched->matched - std::min<std::uint64_t>(matched->matched, summary.payments());
    summary.over_before_exact = matched && matched->complete;
    return summary;
}

}  // namespace indoubt::batch
