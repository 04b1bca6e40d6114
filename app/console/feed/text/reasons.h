// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of an operator note as a screen shows them.
#pragma once
#include <QString>
#include <string_view>

#include "base/text.h"
#include "events/notes.h"

namespace indoubt::console::feed {

namespace reason = events::fixed_reason;

// The reason of a note, as_given(). The program's part is translated, and the operator's words are shown as they are. Any thread.
QString reasonText(const events::NoteFacts& facts, const Text& reason);
// The same for a reason that has no ids, as in a request.
QString reasonText(std::string_view reason);
// Who ordered it: "Ana Ruiz", "rule Too slow".
QString actorText(const events::NoteFacts& facts, std::string_view actor);

}  // namespace indoubt::console::feed
