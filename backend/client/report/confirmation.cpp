// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/confirmation.h"

#include <algorithm>
#include <set>

#include "client/api/payment_calls.h"
#include "events/masked_text.h"
#include "events/series.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/xa.h"
#include "view/queries/party_nodes.h"

namespace indoubt::report {
namespace {

template <class Counts>
events::Sums sum_of_legs(const events::Payment& payment, const Counts& counts) {
    events::Sums sums;
    for (const events::Leg& leg : payment.legs)
        if (leg.moves_money() && counts(leg)) events::add(sums, leg.amount);
    return sums;
}

// Accounts at two banks may have the same number, as the payer's and the payee's of a capture. The payee's leg then comes last.
const events::Leg* leg_of_payee(const events::Payment& payment) {
    const bool has_payers_number = payment.debtor.account == payment.creditor.account;
    const events::Leg* found = nullptr;
    for (const events::Leg& leg : payment.legs) {
        const bool may_be = leg.kind == events::LegKind::credit || leg.kind == events::LegKind::check;
        const bool is_named = leg.account == payment.creditor.account || leg.name() == payment.creditor.account;
        if (may_be && is_named && (!found || has_payers_number || found->kind == events::LegKind::check)) found = &leg;
    }
    return found;
}

bool is_same_account(const events::Leg& leg, const events::Leg* other) {
    return other && leg.node == other->node && leg.name() == other->name();
}

events::Sums credited_to_payee(const events::Payment& payment) {
    const events::Leg* payee = leg_of_payee(payment);
    return sum_of_legs(payment, [payee](const events::Leg& leg) { return events::gives(leg.kind) && is_same_account(leg, payee); });
}

// A bank's own account has its number as its name.
std::string confirmed_party(events::Party party, const Reader& reader) {
    if (party.name == party.account) party.name.clear();
    return party_text(party, reader);
}

// The legs do not say who bears a fee. The payer sees those of their own bank, except in a card's capture, and the payee sees the others.
void add_party_amounts(std::vector<Fact>& facts, const events::Payment& payment, Recipient recipient) {
    const bool for_payee = recipient == Recipient::payee;
    const events::Sums fees = sum_of_legs(payment, [&](const events::Leg& leg) {
        const bool is_payers = events::is_instalment(payment) || (payment.follows.empty() && leg.node == view::payer_node(payment));
        return leg.kind == events::LegKind::fee && !is_same_account(leg, leg_of_payee(payment)) && is_payers != for_payee;
    });
    if (for_payee)
        facts.emplace_back(msg("amount credited"), amounts_text(credited_to_payee(payment)));
    else
        facts.emplace_back(msg("amount paid"), base::text(payment.amount, true));
    for (const events::Amount& other : events::other_amounts(payment))
        if (other.currency.is_instrument()) facts.emplace_back(msg("securities"), base::text(other, true));
    if (fees.empty()) return;
    facts.emplace_back(for_payee                        ? msg("fees")
                       : events::is_instalment(payment) ? msg("interest included")
                                                        : msg("fees included"),
                       amounts_text(fees));
}

std::int64_t booking_hlc(const view::Transaction& payment) {
    std::int64_t last = payment.ended_hlc;
    for (const view::Branch& branch : payment.branches) last = std::max(last, branch.decided_hlc);
    return last;
}

// Lists the follow-ups that take money from the payee's account, or that pay it again.
void add_later_payments(Report& report, const view::PaymentStory& story, const Reader& reader) {
    Table table{msg("Later refunds and returns"), {{msg("Time")}, {msg("What happened")}, {msg("Amount"), Of::number}}, {}};
    const events::Payment& original = *story.payment->payment;
    const events::Leg* payee = leg_of_payee(original);
    std::set<std::string> chain{original.idempotency_key};
    bool was_sent_back = false;
    for (const view::Transaction& later : story.follow_ups) {
        if (!later.payment || !view::may_have_paid(later) || !chain.contains(later.payment->follows)) continue;
        chain.insert(later.payment->idempotency_key);
        const auto takes_from_payee = [&](const events::Leg& leg) {
            return events::takes(leg.kind) && (!payee || is_same_account(leg, payee));
        };
        const bool goes_back = std::ranges::any_of(later.payment->legs, takes_from_payee), is_booked = view::ended_paid(later);
        const Text what = goes_back ? msg("sent back to the payer") : msg("paid to the payee");
        was_sent_back = was_sent_back || (goes_back && is_booked);
        table.rows.push_back({verbatim(time_text(is_booked ? booking_hlc(later) : later.begun_hlc, reader.zone)),
                              is_booked ? what : msg("%1, not confirmed", what), verbatim(events::amounts_text(*later.payment))});
    }
    if (was_sent_back) report.summary.push_back(msg("Money was sent back later, as listed below."));
    report.tables.push_back(std::move(table));
}

}  // namespace

Text why_no_confirmation(const view::Transaction& payment, Recipient recipient) {
    if (view::is_xa(payment.xid)) return msg("an XA transaction has no payer or payee");
    if (!view::is_paid(payment)) return msg("only a paid payment can be confirmed");
    if (payment.open()) return msg("not every bank has booked the payment yet");
    if (payment.forced_open()) return msg("an outcome of the payment was forced; close its case first");
    if (!payment.payment) return msg("the payment's details are not known");
    const events::Payment& paid = *payment.payment;
    if (!credited_to_payee(paid).empty()) return {};
    if (leg_of_payee(paid)) return msg("this payment only reserves the money; confirm its capture instead");
    if (!paid.follows.empty()) return msg("this payment only releases reserved money");
    return recipient == Recipient::payee ? msg("this payment credits no account of the payee") : Text();
}

base::Result<Report> confirmation_of(client::OperatorClient& client, const base::Xid& xid, Recipient recipient, const Reader& reader) {
    constexpr std::size_t follow_ups_listed = 200;  // by GetPayment
    const auto story = client::story_of(client, {.xid = xid});
    if (!story) return story.error();
    const view::Transaction& paid = *story->payment;
    if (const Text why = why_no_confirmation(paid, recipient); !why.empty()) return base::failed_precondition(why);
    if ((!story->has_every_payment && !story->complete_until.exact()) || story->follow_ups.size() >= follow_ups_listed)
        return base::failed_precondition(
            msg("a later refund or return could be missing from the confirmation, because the payment's "
                "history is incomplete"));
    const auto cluster = client.info();
    if (!cluster) return cluster.error();

    const events::Payment& payment = *paid.payment;
    const Reader masked{reader.now_hlc, reader.zone};
    const auto add_masked = [&](Report& report, Text name, const std::string& text) {
        if (text != "NOTPROVIDED") report.facts.emplace_back(std::move(name), events::mask_accounts_in(verbatim(text), &payment));
    };
    Report report;
    report.title = recipient == Recipient::payer ? msg("Payment confirmation for the payer") : msg("Payment confirmation for the payee");
    report.summary = {msg("This payment was made, and every bank has booked it.")};
    add_later_payments(report, *story, masked);
    if (cluster->shape.environment != "production") report.summary.push_back(msg("It was made in a cluster for tests or practice."));
    add_party_amounts(report.facts, payment, recipient);
    report.facts.emplace_back(msg("booked"), time_text(booking_hlc(paid), masked.zone));
    add_masked(report, msg("payer"), confirmed_party(payment.debtor, masked));
    add_masked(report, msg("payee, as named in the payment"), confirmed_party(payment.creditor, masked));
    add_masked(report, msg("reference"), payment.refs.reference);
    add_masked(report, msg("end-to-end id"), payment.refs.end_to_end_id);
    report.facts.emplace_back(msg("UETR"), payment.refs.uetr);
    report.facts.emplace_back(msg("transaction"), paid.xid.short_text());
    report.facts.emplace_back(msg("as of"), time_text(masked.now_hlc, masked.zone));
    return report;
}

}  // namespace indoubt::report
