// SPDX-License-Identifier: GPL-3.0-or-later
// Why an order was given, where no person was asked for words: the console's own. They go into the durable log, in English for whoever
// reads it later and in whatever language; a screen shows reasonText().
#pragma once
#include <QString>
#include <string_view>

#include "base/text.h"
#include "events/note_facts.h"

namespace indoubt::console::feed {

namespace reason {
inline constexpr const char* asked_at_desk = QT_TRANSLATE_NOOP("Reasons", "asked again from the Desk");
inline constexpr const char* asked_in_console = QT_TRANSLATE_NOOP("Reasons", "asked again from the console");
inline constexpr const char* asked_for_all = QT_TRANSLATE_NOOP("Reasons", "asked again, all that is stuck");
inline constexpr const char* passed_on = QT_TRANSLATE_NOOP("Reasons", "proved decision passed on");
inline constexpr const char* asked_to_refuse = QT_TRANSLATE_NOOP("Reasons", "asked to refuse before voting");
inline constexpr const char* unmasked = QT_TRANSLATE_NOOP("Reasons", "names and accounts shown in full in the console");
}  // namespace reason

// The reason of a note, as_given(). The program's part is translated, and the operator's words are shown as they are. Any thread.
QString reasonText(const events::NoteFacts& facts, std::string_view reason);
// The same for a reason without its note, as in a finished report.
QString reasonText(std::string_view reason);
// Who ordered it: "Ana Ruiz", "rule Too slow".
QString actorText(const events::NoteFacts& facts, std::string_view actor);

// What was ordered, as a screen says it. Logs call it "pause" when a node is suspended; here a pause is one of the view.
QString orderText(const Text& action);

// What has changed since somebody asked for a forced outcome, or what it rests on: "T came back, A prepared".
QString factsText(const Text& facts);

}  // namespace indoubt::console::feed
