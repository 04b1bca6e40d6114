// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/fill.h"

#include <algorithm>

#include "base/check.h"
#include "payments/types/request_limits.h"

namespace indoubt::types {

namespace {

using base::invalid_argument;
using events::LegKind;
using Of = Place::Of;
using Is = Share::Is;

// Rounds half up to the minor unit. The amount is split so that the product cannot overflow.
std::int64_t part_of(std::int64_t amount, std::int64_t millionths) {
    return amount / whole_part * millionths + (amount % whole_part * millionths + whole_part / 2) / whole_part;
}

events::Leg leg_at(const Place& place, LegKind kind, const Asked& asked) {
    const auto& person = place.of == Of::payee || place.of == Of::payee_bank ? asked.payee : asked.payer;
    if (place.of == Of::payer || place.of == Of::payee) return {person->node, kind, person->party.account, {}, person->bank};
    const base::NodeId bank = place.of == Of::named ? place.node : person->node;
    return {bank, kind, own_account(bank, place.own), {}};
}

// Reserved money that goes back to the payer, and the debit of a return. An account's restrictions would otherwise trap that money.
bool gives_back(const Type& type, const LegRule& leg) {
    if (type.begins()) return false;
    if (leg.kind == LegKind::credit) return leg.place.of == Of::payer && type.takes_reserved();
    return leg.kind == LegKind::debit && leg.place.of == Of::payee && type.name == return_type;
}

// A refund is paid by the original payee. If a bank's own account pays or is paid, it stands in for the unspecified party.
void name_parties(events::Payment& payment, const Type& type, const Asked& asked) {
    const bool goes_back = type.goes_back();
    const auto& from = goes_back ? asked.payee : asked.payer;
    const auto& to = goes_back ? asked.payer : asked.payee;
    const auto own = [&](bool gives) {
        const auto leg = std::find_if(payment.legs.begin(), payment.legs.end(),
                                      [&](const events::Leg& one) { return gives ? events::gives(one.kind) : one.kind == LegKind::debit; });
        return leg == payment.legs.end() ? events::Party{} : events::Party{leg->account, leg->account, {}};
    };
    payment.debtor = from && (!type.begins() || type.asks_payer()) ? from->party : own(false);
    payment.creditor = to && (!type.begins() || type.asks_payee()) ? to->party : own(true);
}

base::Result<> return_securities(events::Payment& reversal, const events::Payment& trade) {
    if (reversal.amount != trade.amount)
        return invalid_argument(msg("a trade can only be returned in full; for a part of it, settle an opposite trade"));
    for (events::Leg leg : trade.legs) {
        if (!leg.amount.currency.is_instrument()) continue;
        leg.kind = leg.kind == LegKind::debit ? LegKind::credit : LegKind::debit;
        leg.exempt = leg.kind == LegKind::debit;
        reversal.legs.push_back(std::move(leg));
    }
    return base::Ok{};
}

}  // namespace

std::string own_account(base::NodeId bank, const std::string& own) { return bank.name() + "/" + own; }

std::optional<Account> account_in(const events::Payment& payment, const events::Party& party) {
    const bool debtor = &party == &payment.debtor;
    INDOUBT_CHECK(debtor || &party == &payment.creditor, "the party is the payment's own");
    // Accounts at two banks may have the same number. Then the debtor's leg is the one that pays, and the creditor's is the one that
    // receives. A fee or a check stands for a party only if it has no such leg.
    const auto rank = [debtor](const events::Leg& leg) {
        if (!leg.moves_money()) return 1;
        if (events::takes(leg.kind) != debtor) return 0;
        return leg.kind == events::LegKind::fee ? 2 : 3;
    };
    const bool alike = payment.debtor.account == payment.creditor.account;
    const events::Leg* best = nullptr;
    for (const events::Leg& leg : payment.legs) {
        if (leg.account != party.account || (alike && events::takes(leg.kind) != debtor)) continue;
        if (!best || rank(leg) > rank(*best) || (alike && rank(leg) == rank(*best))) best = &leg;
    }
    return best ? std::optional(Account{best->node, party, best->bank}) : std::nullopt;
}

Text beyond_rest(const Remainder& left, events::Amount amount) {
    if (amount.minor <= left.left_minor && left.left_minor > 0) return {};
    const events::Amount rest{std::max<std::int64_t>(left.left_minor, 0), left.payment->amount.currency};
    if (rest.minor == 0) return msg("the original payment has no remaining amount");
    return msg("only %1 of the original payment remains", base::text(rest, true));
}

base::Result<events::Payment> fill(const Type& type, Asked asked) {
    events::Payment& payment = asked.payment;
    if (!type.begins() && !asked.left) return invalid_argument(msg("%1 is a follow-up: specify the original payment", type.name));
    if (type.begins() && type.asks_payer() && !asked.payer) return invalid_argument(msg("%1: a debtor is required", type.name));
    if (type.begins() && type.asks_payee() && !asked.payee) return invalid_argument(msg("%1: a creditor is required", type.name));
    std::int64_t left = 0;
    if (asked.left) {
        asked.left->left_minor = left_for(type, *asked.left);
        const events::Amount whole = asked.left->payment->amount;
        if (payment.amount.minor == 0) payment.amount = {asked.left->left_minor, whole.currency};
        if (payment.amount.currency != whole.currency)
            return invalid_argument(msg("the original payment is in %1, not %2", whole.currency.code(), payment.amount.currency.code()));
        if (Text why = beyond_rest(*asked.left, payment.amount); !why.empty()) return base::failed_precondition(std::move(why));
        if (!type.asks_amount() && payment.amount.minor != asked.left->left_minor)
            return invalid_argument(msg("%1 uses the entire remaining amount: omit the amount", type.name));
        left = type.asks_amount() ? asked.left->left_minor - payment.amount.minor : asked.left->left_minor;
        payment.follows = asked.left->payment->idempotency_key;
    }
    if (payment.amount.minor <= 0) return invalid_argument(msg("the amount must be greater than zero"));
    payment.type = type.name;
    payment.legs.clear();
    std::int64_t sum = 0;  // excluding the `rest` leg
    std::size_t rest = type.legs.size();
    for (std::size_t i = 0; i < type.legs.size(); ++i) {
        const auto& [kind, place, share] = type.legs[i];
        if (kind == LegKind::own_out && place.own.empty())
            return invalid_argument(msg("%1: an own-out leg cannot take money from a customer's account; use a debit", type.name));
        events::Leg leg = leg_at(place, kind, asked);
        leg.amount = {0, payment.amount.currency};
        leg.exempt = gives_back(type, type.legs[i]);
        if (share.is == Is::fixed && share.currency != payment.amount.currency)
            return invalid_argument(msg("%1 has a fixed amount in %2, but this payment is in %3", type.name, share.currency.code(),
                                        payment.amount.currency.code()));
        if (share.is == Is::amount) leg.amount.minor = payment.amount.minor;
        if (share.is == Is::left) leg.amount.minor = left;
        if (share.is == Is::part) leg.amount.minor = part_of(payment.amount.minor, share.value);
        if (share.is == Is::fixed) leg.amount.minor = share.value;
        if (share.is == Is::rest) rest = i;
        if (!base::add_minor(sum, leg.signed_minor())) return invalid_argument(msg("the amount is too large"));
        payment.legs.push_back(std::move(leg));
    }
    if (rest < payment.legs.size()) {
        events::Leg& leg = payment.legs[rest];
        leg.amount.minor = events::takes(leg.kind) ? sum : -sum;
        if (leg.amount.minor < 0) return invalid_argument(msg("%1: the fees exceed %2", type.name, base::text(payment.amount, true)));
    }
    std::erase_if(payment.legs, [](const events::Leg& leg) { return leg.amount.minor == 0; });
    payment.amount.minor = 0;  // lists show the sum of the debits
    for (const events::Leg& leg : payment.legs)
        if (leg.kind == LegKind::debit && !base::add_minor(payment.amount.minor, leg.amount.minor))
            return invalid_argument(msg("the amount is too large"));
    if (asked.left)  // the debits may exceed the requested amount
        if (Text why = beyond_rest(*asked.left, {taken_by(payment, payment.amount.currency), payment.amount.currency}); !why.empty())
            return base::failed_precondition(std::move(why));
    if (asked.left && asked.left->payment->trade)
        if (const auto added = return_securities(payment, *asked.left->payment); !added) return added.error();
    name_parties(payment, type, asked);
    if (auto valid = events::validate(payment); !valid) return valid.error();
    return payment;
}

}  // namespace indoubt::types
