// SPDX-License-Identifier: GPL-3.0-or-later
// Descriptions of the kinds of events, messages and records, for selection lists. Their names, word(), are in event.h, message.h and
// record.h.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "events/event.h"

namespace indoubt::events {

// A short description for users.
std::string_view meaning(EventKind kind);
std::string_view meaning(MessageKind kind);
std::string_view meaning(RecordKind kind);

// All values of word(const Record&): "PREPARED", "COMMIT", "ABORT", "HEURISTIC COMMIT", ...
std::vector<std::string> record_words();

}  // namespace indoubt::events
