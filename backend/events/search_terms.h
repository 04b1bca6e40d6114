// SPDX-License-Identifier: GPL-3.0-or-later
// What somebody who searches asks of payments that only the logs still know, as far as an index can answer it: whatever matches fits the
// terms, and what fits them still has to be looked at. And what an index keeps of a payment.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "events/payment.h"
#include "events/references.h"

namespace indoubt::events {

struct SearchTerms {
    enum class Op : std::uint8_t {
        anything,
        all_of,
        any_of,
        text,    // some text of the payment holds this one
        amount,  // it, or one of its legs, is of this amount in any currency
        xid,     // its XID begins and ends so
        begun,   // it began within these times
        aborted  // it was
    };
    Op op = Op::anything;
    std::vector<SearchTerms> parts = {};      // all_of, any_of
    std::string text = {};                    // as search_key() or amount_key() makes it; of an XID its beginning
    std::string tail = {};                    // of an XID
    bool from_start = false, to_end = false;  // of a text: it begins or ends so
    std::int64_t from_ns = 0, until_ns = 0;   // begun; both ends belong to it
};

// A text in its one spelling, without blanks and hyphens: references and accounts are written in groups, or are not.
std::string search_key(std::string_view text);
// "120.50" as "120.5", "0120.00" as "120": equal amounts are equal texts, whatever decimals a currency has.
std::string amount_key(std::string_view decimal);
std::string amount_key(const Amount& amount);

// Indexed for each authorisation that has an expiry, so that the service finds them all after a restart.
inline const std::string expiry_marker = "expires_at_ns";

// Every text of a payment that people search for.
template <class Take>
void each_searched_text(const Payment& payment, const Take& take) {
    for (const ReferenceKind& kind : reference_kinds) take(payment.refs.*kind.text);
    take(payment.idempotency_key);
    take(payment.remark.english());
    take(payment.type);
    take(payment.follows);
    if (payment.expires_at_ns != 0) take(expiry_marker);
    for (const Party* party : {&payment.debtor, &payment.creditor}) {
        take(party->name);
        take(party->account);
        take(party->bic);
    }
    for (const Leg& leg : payment.legs) {
        if (leg.account != payment.debtor.account && leg.account != payment.creditor.account) take(leg.account);
        if (!leg.bank.empty()) take(leg.name());
    }
}

}  // namespace indoubt::events
