// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/account_line.h"
#include "base/text.h"

#include <algorithm>

namespace indoubt::view {

events::AccountLine line_of(const AccountRow& row) {
    events::AccountLine line{row.account, row.holder, row.currency, row.posted_minor, row.limit_minor, "", row.alone};
    line.kind = row.kind;
    line.state = row.state;
    line.floor_minor = row.floor_minor;
    line.ceiling_minor = row.ceiling_minor;
    line.day_limit_minor = row.day_limit_minor;
    line.aliases = row.aliases;
    return line;
}

void set_line(AccountRow& row, const events::AccountLine& line) {
    row.holder = line.holder;
    row.limit_minor = line.limit_minor;
    row.alone = line.alone;
    row.kind = line.kind;
    row.state = line.state;
    row.floor_minor = line.floor_minor;
    row.ceiling_minor = line.ceiling_minor;
    row.day_limit_minor = line.day_limit_minor;
    row.aliases = line.aliases;
}

bool has_settings(const AccountRow& row, const events::AccountLine& line) {
    AccountRow after = row;
    set_line(after, line);
    return line_of(after) == line_of(row);
}

std::vector<std::string_view> aliases_of(std::string_view aliases) {
    std::vector<std::string_view> list;
    for (std::size_t from = 0; from < aliases.size();) {
        const std::size_t to = std::min(aliases.find(' ', from), aliases.size());
        if (to > from) list.push_back(aliases.substr(from, to - from));
        from = to + 1;
    }
    return list;
}

Text settings_words(const events::AccountLine& line) {
    std::string all;
    const auto add = [&all](const std::string& words) { all += all.empty() ? words : "; " + words; };
    const auto amount = [&line](std::int64_t minor) { return base::text({minor, line.currency}); };
    if (line.state != events::AccountState::open) add(std::string(events::word(line.state)));
    if (line.kind != events::AccountKind::current) add(std::string(events::word(line.kind)));
    if (line.floor_minor < 0) add("credit line " + amount(-line.floor_minor));
    if (line.floor_minor > 0) add("keeps at least " + amount(line.floor_minor));
    if (line.ceiling_minor != 0) add("holds at most " + amount(line.ceiling_minor));
    if (line.day_limit_minor != 0) add("pays at most " + amount(line.day_limit_minor) + " a day");
    if (line.alone) add("one debit at a time");
    if (!line.bank.empty()) add("belongs to " + line.bank);
    if (!line.aliases.empty()) add("also called " + line.aliases);
    return all.empty() ? "debits wait only where money is short" : all;
}

}  // namespace indoubt::view
