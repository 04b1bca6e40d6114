// SPDX-License-Identifier: GPL-3.0-or-later
// The operator actions that issue or revoke a token. The log has them only as text, so events/legacy_notes.cpp reads them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace indoubt::events {

struct TokenChange {
    enum class Kind : std::uint8_t { added, removed, replaced };
    Kind kind = Kind::added;
    std::string name;  // of the user or application, as the administrator spelled it; the log may have cut a long one
};
std::optional<TokenChange> token_change_of(std::string_view action);

}  // namespace indoubt::events
