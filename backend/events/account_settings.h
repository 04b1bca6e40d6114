// SPDX-License-Identifier: GPL-3.0-or-later
// The settings that can be changed on an open account. To add one, add a field here and handle it wherever `alone` is handled: in
// SetAccountRequest (proto), its two conversions, the command line, and the code that displays accounts.
#pragma once
#include <optional>

#include "events/record.h"

namespace indoubt::events {

struct AccountSettings {  // unset fields stay unchanged
    std::optional<bool> alone = {};
    // The bank of an account that is identified by its number alone. If payments have named several, they are separated by spaces.
    std::optional<std::string> bank = {};
    std::optional<AccountState> state = {};
    std::optional<std::int64_t> floor_minor = {}, ceiling_minor = {}, day_limit_minor = {};  // as in AccountLine
    std::optional<std::string> aliases = {};                                                 // replaces all aliases; empty: none
    std::optional<std::int64_t> limit_minor = {};                                            // for each payment; -1: none
    friend bool operator==(const AccountSettings&, const AccountSettings&) = default;
    // A change that affects what can be done with a customer's money requires a reason.
    bool needs_reason() const { return state || sets_limit(); }
    bool sets_limit() const { return floor_minor || ceiling_minor || day_limit_minor || limit_minor; }
};

inline AccountLine with_settings(AccountLine line, const AccountSettings& settings) {
    if (settings.alone) line.alone = *settings.alone;
    if (settings.bank) line.bank = *settings.bank;
    if (settings.state) line.state = *settings.state;
    if (settings.floor_minor) line.floor_minor = *settings.floor_minor;
    if (settings.ceiling_minor) line.ceiling_minor = *settings.ceiling_minor;
    if (settings.day_limit_minor) line.day_limit_minor = *settings.day_limit_minor;
    if (settings.limit_minor) line.limit_minor = *settings.limit_minor;
    if (settings.aliases) line.aliases = *settings.aliases;
    return line;
}

// These kinds have no overdraft limit. An outside account stands for unlimited external funds, and a mirror account is as far below zero as
// the bank's account at the agent is above it.
constexpr bool has_floor(AccountKind kind) { return kind != AccountKind::outside && kind != AccountKind::mirror; }

}  // namespace indoubt::events
