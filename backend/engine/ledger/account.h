// SPDX-License-Identifier: GPL-3.0-or-later
// One account as its participant's ledger has it: what lies there, what is promised, and the bounds that a vote keeps.
#pragma once
#include <cstdint>
#include <string>

#include "events/account_settings.h"
#include "events/likeness.h"

namespace indoubt::ledger {

struct Account {
    std::string holder;
    base::Currency currency;
    std::int64_t posted_minor = 0;
    std::int64_t held_minor = 0;
    std::int64_t expected_minor = 0;  // credits of branches that hold it: a balance can never overflow at a commit, nor pass its ceiling
    std::int64_t limit_minor = -1;
    std::string bank;  // in the account's name; else set since (events::AccountSettings)
    bool alone = false;
    events::AccountKind kind = events::AccountKind::current;
    events::AccountState state = events::AccountState::open;
    std::int64_t floor_minor = 0, ceiling_minor = 0, day_limit_minor = 0;
    std::string aliases;
    // What was booked out of it on that day by payments that were prepared then, as far as anybody counted (Ledger::counts_on).
    std::int64_t spent_minor = 0;
    events::Day spent_day = 0;

    // All but the balance, and what was spent.
    void set(const events::AccountLine& line);
    // With the balance, as a snapshot has it.
    void restore(const events::AccountLine& line);
    events::AccountLine line(std::string number) const;

    std::int64_t least_minor() const;  // that may be left
    // What could go out if everything on hold were undone, and what can go out whatever becomes of that.
    std::int64_t reachable_minor() const { return posted_minor - least_minor(); }
    std::int64_t available_minor() const { return reachable_minor() - held_minor; }
    std::int64_t spent_on(events::Day day) const { return day == spent_day ? spent_minor : 0; }
    void spend(std::int64_t minor, events::Day day);

    friend bool operator==(const Account&, const Account&) = default;
    std::uint64_t hash() const;
};

inline constexpr std::int64_t balance_most = std::int64_t{1} << 62;

}  // namespace indoubt::ledger
