// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "base/check.h"
#include "payments/types/file.h"

namespace indoubt::types {

// A capture releases the rest of the authorisation at once, and a partial capture leaves it for further captures. Interchange for consumer
// debit cards in the EU is at most 0.2 %.
std::string_view built_in_text() {
    return "transfer         debit payer amount; credit payee amount\n"
           "top-up           debit payer amount; credit payee amount\n"
           "withdraw         debit payer amount; fee payer.bank/fees 1%; credit payee rest\n"
           "deposit          debit payee.bank/outside amount; credit payee amount\n"
           "cash             debit payer amount; credit payer.bank/outside amount\n"
           "card-authorise   debit payer amount; credit payer.bank/reserved amount; check payee amount\n"
           "card-capture     after card-authorise: debit payer.bank/reserved amount; own-out payer.bank/reserved left; credit payer left; "
           "fee payer.bank/fees 0.2%; fee C/fees 0.05%; fee payee.bank/fees 0.75%; credit payee rest\n"
           "card-capture-part after card-authorise: debit payer.bank/reserved amount; fee payer.bank/fees 0.2%; fee C/fees 0.05%; fee "
           "payee.bank/fees 0.75%; credit payee rest\n"
           "card-release     after card-authorise: debit payer.bank/reserved left; credit payer left\n"
           "refund           after card-capture card-capture-part: debit payee amount; credit payer amount\n"
           "return           after any: debit payee amount; credit payer amount\n"
           "fee              debit payer amount; fee payer.bank/fees amount\n"
           "correct          debit payee.bank/unapplied amount; credit payee amount\n";
}

const Book& built_in() {
    static const Book book = [] {
        auto read = read_types(built_in_text());
        INDOUBT_CHECK(read.ok(), "the built-in types can be read");
        return std::move(read).value();
    }();
    return book;
}

Book with_built_in(const Book& loaded) {
    Book all = built_in();
    for (const Type& type : loaded.types) {
        const auto same = std::find_if(all.types.begin(), all.types.end(), [&](const Type& one) { return one.name == type.name; });
        if (same == all.types.end())
            all.types.push_back(type);
        else
            *same = type;
    }
    return all;
}

}  // namespace indoubt::types
