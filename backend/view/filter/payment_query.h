// SPDX-License-Identifier: GPL-3.0-or-later
// The order of a payment list, and its evaluation over payments in memory. The read model sorts by the same keys, so that the service can
// merge both. Pure; any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "view/filter/filter.h"

namespace indoubt::view {

enum class SortField : std::uint8_t {
    begun,
    state,
    age,
    best_reference,
    xid,
    parties,
    amount,
    votes,
    held,
    due,
    waiting,
    behind,
    last_event,
    debtor_account,
    creditor_account,
    remark,
    protocol,
    claimed,
    end_to_end_id,
    instruction_id,
    uetr,
    message_id,
    payment_information_id,
    file,  // in the order of events::reference_kinds
};
std::string_view word(SortField field);  // its name in gRPC and on the command line
std::optional<SortField> sort_field(std::string_view name);

struct PaymentOrder {
    SortField field = SortField::begun;
    bool descending = true;
    friend bool operator==(const PaymentOrder&, const PaymentOrder&) = default;
};

// A payment's place in a list. It is also the cursor of a page: the next page starts after the key of the last row.
struct PaymentKey {
    bool missing = false;  // the payment has no such value; it comes last in both directions
    std::string text;      // compared first, as bytes
    std::int64_t number = 0;
    Xid xid;  // breaks ties, in the direction of the order
};
PaymentKey key_of(const Transaction& payment, SortField field, const FilterContext& context);
bool comes_before(const PaymentKey& a, const PaymentKey& b, bool descending);

std::string page_token(const PaymentKey& key);
std::optional<PaymentKey> key_of_token(std::string_view token);

struct PaymentQuery {
    Filter filter;
    FilterContext context;  // refers to values of the caller
    PaymentOrder order = {};
    std::optional<PaymentKey> after = {};
};

// The payments that match and come after `query.after`, in the order of the query.
std::vector<TransactionPtr> select(std::span<const TransactionPtr> payments, const PaymentQuery& query);

}  // namespace indoubt::view
