// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/ledger/account.h"

#include <algorithm>
#include <limits>

#include "base/hash.h"

namespace indoubt::ledger {

namespace {

constexpr std::int64_t no_floor = -(balance_most / 2);  // lower than any sum of payments, and no subtraction with it overflows

}  // namespace

void Account::set(const events::AccountLine& line) {
    holder = line.holder;
    limit_minor = line.limit_minor;
    alone = line.alone;
    kind = line.kind;
    state = line.state;
    floor_minor = line.floor_minor;
    ceiling_minor = line.ceiling_minor;
    day_limit_minor = line.day_limit_minor;
    aliases = line.aliases;
}

void Account::restore(const events::AccountLine& line) {
    set(line);
    currency = line.currency;
    posted_minor = line.posted_minor;
    bank = line.bank;
    spent_minor = line.spent_minor;
    spent_day = events::day_of(line.spent_day).value_or(0);
}

events::AccountLine Account::line(std::string number) const {
    events::AccountLine line{std::move(number), holder, currency, posted_minor, limit_minor, bank, alone};
    line.kind = kind;
    line.state = state;
    line.floor_minor = floor_minor;
    line.ceiling_minor = ceiling_minor;
    line.day_limit_minor = day_limit_minor;
    line.aliases = aliases;
    line.spent_minor = spent_minor;
    if (spent_day != 0) line.spent_day = events::date_text(spent_day);
    return line;
}

std::int64_t Account::least_minor() const { return events::has_floor(kind) ? std::max(floor_minor, no_floor) : no_floor; }

void Account::spend(std::int64_t minor, events::Day day) {
    if (day < spent_day) return;  // prepared yesterday, decided today
    if (day > spent_day) spent_minor = 0;
    spent_day = day;
    if (!base::add_minor(spent_minor, minor)) spent_minor = std::numeric_limits<std::int64_t>::max();
}

std::uint64_t Account::hash() const {
    base::Hasher hasher;
    hasher.add(holder).add(currency.packed()).add(static_cast<std::uint64_t>(posted_minor));
    hasher.add(static_cast<std::uint64_t>(held_minor)).add(static_cast<std::uint64_t>(expected_minor));
    hasher.add(static_cast<std::uint64_t>(limit_minor)).add(bank).add(alone ? 1u : 0u);
    hasher.add(static_cast<std::uint64_t>(kind) << 8 | static_cast<std::uint64_t>(state)).add(aliases);
    for (const std::int64_t minor : {floor_minor, ceiling_minor, day_limit_minor, spent_minor, std::int64_t{spent_day}})
        hasher.add(static_cast<std::uint64_t>(minor));
    return hasher.value();
}

}  // namespace indoubt::ledger
