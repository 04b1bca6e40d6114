// SPDX-License-Identifier: GPL-3.0-or-later
// One account in a participant's ledger: its balance, its holds, and the limits that a vote enforces.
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
    std::int64_t expected_minor = 0;  // pending credits, so that a commit can never overflow the balance or exceed its maximum
    std::int64_t limit_minor = -1;
    std::string bank;  // part of the account's name, or set later (events::AccountSettings)
    bool alone = false;
    events::AccountKind kind = events::AccountKind::current;
    events::AccountState state = events::AccountState::open;
    std::int64_t floor_minor = 0, ceiling_minor = 0, day_limit_minor = 0;
    std::string aliases;
    // The debits posted by payments that were prepared on `spent_day` and count towards the daily limit (Ledger::counts_on).
    std::int64_t spent_minor = 0;
    events::Day spent_day = 0;

    // Sets everything except the balance and the amount spent.
    void set(const events::AccountLine& line);
    // Also sets the balance, from a snapshot.
    void restore(const events::AccountLine& line);
    events::AccountLine line(std::string number) const;

    std::int64_t least_minor() const;  // the lowest permitted balance
    // reachable_minor() could be debited if all holds were released. available_minor() can be debited however they end.
    std::int64_t reachable_minor() const { return posted_minor - least_minor(); }
    std::int64_t available_minor() const { return reachable_minor() - held_minor; }
    std::int64_t spent_on(events::Day day) const { return day == spent_day ? spent_minor : 0; }
    void spend(std::int64_t minor, events::Day day);

    friend bool operator==(const Account&, const Account&) = default;
    std::uint64_t hash() const;
};

inline constexpr std::int64_t balance_most = std::int64_t{1} << 62;

}  // namespace indoubt::ledger
