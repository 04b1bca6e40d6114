// SPDX-License-Identifier: GPL-3.0-or-later
// The operator actions that issue or revoke a token, or change what it may do. The log has them only as text, so events/legacy_notes.cpp
// reads them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/text.h"

namespace indoubt::events {

struct TokenChange {
    enum class Kind : std::uint8_t { added, removed, replaced, regranted };
    Kind kind = Kind::added;
    std::string name;        // of the user or application, as the administrator spelled it; the log may have cut a long one
    std::string grant = {};  // if it was added or regranted: its permissions, or its limits and accounts
    bool is_cut = false;     // The log has only the beginning of `grant`.

    bool may_grant(const Text& summary) const;
};
std::optional<TokenChange> token_change_of(std::string_view action);

struct ThresholdChange {
    std::string currency, amount;  // "EUR" and "1,000.00 EUR"; without an amount, the currency needs no four-eyes approval
};
std::optional<ThresholdChange> threshold_change_of(std::string_view action);

}  // namespace indoubt::events
