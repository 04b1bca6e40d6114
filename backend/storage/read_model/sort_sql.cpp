// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/sort_sql.h"

#include <cstdint>

#include "base/instrument.h"
#include "storage/read_model/schema.h"

namespace indoubt::read_model {
namespace {

// One part of the sort key, and the cursor's value for it.
struct SortTerm {
    std::string expression, cursor;
};

// The key is the route's, except in rows with one of these flags.
SortTerm route_key_unless(std::int64_t flags) { return {"sort_key(id, iif(flags & " + std::to_string(flags) + ", 0, route))", "?2"}; }

std::vector<SortTerm> sort_terms(const view::PaymentQuery& query, const view::PaymentKey& cursor) {
    using view::SortField;
    const std::string number = std::to_string(cursor.number);
    // A missing value comes last in both directions.
    const auto missing = [&](const std::string& condition) -> SortTerm {
        return {(query.order.descending ? "NOT (" : "0 != (") + condition + ')', cursor.missing != query.order.descending ? "1" : "0"};
    };
    switch (query.order.field) {
        case SortField::begun:
            return {{"begun", number}};
        case SortField::state:
            return {{"state", number}};
        case SortField::xid:
            return {};
        case SortField::age:
            return {{"iif(flags & " + std::to_string(flag::open) + " AND begun != 0, max(" + std::to_string(query.context.now_hlc) +
                         " - begun, 0), age)",
                     number}};
        case SortField::amount:
            return {missing("flags & " + std::to_string(flag::no_content)),
                    {"currency", std::to_string(base::unit_of_sort_text(cursor.text).packed())},
                    {"amount", number}};
        case SortField::due:
            return {missing("due = 0 OR flags & " + std::to_string(flag::no_content)),
                    {"iif(flags & " + std::to_string(flag::no_content) + ", 0, due)", number}};
        case SortField::votes:
        case SortField::protocol:
            return {route_key_unless(0)};
        case SortField::claimed:
            return {route_key_unless(flag::claimed)};
        case SortField::held:
        case SortField::behind:
            return {route_key_unless(flag::locks)};
        default:
            return {{"sort_key(id, 0)", "?2"}};
    }
}

}  // namespace

std::string sort_bytes(const view::PaymentKey& key, bool descending) {
    std::string bytes(1, key.missing != descending ? '\1' : '\0');
    for (const char c : key.text) {
        bytes += c;
        if (c == '\0') bytes += '\1';  // so that the two zeros below sort before any continuation
    }
    bytes.append(2, '\0');
    const std::uint64_t biased = static_cast<std::uint64_t>(key.number) ^ std::uint64_t{1} << 63;
    for (int shift = 56; shift >= 0; shift -= 8) bytes += static_cast<char>(biased >> shift & 0xff);
    return bytes;
}

SqlOrder compile_order(const view::PaymentQuery& query) {
    const view::PaymentKey cursor = query.after.value_or(view::PaymentKey{});
    const bool descending = query.order.descending;
    const std::string direction = descending ? " DESC" : "";
    SqlOrder order;
    std::string row, cursor_row;
    for (const SortTerm& term : sort_terms(query, cursor)) {
        order.by += term.expression + direction + ", ";
        row += term.expression + ", ";
        cursor_row += term.cursor + ", ";
    }
    order.by += "xid" + direction;
    const bool by_time = query.order.field == view::SortField::begun;
    if (by_time) order.index = "INDEXED BY payment_begun";
    if (!query.after) return order;
    order.after = '(' + row + "xid) " + (descending ? "< (" : "> (") + cursor_row + "?1)";
    if (by_time) order.after = (descending ? "begun <= " : "begun >= ") + std::to_string(cursor.number) + " AND " + order.after;
    order.parameters.push_back(xid_key(cursor.xid));
    if (cursor_row.starts_with('?')) order.parameters.push_back(sort_bytes(cursor, descending));
    return order;
}

}  // namespace indoubt::read_model
