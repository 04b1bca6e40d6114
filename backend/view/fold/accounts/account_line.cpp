// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/accounts/account_line.h"
#include "base/text.h"
#include "view/fold/text_match.h"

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

std::vector<std::string_view> aliases_of(std::string_view aliases) { return words_in(aliases); }

Text settings_words(const events::AccountLine& line) {
    Text all;
    const auto add = [&all](const Text& words) { all = all.empty() ? words : msg("%1; %2", all, words); };
    const auto amount = [&line](std::int64_t minor) { return base::text({minor, line.currency}); };
    if (line.state != events::AccountState::open) add(base::term(events::word(line.state)));
    if (line.kind != events::AccountKind::current) add(base::term(events::word(line.kind)));
    if (line.floor_minor < 0) add(msg("credit line %1", amount(-line.floor_minor)));
    if (line.floor_minor > 0) add(msg("keeps at least %1", amount(line.floor_minor)));
    if (line.ceiling_minor != 0) add(msg("holds at most %1", amount(line.ceiling_minor)));
    if (line.limit_minor >= 0) add(msg("limit %1 per payment", amount(line.limit_minor)));
    if (line.day_limit_minor != 0) add(msg("pays at most %1 a day", amount(line.day_limit_minor)));
    if (line.alone) add(msg("one debit at a time"));
    if (!line.bank.empty()) add(msg("belongs to %1", line.bank));
    if (!line.aliases.empty()) add(msg("also called %1", line.aliases));
    return all.empty() ? msg("debits wait only where money is short") : all;
}

}  // namespace indoubt::view
