// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/tally.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

#include "events/order_record.h"
#include "payments/types/bank_books.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/party_nodes.h"
#include "view/queries/payment_status.h"

namespace indoubt::summary {

namespace {

std::int64_t decided_hlc(const view::Transaction& t) {
    return t.decided_hlc != 0 ? t.decided_hlc : t.ended_hlc != 0 ? t.ended_hlc : t.last_hlc;
}

// The entry with this key in a sorted list, which is added if it is missing.
template <class Entry>
Entry& entry_at(std::vector<Entry>& entries, std::int64_t Entry::*member, std::int64_t key) {
    const auto place = std::ranges::lower_bound(entries, key, {}, member);
    return place != entries.end() && (*place).*member == key ? *place : *entries.insert(place, Entry{key});
}

std::int64_t two_digits_up(std::int64_t value) {
    std::int64_t unit = 1;
    while (value >= 100 * unit) unit *= 10;
    return (value + unit - 1) / unit * unit;
}

Group group_of(const view::Transaction& payment, events::Outcome outcome, events::Refusal refusal) {
    Group group{{}, {}, {}, outcome, refusal, {volume_of(payment)}, view::is_dismissed(payment)};
    if (const auto& content = payment.payment) {
        group.type = content->type.empty() ? "transfer" : content->type;
        group.payer_node = view::payer_node(*content);
        group.payee_node = view::payee_node(*content);
    }
    return group;
}

}  // namespace

void Histogram::add(const Second& second) {
    for (const Bin& bin : second.latency) bins[bin.us] += bin.count;
    longest_us = std::max(longest_us, second.longest_us);
}

void Histogram::add(const Histogram& other) {
    for (const auto& [us, payments] : other.bins) bins[us] += payments;
    longest_us = std::max(longest_us, other.longest_us);
}

std::uint64_t Histogram::count() const {
    std::uint64_t all = 0;
    for (const auto& [us, payments] : bins) all += payments;
    return all;
}

std::int64_t Histogram::percentile(std::uint64_t percent) const {
    const std::uint64_t all = count();
    std::uint64_t below = 0;
    for (const auto& [us, payments] : bins) {
        below += payments;
        if (below * 100 >= all * percent) return std::min(us, longest_us);
    }
    return -1;
}

std::int64_t committed_hlc(const view::Transaction& payment) { return view::is_paid(payment) ? decided_hlc(payment) : 0; }

std::int64_t end_of(const view::Transaction& payment) {
    if (payment.open()) return std::numeric_limits<std::int64_t>::max();
    return std::max(payment.begun_hlc, payment.ended_hlc != 0 ? payment.ended_hlc : payment.last_hlc);
}

Figure& figure_in(std::vector<Total>& totals, const Total& like) {
    const auto key_of = [](const Total& total) { return std::tuple(total.outcome, total.refusal, total.dismissed); };
    auto place = std::ranges::lower_bound(totals, key_of(like), {}, key_of);
    if (place == totals.end() || key_of(*place) != key_of(like))
        place = totals.insert(place, {like.outcome, like.refusal, {}, like.dismissed});
    return place->figure;
}

void add_submitter(std::vector<Submitter>& submitters, const Submitter& added) {
    const auto place = std::ranges::lower_bound(submitters, added.user, {}, &Submitter::user);
    if (place == submitters.end() || place->user != added.user) {
        submitters.insert(place, added);
        return;
    }
    if (added.first_hlc < place->first_hlc) {
        place->first_hlc = added.first_hlc;
        place->first_reference = added.first_reference;
    }
    place->committed += added.committed;
    place->aborted += added.aborted;
    place->open += added.open;
}

void Tally::add(const view::Transaction& payment) {
    using events::Outcome;
    if (!view::is_superseded(payment) && !(payment.payment && types::is_settlement_type(payment.payment->type)))
        summary::add(payments, {view::status_of(payment, 0), {volume_of(payment)}});
    if (payment.stored) return;
    const Outcome outcome = payment.open() ? Outcome::none : view::as_outcome(view::result_of(payment));
    first_begun_hlc = totals.empty() ? payment.begun_hlc : std::min(first_begun_hlc, payment.begun_hlc);
    last_ended_hlc = std::max(last_ended_hlc, end_of(payment));
    const events::Refusal refusal = outcome == Outcome::abort ? payment.refusal : events::Refusal::none;
    figure_in(totals, {outcome, refusal, {}, view::is_dismissed(payment)}).add(payment);
    summary::add(groups, group_of(payment, outcome, refusal));
    add_started(risk, payment);
    if (const auto& content = payment.payment;
        content && events::made_by_hand(*content) && content->execution_date.empty() && !content->queued) {
        Submitter one{content->by, payment.begun_hlc, events::best_reference(*content)};
        ++(outcome == Outcome::commit ? one.committed : outcome == Outcome::abort ? one.aborted : one.open);
        add_submitter(submitters, one);
    }

    const std::int64_t commit = committed_hlc(payment);
    if (commit == 0 && view::may_have_paid(payment)) return;
    Second& decided = entry_at(seconds, &Second::second, decided_hlc(payment) / ns_per_second);
    if (commit == 0) {
        ++decided.aborted;
        return;
    }
    decided.first_commit_hlc = ++decided.committed == 1 ? commit : std::min(decided.first_commit_hlc, commit);
    decided.last_commit_hlc = std::max(decided.last_commit_hlc, commit);

    if (payment.open() || payment.begun_hlc == 0) return;
    Second& ended = entry_at(seconds, &Second::second, end_of(payment) / ns_per_second);
    const std::int64_t us = payment.age_ns(0) / 1000;
    ended.longest_us = std::max(ended.longest_us, us);
    ++entry_at(ended.latency, &Bin::us, two_digits_up(us)).count;
}

}  // namespace indoubt::summary
