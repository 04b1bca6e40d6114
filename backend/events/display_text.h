// SPDX-License-Identifier: GPL-3.0-or-later
// The wording that users see for messages whose English is fixed, because logs or JSON output depend on it.
#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/text.h"

namespace indoubt::events {

// The English of any text for a screen, a table or a report. JSON, CSV and the wire carry Text::english() instead.
std::string display_text(const Text& text);

// The translatable pattern that is shown in place of a message, if it has one. The console applies this before it translates.
std::optional<std::string_view> display_pattern(base::MessageId id);

struct DisplayWording {
    std::string_view stored, shown;
    base::MessageId id = base::message_id(stored);
};
// The entries for the action of an operator note. The legacy reader uses them to restore message ids.
std::span<const DisplayWording> action_wordings();

}  // namespace indoubt::events
