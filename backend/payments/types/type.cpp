// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/type.h"

#include <algorithm>
#include <iterator>

#include "base/spelling.h"
#include "payments/types/bank_books.h"

namespace indoubt::types {

namespace {

using Of = Place::Of;

bool names_one_of(const Type& type, std::initializer_list<Of> places) {
    return std::ranges::any_of(type.legs,
                               [&](const LegRule& leg) { return std::find(places.begin(), places.end(), leg.place.of) != places.end(); });
}

// Cash, fees, windows and settlements: a return would debit the bank's own accounts.
bool paid_a_bank(const events::Payment& payment) {
    return std::ranges::any_of(payment.legs, [&](const events::Leg& leg) {
        return leg.account == payment.creditor.account && !purpose_of(leg.node, leg.account).empty();
    });
}

}  // namespace

bool Type::asks_payer() const { return begins() && names_one_of(*this, {Of::payer, Of::payer_bank}); }
bool Type::asks_payee() const { return begins() && names_one_of(*this, {Of::payee, Of::payee_bank}); }

bool Type::asks_amount() const {
    return std::ranges::any_of(legs, [](const LegRule& leg) { return leg.share.is == Share::Is::amount; });
}

bool Type::goes_back() const {
    return !begins() &&
           std::ranges::any_of(legs, [](const LegRule& leg) { return leg.kind == events::LegKind::debit && leg.place.of == Of::payee; });
}

bool Type::reserves() const {
    return std::ranges::any_of(legs, [](const LegRule& leg) { return events::gives(leg.kind) && is_for_authorisations(leg.place.own); });
}

bool Type::takes_reserved() const {
    return std::ranges::any_of(legs, [](const LegRule& leg) { return events::takes(leg.kind) && is_for_authorisations(leg.place.own); });
}

bool Type::releases() const {
    return !begins() && !asks_amount() && takes_reserved() && names_one_of(*this, {Of::payer}) && !names_one_of(*this, {Of::payee});
}

bool is_reason_code(std::string_view code) {
    constexpr std::size_t letters = 4;
    return code.empty() ||
           (code.size() == letters && std::ranges::all_of(code, [](char c) { return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); }));
}

std::string type_name(std::string_view written) {
    constexpr std::string_view hyphens[] = {"\u2010", "\u2011", "\u2012", "\u2013", "\u2212", "\uff0d"};
    std::string name;
    while (!written.empty()) {
        const auto* hyphen =
            std::find_if(std::begin(hyphens), std::end(hyphens), [&](std::string_view one) { return written.starts_with(one); });
        const bool other = hyphen != std::end(hyphens);
        name += other ? '-' : base::spelled(written.front());
        written.remove_prefix(other ? hyphen->size() : 1);
    }
    return name;
}

const Type* Book::find(std::string_view written) const {
    const std::string name = type_name(written);
    const auto found = std::find_if(types.begin(), types.end(), [&](const Type& type) { return type.name == name; });
    return found == types.end() ? nullptr : &*found;
}

bool paid_its_payee(const events::Payment& payment) {
    return std::ranges::any_of(payment.legs, [&](const events::Leg& leg) {
        return leg.kind == events::LegKind::credit && leg.moves_money() && leg.account == payment.creditor.account;
    });
}

bool stays_paid(const events::Payment& first, const events::Payment& one) {
    if (one.idempotency_key == first.idempotency_key) return true;
    // The return of a refund is already part of what is left of the refunded payment.
    return one.type != return_type && one.creditor.account == first.creditor.account && paid_its_payee(one);
}

bool continues(const Type& type, const events::Payment& payment) {
    const std::string_view before = type_of(payment);
    return std::ranges::any_of(type.after, [&](const std::string& one) {
        return one == before || (one == any_type && before != type.name && paid_its_payee(payment) && !paid_a_bank(payment));
    });
}

}  // namespace indoubt::types
