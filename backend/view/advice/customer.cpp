// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/customer.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>

#include "base/text.h"
#include "view/advice/closing.h"
#include "view/advice/evidence.h"
#include "view/advice/related_payments.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"
#include "view/fold/written_time.h"
#include "view/queries/payment_status.h"
#include "view/queries/same_payer.h"

namespace indoubt::advice {

namespace {

using Sentences = std::vector<Text>;

// Whether the node is the payer's bank. If no leg names the payer's account, every bank that debits an account counts.
bool takes_from_payer(const events::Payment& payment, base::NodeId node) {
    const auto debit = [](const events::Leg& leg) { return leg.kind == events::LegKind::debit && leg.moves_money(); };
    const auto of_payer = [&](const events::Leg& leg) { return debit(leg) && leg.account == payment.debtor.account; };
    const bool named = std::ranges::any_of(payment.legs, of_payer);
    return std::ranges::any_of(payment.legs,
                               [&](const events::Leg& leg) { return leg.node == node && (named ? of_payer(leg) : debit(leg)); });
}

// An outcome forced at the payer's bank has already released or debited the amount. Without one, the amount is still reserved.
events::Heuristic forced_at_payer(const view::Transaction& t) {
    if (t.payment)
        for (const auto& branch : t.branches)
            if (branch.heuristic != events::Heuristic::none && takes_from_payer(*t.payment, branch.node)) return branch.heuristic;
    return events::Heuristic::none;
}

// Whether the payer's bank has the amount on hold. One that went down meanwhile may have done more than it has reported.
enum class Hold { on, none, unknown };
Hold hold_at_payer(const view::View& view, const view::Transaction& t) {
    Hold hold = t.payment ? Hold::none : Hold::unknown;
    for (const auto& branch : t.branches) {
        if (!t.payment || !takes_from_payer(*t.payment, branch.node)) continue;
        // A booking that was not confirmed may have taken effect.
        const bool booking = view::awaited_booking(view.node(branch.node), t, branch) != events::Outcome::none;
        if (branch.locked && !booking && !view::is_unreachable(view, branch.node)) return Hold::on;
        if (branch.locked || branch_fact(view, t, branch) == commit::Fact::unknown) hold = Hold::unknown;
    }
    return hold;
}

Text not_known_yet(const view::View& view, const view::Transaction& t) {
    switch (forced_at_payer(t)) {
        case events::Heuristic::rollback:
            return msg(
                "Your payment is pending. The amount is no longer reserved and has not been debited. Please do not pay again until we "
                "confirm.");
        case events::Heuristic::commit:
            return msg("Your payment is pending. The amount has been debited from your account. Please do not pay again until we confirm.");
        default:
            break;
    }
    switch (hold_at_payer(view, t)) {
        case Hold::none:
            return msg("Your payment is pending. No amount is reserved. Please do not pay again until we confirm.");
        case Hold::unknown:
            return msg("Your payment is pending. The amount may be reserved. Please do not pay again until we confirm.");
        default:
            return msg("Your payment is pending. The amount is reserved. Please do not pay again until we confirm.");
    }
}

Text being_settled(const view::View& view, const view::Transaction& t) {
    if (forced_at_payer(t) != events::Heuristic::none) return not_known_yet(view, t);
    switch (hold_at_payer(view, t)) {
        case Hold::none:
            return msg("We are processing your payment. No amount is reserved. Please do not pay again until we confirm.");
        case Hold::unknown:
            return msg("We are processing your payment. The amount may be reserved. Please do not pay again until we confirm.");
        default:
            return msg("We are processing your payment. The amount is reserved. Please do not pay again until we confirm.");
    }
}

// The `candidates` that the view has from `first` on, and the other rows that it does not have there, oldest first.
std::vector<const view::Transaction*> rows_beside(const view::View& view, const std::vector<view::TransactionPtr>& candidates,
                                                  std::size_t first, const OtherAttempts& attempts) {
    std::vector<const view::Transaction*> rows;
    std::set<std::size_t> fragments;  // An evicted payment can return to the view with its trace, but without its records.
    for (const view::TransactionPtr& row : attempts.rows) {
        const std::size_t place = view.index_of(row->xid);
        if (place != view::View::npos && place >= first && view.at(place).payment && view.seen_records(row->xid).begin) continue;
        rows.push_back(row.get());
        fragments.insert(place);
    }
    const bool mixed = !rows.empty();
    std::set<std::size_t> places;
    for (const view::TransactionPtr& candidate : candidates) places.insert(view.index_of(candidate->xid));
    for (const std::size_t place : places)
        if (place >= first && !fragments.contains(place)) rows.push_back(&view.at(place));
    if (mixed) std::ranges::stable_sort(rows, {}, &view::Transaction::begun_hlc);
    return rows;
}

// Why the customer must not repeat a payment that failed; empty if they may, or if they only need to hear that it was `declined`.
Text reason_not_to_repeat(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts, bool declined) {
    using view::PaymentStatus;
    if (!t.payment) return {};
    const events::Payment& failed = *t.payment;
    bool attempt_open = false, similar_paid = false;
    Text waiting;
    std::vector<view::TransactionPtr> candidates = view.like(failed);
    candidates.append_range(view.with_key(failed.idempotency_key));
    for (const view::Transaction* row : rows_beside(view, candidates, 0, attempts)) {
        const view::Transaction& other = *row;
        if (other.xid == t.xid || !other.payment) continue;
        const bool same_key = !failed.idempotency_key.empty() && other.payment->idempotency_key == failed.idempotency_key;
        if (!same_key && !view::may_replace(t, other)) continue;
        const PaymentStatus status = view::status_of(other, 0);
        if (view::is_waiting(status) && !same_key && !view::is_similar(t, other))
            waiting = !waiting.empty()
                          ? waiting
                          : msg("Another payment of the same amount to the same payee is waiting: please check it before you pay again.");
        else if (status == PaymentStatus::held)
            waiting = msg("The same payment was submitted again and is being checked: please do not pay again until we confirm.");
        else if (status == PaymentStatus::scheduled && same_key)
            waiting = msg("It is still scheduled and will be retried: please do not pay again.");
        else if (status == PaymentStatus::scheduled)
            waiting = msg("The same payment is scheduled for %1: please do not pay again.", other.stored->due);
        const bool sent_again =
            same_key || (other.begun_hlc > t.begun_hlc && !view::shared_reference(failed).empty() && view::is_similar(t, other));
        const bool stands = status == PaymentStatus::paid || status == PaymentStatus::partly_refunded ||
                            status == PaymentStatus::authorised || status == PaymentStatus::captured || status == PaymentStatus::damaged ||
                            status == PaymentStatus::dismissed;
        similar_paid = similar_paid || (stands && !(same_key && other.stored) && view::may_be_same(t, other));
        if (other.stored || status == PaymentStatus::failed || !sent_again) continue;
        if (view::is_paid(other))
            return msg("Another attempt, for %1, was successful: please do not pay again.", base::text(other.payment->amount));
        attempt_open = true;
    }
    const auto others = view::open_of_same_payer(view, t);
    if (std::ranges::any_of(others, [&](const view::TransactionPtr& other) { return view::repeats(t, *other); }))
        return msg("Another payment of the same amount to the same payee is still pending: please do not pay again until we confirm.");
    if (attempt_open) return msg("Another attempt is still in progress: please do not pay again until we confirm.");
    if (!waiting.empty()) return waiting;
    if (is_still_scheduled(view, t)) return msg("It is still scheduled and will be retried: please do not pay again.");
    if (similar_paid && !declined)
        return msg("Another payment of the same amount was made to the same payee: please check it before you pay again.");
    if (attempts.unknown || !view::unreachable_for(view, t).empty())
        return msg("We cannot yet tell whether another attempt was successful: please do not pay again until we confirm.");
    return {};
}

// The combined effect of a payment's follow-ups.
struct Later {
    std::int64_t taken = 0, back = 0;  // captured from an authorisation; paid back and not reversed
    bool released = false;             // the authorisation no longer reserves anything
    bool expired = false;              // it was released after its expiry
};

// The view's payments that have the key of this payment or of another known row, and all that follow them, directly or not.
std::vector<view::TransactionPtr> chains_in(const view::View& view, const events::Payment& first, const OtherAttempts& attempts) {
    std::set<std::string_view> keys{first.idempotency_key};
    for (const view::TransactionPtr& row : attempts.rows)
        if (row->payment && !row->payment->follows.empty()) keys.insert(row->payment->idempotency_key);
    std::vector<view::TransactionPtr> found;
    for (const std::string_view key : keys) found.append_range(view.with_key(key));
    for (std::size_t next = 0; next < found.size(); ++next)
        if (const std::string& key = found[next]->payment->idempotency_key; keys.insert(key).second) found.append_range(view.with_key(key));
    return found;
}

// A follow-up begins after the payment that it follows is decided, so one pass finds the whole chain.
Later later_of(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts) {
    Later later;
    const events::Payment& first = *t.payment;
    std::map<std::string, bool> went_back{{first.idempotency_key, false}};
    const std::size_t place = view.index_of(t.xid);
    for (const view::Transaction* row :
         rows_beside(view, chains_in(view, first, attempts), place == view::View::npos ? 0 : place + 1, attempts)) {
        const view::Transaction& other = *row;
        if (!other.payment || other.payment->follows.empty() || other.stored || !view::is_paid(other)) continue;
        const events::Payment& one = *other.payment;
        const auto before = went_back.find(one.follows);
        if (before == went_back.end()) continue;
        const bool of_card = first.type == "card-authorise" && one.follows == first.idempotency_key;
        const bool back = !of_card && one.debtor.account == first.creditor.account && one.creditor.account == first.debtor.account;
        if (of_card && one.type != "card-release") later.taken += one.amount.minor;
        if (of_card && (one.type == "card-release" || one.type == "card-capture")) later.released = true;
        if (of_card && first.expires_at_ns != 0 && other.begun_hlc >= first.expires_at_ns) later.expired = true;
        if (back != before->second) later.back += back ? one.amount.minor : -one.amount.minor;
        went_back[one.idempotency_key] = back;
    }
    return later;
}

// The time is in UTC, so that the service, the console and the command line give the customer the same sentence.
Text end_of_reservation(const events::Payment& authorisation) {
    if (authorisation.expires_at_ns == 0) return msg("The reservation lasts until the merchant charges or releases it.");
    const std::string time = view::utc_text(authorisation.expires_at_ns);
    return msg("The reservation lasts until %1 at %2 UTC at the latest.", time.substr(0, 10), time.substr(11, 5));
}

Sentences committed(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts) {
    if (!t.payment) return {msg("Your payment was successful.")};
    const std::string& type = t.payment->type;
    const Later later = later_of(view, t, attempts);
    const auto money = [&](std::int64_t minor) { return base::text({minor, t.payment->amount.currency}); };
    const std::int64_t whole = t.payment->amount.minor;
    if (later.expired && later.taken == 0) return {msg("The authorisation has expired, and the amount is no longer reserved.")};
    if (type == "card-release") return {msg("The reserved amount of %1 has been released.", money(whole))};  // the rest may be captured
    if (later.released && later.taken == 0) return {msg("The merchant has cancelled the authorisation. You were not charged.")};
    if (is_refund(*t.payment)) {
        if (later.back <= 0) return {msg("An amount of %1 was returned.", money(whole))};
        return {msg("An amount of %1 was returned.", money(whole)), msg("Of that, %1 was paid again.", money(later.back))};
    }
    const bool card = type == "card-authorise";
    if (card && later.taken == 0)
        return {msg("Your card payment was authorised, and the amount is reserved. You will be charged when the merchant delivers."),
                end_of_reservation(*t.payment)};
    if (!card && later.back > 0 && later.back >= whole) return {msg("Your payment of %1 was returned in full.", money(whole))};
    Sentences words{card ? msg("The merchant has charged %1 to your card.", money(later.taken)) : msg("Your payment was successful.")};
    if (later.back > 0) words.push_back(msg("Of that, %1 was returned.", money(later.back)));
    if (!card || later.taken >= whole) return words;
    const auto rest = money(whole - later.taken);
    words.push_back(later.released ? msg("Of the authorised %1, %2 is no longer reserved.", money(whole), rest)
                                   : msg("Of the authorised %1, %2 is still reserved.", money(whole), rest));
    if (!later.released) words.push_back(end_of_reservation(*t.payment));
    return words;
}

// Whether the refusal concerns the payment or an account, so that the same payment would be refused again.
bool declines(events::Refusal refusal) {
    using enum events::Refusal;
    static constexpr std::array lasting{insufficient_funds, unknown_account, wrong_currency,      over_limit,
                                        balance_overflow,   paid_before,     suspected_duplicate, bank_unclear,
                                        account_closed,     account_frozen,  over_ceiling,        over_day_limit,
                                        type_not_allowed,   over_cap,        beyond_rest,         declined};
    return std::ranges::find(lasting, refusal) != lasting.end();
}

// The customer does not submit follow-ups, and so is never invited to repeat one.
Text follow_up_not_carried_out(const events::Payment& payment) {
    if (is_refund(payment)) return msg("A refund of %1 was not carried out.", base::text(payment.amount));
    return msg("This step of your payment was not carried out. Please do not pay again.");
}

// `released`: the payer's bank had the amount on hold. The reason for a refusal is withheld, because it may concern the payee's account.
Sentences not_carried_out(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts, bool released) {
    if (t.payment && !t.payment->follows.empty()) return {follow_up_not_carried_out(*t.payment)};
    const bool declined = declines(t.refusal) || std::ranges::any_of(t.branches, declines, &view::Branch::refusal);
    Text why = reason_not_to_repeat(view, t, attempts, declined);
    if (why.empty() && declined) why = msg("It was declined: please contact us before you try again.");
    if (why.empty())
        return {released ? msg("Your payment was not carried out. The amount is released; you may pay again.")
                         : msg("Your payment was not carried out. You may pay again.")};
    return {released ? msg("Your payment was not carried out. The amount is released.") : msg("Your payment was not carried out."),
            std::move(why)};
}

bool was_held_at_payer(const view::Transaction& t) {
    return t.payment && std::ranges::any_of(t.branches, [&](const view::Branch& branch) {
               return branch.prepared_hlc != 0 && takes_from_payer(*t.payment, branch.node);
           });
}

Sentences settled(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts) {
    if (!view::is_paid(t)) return not_carried_out(view, t, attempts, false);
    Sentences words = committed(view, t, attempts);
    if (std::ranges::any_of(t.branches, [&](const view::Branch& branch) { return view::is_unreachable(view, branch.node); }))
        words.push_back(msg("Recent charges or refunds may not be included."));
    return words;
}

Sentences by_verdict(commit::Verdict verdict, const view::View& view, const view::Transaction& t, const OtherAttempts& attempts) {
    switch (verdict) {
        case commit::Verdict::undetermined:
            return {not_known_yet(view, t)};
        case commit::Verdict::safe_once_fenced:
            return {being_settled(view, t)};
        case commit::Verdict::safe_to_commit:
            return {msg("Your payment is confirmed, but its posting is delayed."),
                    hold_at_payer(view, t) == Hold::on ? msg("The amount is reserved: please do not pay again.")
                                                       : msg("Please do not pay again.")};
        case commit::Verdict::safe_to_roll_back:
            // A safe outcome is not yet applied: the amount stays on hold until the payer's bank receives it.
            if (hold_at_payer(view, t) == Hold::on)
                return {
                    msg("Your payment will not be carried out. The amount is still reserved and is being released; please do not pay again "
                        "until we confirm.")};
            if (hold_at_payer(view, t) == Hold::unknown)
                return {msg(
                    "Your payment will not be carried out. The amount may still be reserved; please do not pay again until we confirm.")};
            return not_carried_out(view, t, attempts, was_held_at_payer(t));
        case commit::Verdict::settled:
            break;
    }
    return settled(view, t, attempts);
}

// The customer is never told which rule matched.
Sentences of_request(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts) {
    const view::StoredRequest& request = *t.stored;
    const view::PaymentStatus status = view::status_of(t, 0);
    if (status == view::PaymentStatus::paid) return {msg("Your payment was successful.")};
    if (status == view::PaymentStatus::held)
        return {msg("Your payment is being checked. No amount is reserved. Please do not pay again until we confirm.")};
    if (status == view::PaymentStatus::scheduled)
        return {view::attempts_of(t) > 0
                    ? msg("Your payment has not been carried out yet, and will be retried. Please do not pay again.")
                    : msg("Your payment is scheduled for %1. No amount is reserved. Please do not pay again.", request.due)};
    if (!t.payment->follows.empty()) return {follow_up_not_carried_out(*t.payment)};
    const Text what = status == view::PaymentStatus::cancelled ? msg("Your payment was cancelled, and nothing was debited.")
                      : request.outage ? msg("We could not accept your payment because of a technical problem. Nothing was debited.")
                                       : msg("Your payment was not carried out.");
    const bool declined = status == view::PaymentStatus::rejected && !request.outage;
    if (Text why = reason_not_to_repeat(view, t, attempts, declined); !why.empty()) return {what, std::move(why)};
    if (status == view::PaymentStatus::cancelled) return {what};
    return {what, declined ? msg("It was declined: please contact us before you try again.") : msg("You may pay again.")};
}

}  // namespace

OtherAttempts others_in(const view::PaymentStory& story) {
    OtherAttempts others{{}, !story.complete_until.exact() && !story.has_every_payment};
    for (const auto* rows : {&story.rows, &story.follow_ups, &story.similar})
        for (const view::Transaction& row : *rows) others.rows.push_back(std::make_shared<const view::Transaction>(row));
    for (const view::GivenOrder& action : story.actions)
        if (view::is_request(action.xid)) others.request_notes.push_back(action);
    return others;
}

// The customer is not invited to pay again, because the payment may have been a fraud.
static Sentences on_cancellation(const view::View& view, const view::Transaction& t, view::CancelState state) {
    const Hold hold = t.open() && forced_at_payer(t) == events::Heuristic::none ? hold_at_payer(view, t) : Hold::none;
    if (state == view::CancelState::cancelled) {
        if (!t.payment->follows.empty()) return {follow_up_not_carried_out(*t.payment)};
        Sentences words{
            events::is_instalment(*t.payment) ? msg("No further instalments of your loan will be collected. The principal is still owed.")
            : t.payment->recurrence && !events::is_of_loan(*t.payment)
                ? msg("The payment of your standing order for %1 was cancelled, and was not debited.", t.payment->execution_date)
                : msg("Your payment was cancelled, and nothing was debited.")};
        if (hold != Hold::none) words.push_back(msg("The amount may still be reserved, and is being released."));
        return words;
    }
    Sentences words{msg("We are cancelling your payment, but cannot yet confirm that it is stopped.")};
    if (forced_at_payer(t) == events::Heuristic::rollback)
        words.push_back(msg("The amount is no longer reserved and has not been debited."));
    if (hold == Hold::on) words.push_back(msg("The amount is reserved."));
    words.push_back(msg("Please do not pay again until we confirm."));
    return words;
}

// The row of a view has no facts, so they are taken from the story.
static view::CancelState cancel_state_in(const view::Transaction& t, const OtherAttempts& attempts) {
    const auto known = std::ranges::find(attempts.rows, t.xid, [](const view::TransactionPtr& row) { return row->xid; });
    const view::CancelState state = view::cancel_state_of(t.whole || known == attempts.rows.end() ? t : **known);
    return state != view::CancelState::none && view::is_paid(t) ? view::CancelState::too_late : state;
}

static Sentences words_on_state(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts) {
    const view::CancelState cancellation = cancel_state_in(t, attempts);
    const bool is_misbooked = t.damage_open() && view::may_have_paid(t);
    if (cancellation != view::CancelState::none && cancellation != view::CancelState::too_late && !is_misbooked)
        return on_cancellation(view, t, cancellation);
    if (t.payment && is_refund(*t.payment) && t.heuristic == events::Heuristic::none &&
        (t.open() || view::is_waiting(view::status_of(t, 0))))
        return {msg("A refund of %1 is pending.", base::text(t.payment->amount))};
    if (t.stored) return of_request(view, t, attempts);
    if (view::was_kept(t)) return view::is_paid(t) ? committed(view, t, attempts) : not_carried_out(view, t, attempts, false);
    const auto advised = advise(view, t);
    const auto verdict = advised.verdict;
    if (advised.ground == commit::Ground::ended_apart)
        return {msg("We made an error in processing this payment. Please do not pay again until we confirm that it is corrected.")};
    const auto against = forced_against(view, t);
    const auto not_on_record = [&](base::NodeId node) { return !t.branch(node)->damage; };
    const bool wrong = t.damage_open() || std::ranges::any_of(against.branches, not_on_record);
    if (t.damage && !wrong) {
        // The branch was forgotten, and no record here shows whether the damage was corrected elsewhere.
        if (!view::compensated(t))
            return {msg("We posted part of this payment incorrectly. Please do not pay again until we confirm that it is corrected.")};
        // Correcting one booking does not end the payment: other branches may still need the outcome.
        Sentences words = by_verdict(verdict, view, t, attempts);
        const bool whole = std::ranges::all_of(t.branches, [](const view::Branch& branch) { return branch.damage || !branch.updater; });
        words.insert(words.begin(), whole ? msg("We processed this payment incorrectly and have corrected it.")
                                          : msg("We posted part of this payment incorrectly and have corrected it."));
        return words;
    }
    if (!wrong || verdict == commit::Verdict::undetermined || verdict == commit::Verdict::safe_once_fenced)
        return by_verdict(verdict, view, t, attempts);
    const auto follows_decision = [&](const view::Branch& branch) {
        return branch.updater && std::ranges::count(against.branches, branch.node) == 0;
    };
    if (std::ranges::none_of(t.branches, follows_decision))  // The case can still be closed with either result.
        return {msg("We are checking this payment. Please do not pay again until we confirm its result.")};
    // Evidence may prove the outcome before the deciding node has announced it.
    const auto outcome = t.decision != events::Outcome::none ? t.decision : against.proved;
    const Text correcting = msg("We posted part of this payment incorrectly and are correcting it.");
    if (outcome != events::Outcome::abort) return {correcting, msg("The payment itself is valid: please do not pay again.")};
    if (is_still_scheduled(view, t)) return {correcting, msg("It is still scheduled and will be retried: please do not pay again.")};
    return {correcting, msg("The payment itself was not carried out: please do not pay again until we confirm the correction.")};
}

Sentences customer_words(const view::View& view, const view::Transaction& t, const OtherAttempts& attempts) {
    Sentences words = words_on_state(view, t, attempts);
    if (cancel_state_in(t, attempts) == view::CancelState::too_late) words.push_back(msg("It was too late to cancel it."));
    for (const events::Amount& other : t.payment ? events::other_amounts(*t.payment) : std::vector<events::Amount>()) {
        const std::string first = base::text(t.payment->amount), second = base::text(other);
        words.push_back(other.currency.is_instrument() ? msg("This concerns the trade of %1 against %2.", second, first)
                                                       : msg("This payment has two amounts: %1 and %2.", first, second));
    }
    for (Finding& finding : related_findings(t, attempts))
        if (!finding.customer.empty()) words.push_back(std::move(finding.customer));
    return words;
}

// With four-eyes approval, the customer was informed at the time of the request, not of the approval.
static std::int64_t written_hlc(const view::GivenOrder& order, const std::vector<view::GivenOrder>& orders) {
    if (order.facts.approved_by.empty()) return order.hlc;
    std::int64_t asked = 0;
    for (const view::GivenOrder& one : orders)
        if (one.hlc <= order.hlc && one.actor == order.actor && one.facts.kind == events::NoteKind::request &&
            one.facts.comment == order.facts.comment && one.facts.informed == order.facts.informed)
            asked = std::max(asked, one.hlc);
    return asked ? asked : order.hlc;
}

std::optional<CustomerInformed> last_informed(const std::vector<view::GivenOrder>& orders) {
    std::optional<CustomerInformed> last;
    for (const view::GivenOrder& order : orders) {
        if (order.facts.informed.empty()) continue;
        const std::int64_t hlc = written_hlc(order, orders);
        if (!last || hlc >= last->hlc) last = CustomerInformed{order.actor, hlc, order.facts.informed};
    }
    return last;
}

}  // namespace indoubt::advice
