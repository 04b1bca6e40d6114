// SPDX-License-Identifier: GPL-3.0-or-later
// The filter language (view/filter/filter.h) for rows other than payments: accounts, bank positions and payment types. Each list supports
// some of the fields, and rejects the others with an error that lists its own. A value type, usable on any thread.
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

// The values of one row that terms are matched against. The caller owns the strings.
struct ListedRow {
    NodeId node = {};
    std::string_view party = {}, type = {};
    events::AccountState state = {};
    events::AccountKind kind = {};
    std::vector<std::string_view> accounts = {}, follows = {};
    Currency currency = {};
    std::int64_t amount_minor = 0, held_minor = 0;
    bool open = false, stuck = false;
    bool held_is_a_word = false;  // the word "held" without a field means held>0
};

class RowFilter {
  public:
    static base::Result<RowFilter> parse(std::string_view text, RowsOf rows);
    // Whether the text is more than words to search for: it names a field, or it is a valid filter with operators.
    static bool is_expression(std::string_view text);
    bool matches(const ListedRow& row) const;  // free text is searched for in all of the row's text

  private:
    Filter m_filter;
};

}  // namespace indoubt::view
