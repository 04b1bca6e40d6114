// SPDX-License-Identifier: GPL-3.0-or-later
// What can be changed of an account once it is open. A further setting is a field here, and has a line wherever `alone` has one: in
// SetAccountRequest (proto), its two conversions, the command line, and whatever shows accounts.
#pragma once
#include <optional>

#include "events/record.h"

namespace indoubt::events {

struct AccountSettings {  // what is not named stays as it is
    std::optional<bool> alone = {};
    // Of an account whose number alone is its name; several with a blank between them: payments named all of these.
    std::optional<std::string> bank = {};
    std::optional<AccountState> state = {};
    std::optional<std::int64_t> floor_minor = {}, ceiling_minor = {}, day_limit_minor = {};  // as in AccountLine
    std::optional<std::string> aliases = {};                                                 // all of them; empty: none
    friend bool operator==(const AccountSettings&, const AccountSettings&) = default;
    // What may or may not happen to money that is somebody's: nobody changes that without a reason.
    bool needs_reason() const { return state || floor_minor || ceiling_minor || day_limit_minor; }
};

inline AccountLine with_settings(AccountLine line, const AccountSettings& settings) {
    if (settings.alone) line.alone = *settings.alone;
    if (settings.bank) line.bank = *settings.bank;
    if (settings.state) line.state = *settings.state;
    if (settings.floor_minor) line.floor_minor = *settings.floor_minor;
    if (settings.ceiling_minor) line.ceiling_minor = *settings.ceiling_minor;
    if (settings.day_limit_minor) line.day_limit_minor = *settings.day_limit_minor;
    if (settings.aliases) line.aliases = *settings.aliases;
    return line;
}

// The world beyond has any amount, and a bank's picture of its account at the agent goes as far below zero as that one above.
constexpr bool has_floor(AccountKind kind) { return kind != AccountKind::outside && kind != AccountKind::mirror; }

}  // namespace indoubt::events
