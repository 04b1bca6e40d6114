// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/contradictions.h"

#include <algorithm>

#include "payments/types/bank_books.h"
#include "payments/types/fill.h"

namespace indoubt::types {

namespace {

Text parties_against_legs(const events::Payment& payment, const IsAccountOf& is_account_of) {
    if (std::ranges::none_of(payment.legs, &events::Leg::moves_money)) return {};
    const auto has_leg = [&](const events::Party& party, bool (*direction)(events::LegKind)) {
        const auto fits = [&](const events::Leg& leg) { return direction(leg.kind) && is_account_of(party, leg); };
        // Legs with the same spelling are tried first, because any other needs a lookup.
        const auto fits_as_written = [&](const events::Leg& leg) { return leg.account == party.account && fits(leg); };
        return party.account.empty() || std::ranges::any_of(payment.legs, fits_as_written) || std::ranges::any_of(payment.legs, fits);
    };
    const bool pays_from_reservation = !payment.follows.empty();
    if (!pays_from_reservation && !has_leg(payment.debtor, events::takes))
        return msg("no leg debits the account of the debtor, %1", payment.debtor.account);
    if (!has_leg(payment.creditor, events::gives)) return msg("no leg credits the account of the creditor, %1", payment.creditor.account);
    return {};
}

Text hidden_debit(const events::Leg& leg) {
    return msg("an own-out leg takes %1 from %2, which the payment's amount does not show", base::text(leg.amount, true), leg.name());
}

}  // namespace

Text contradiction_in(const events::Payment& payment, const IsAccountOf& is_account_of) {
    const auto hidden = std::ranges::find(payment.legs, events::LegKind::own_out, &events::Leg::kind);
    return hidden == payment.legs.end() ? parties_against_legs(payment, is_account_of) : hidden_debit(*hidden);
}

Text why_not_reversible(const Type& type, const events::Payment& payment, const IsAccountOf& is_account_of, const IsInternal& is_internal) {
    if (events::is_margin(payment)) return msg("it belongs to a margin run, which is corrected as a whole");
    if (std::ranges::any_of(events::other_amounts(payment), [](const events::Amount& other) { return other.currency.is_instrument(); }))
        return payment.trade && type.name == return_type && type.goes_back() ? Text()
                                                                             : msg("it would move the cash without the securities");
    if (!type.goes_back()) return {};
    if (Text why = parties_against_legs(payment, is_account_of); !why.empty()) return why;
    for (const events::Leg& leg : payment.legs) {
        if (!leg.moves_money()) continue;
        const bool internal = is_internal(leg);
        if (leg.kind == events::LegKind::own_out && !internal) return hidden_debit(leg);
        if (type.name != return_type || leg.kind == events::LegKind::fee) continue;
        if (leg.amount.currency != payment.amount.currency) return msg("it moves more than one currency");
        const auto belongs_to = [&](const events::Party& party) {  // A stored party has only a number, which several banks may use.
            const auto account = account_in(payment, party);
            return is_account_of(party, leg) && (!account || (account->node == leg.node && account->bank == leg.bank));
        };
        const bool of_party = belongs_to(payment.debtor) || (events::gives(leg.kind) && belongs_to(payment.creditor));
        const bool bank_has_paid = leg.kind == events::LegKind::debit && !is_reserved(leg);  // A return would give that part to the debtor.
        if (!of_party && (!internal || bank_has_paid)) return msg("it also moves money on the account %1", leg.name());
    }
    return {};
}

}  // namespace indoubt::types
