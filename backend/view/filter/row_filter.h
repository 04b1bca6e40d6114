// SPDX-License-Identifier: GPL-3.0-or-later
// The language of all lists (view/filter/filter.h) for rows that are no payments: accounts, the banks' positions, types of payments. Each
// list knows some of the fields, and refuses the others by naming its own. A value; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "view/filter/filter.h"

namespace indoubt::view {

enum class RowsOf : std::uint8_t {
    accounts,   // node: account: party: currency: amount: held: state: kind:
    positions,  // node: party: currency: amount: is:open,stuck
    types,      // type: follows: account:
};

// What the terms ask of one row. The texts belong to the caller.
struct ListedRow {
    NodeId node = {};
    std::string_view party = {}, type = {}, state = {};  // an account's kind is its type
    std::vector<std::string_view> accounts = {}, follows = {};
    Currency currency = {};
    std::int64_t amount_minor = 0, held_minor = 0;
    bool open = false, stuck = false;
};

std::string as_typed(std::string_view word);  // "no payments out" is typed no-payments-out

class RowFilter {
  public:
    static base::Result<RowFilter> parse(std::string_view text, RowsOf rows);
    // Whether the text has a term with a field of the language, and is more than words to search for.
    static bool names_a_field(std::string_view text);
    bool matches(const ListedRow& row) const;  // free text is looked for in everything that the row says

  private:
    Filter m_filter;
};

}  // namespace indoubt::view
