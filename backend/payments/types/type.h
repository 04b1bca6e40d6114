// SPDX-License-Identifier: GPL-3.0-or-later
// Payment types: what a kind of payment takes from whom and gives to whom, as a line of legs. The protocols never hear of them: a payment
// is filled in by its type (payments/types/fill.h) before it is submitted, and from then on it has its legs, whatever becomes of the type.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "events/payment.h"

namespace indoubt::types {

// Whose account a leg means.
struct Place {
    enum class Of : std::uint8_t { payer, payee, payer_bank, payee_bank, named };
    Of of = Of::payer;
    base::NodeId node = {};  // named: C/fees is at C
    std::string own = {};    // of the bank's own accounts, the part behind the slash: "fees"
    friend bool operator==(const Place&, const Place&) = default;
};

inline constexpr std::int64_t whole_part = 1'000'000;  // 100 %, in millionths

struct Share {
    enum class Is : std::uint8_t {
        amount,  // what the payment is about
        left,    // of the payment that is continued, once `amount` is taken from it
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
    std::vector<std::string> after =
        {};  // the types that it continues; `any`: whatever has paid its payee, but for a payment of its own type
    std::vector<LegRule> legs = {};

    bool begins() const { return after.empty(); }
    bool asks_payer() const;   // whoever makes one has to say who pays...
    bool asks_payee() const;   // ...and who is paid
    bool asks_amount() const;  // else it moves all that is left
    bool goes_back() const;    // it continues a payment, and takes from whoever that has paid
    bool reserves() const;     // it is an authorisation: it moves money to a bank's reserved account
    bool takes_reserved() const;
    bool releases() const;  // it gives all that is left of an authorisation back to the payer
    friend bool operator==(const Type&, const Type&) = default;
};

// As the file keeps it: in small letters, and with a plain hyphen for those of word processors.
std::string type_name(std::string_view written);

struct Book {
    std::vector<Type> types;                        // in the order of the file
    const Type* find(std::string_view name) const;  // as anybody writes it; null: there is none
};

inline constexpr std::string_view any_type = "any", transfer = "transfer", return_type = "return";
// Of a payment that names none: it was made before there were types, or by hand.
inline std::string_view type_of(const events::Payment& payment) { return payment.type.empty() ? transfer : std::string_view(payment.type); }

// Four capitals or digits, as ISO 20022 has them; or none.
bool is_reason_code(std::string_view code);

// Whether a payment of this type may continue that one, whatever is left of it.
bool continues(const Type& type, const events::Payment& payment);

// Of a payment and one of its chain: whether what is left of that one is still paid or reserved by whoever paid first. A refund is not: it
// went back.
bool stays_paid(const events::Payment& first, const events::Payment& one);

}  // namespace indoubt::types
