// SPDX-License-Identifier: GPL-3.0-or-later
// A payment type is a template for the legs of a payment. The commit protocols never see types: the legs are filled in before submission
// (payments/types/fill.h), and later changes to the type do not affect them.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "events/payment.h"

namespace indoubt::types {

// The account that a leg refers to.
struct Place {
    enum class Of : std::uint8_t { payer, payee, payer_bank, payee_bank, named };
    Of of = Of::payer;
    base::NodeId node = {};  // named: C/fees is at C
    std::string own = {};    // for a bank's own account, the part after the slash: "fees"
    friend bool operator==(const Place&, const Place&) = default;
};

inline constexpr std::int64_t whole_part = 1'000'000;  // 100 %, in millionths

struct Share {
    enum class Is : std::uint8_t {
        amount,  // the requested amount
        left,    // the remainder of the original payment, less `amount`
        rest,    // what makes the legs sum to zero
        part,    // of `amount`, rounded half up: value in millionths
        fixed    // value in minor units of `currency`
    };
    Is is = Is::amount;
    std::int64_t value = 0;
    base::Currency currency = {};
    friend bool operator==(const Share&, const Share&) = default;
};

struct LegRule {
    events::LegKind kind = events::LegKind::debit;
    Place place;
    Share share;
    friend bool operator==(const LegRule&, const LegRule&) = default;
};

struct Type {
    std::string name;
    std::vector<std::string> after = {};  // the types that it may follow; `any`: any other type that has paid its payee
    std::vector<LegRule> legs = {};

    bool begins() const { return after.empty(); }
    bool asks_payer() const;   // the request must name the payer
    bool asks_payee() const;   // the request must name the payee
    bool asks_amount() const;  // otherwise it moves the whole remainder
    bool goes_back() const;    // it is a follow-up that debits the original payee
    bool reserves() const;     // it is an authorisation: it moves money to a bank's reserved account
    bool takes_reserved() const;
    bool releases() const;  // it returns the remainder of an authorisation to the payer
    friend bool operator==(const Type&, const Type&) = default;
};

// Normalises a name to lower case, and replaces typographic hyphens with plain ones.
std::string type_name(std::string_view written);

struct Book {
    std::vector<Type> types;                        // in the order of the file
    const Type* find(std::string_view name) const;  // normalises the name; null if there is no such type
};

inline constexpr std::string_view any_type = "any", transfer = "transfer", return_type = "return";
// A payment without a type counts as a transfer. It predates types, or was built by hand.
inline std::string_view type_of(const events::Payment& payment) { return payment.type.empty() ? transfer : std::string_view(payment.type); }

// Accepts four upper-case letters or digits, as in ISO 20022, or an empty code.
bool is_reason_code(std::string_view code);

// Whether a payment of this type may follow `payment`, regardless of its remainder.
bool continues(const Type& type, const events::Payment& payment);

// For a payment `one` in the chain of `first`, whether its remainder is still paid or reserved by the original payer. This is false for a
// refund.
bool stays_paid(const events::Payment& first, const events::Payment& one);
// An authorisation only reserves funds and a release returns them, so neither pays the payee.
bool paid_its_payee(const events::Payment& payment);

}  // namespace indoubt::types
