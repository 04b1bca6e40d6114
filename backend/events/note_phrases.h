// SPDX-License-Identifier: GPL-3.0-or-later
// The fixed parts of the sentences in notes, shared by the renderers and the legacy reader. Logs contain them, so they must not change.
#pragma once
#include <string_view>

namespace indoubt::events::phrase {

// translated: the audit shows them as what was done
inline constexpr std::string_view alert_fires = "alert", alert_resolves = "alert is over";

inline constexpr std::string_view rule = "rule ", counts = "; it counts\u00a0";
inline constexpr std::string_view ask_to = "ask to ", at_node = " at ", approved_by = "approved by ", refused = "refused: ";
inline constexpr std::string_view expired = "request lapsed", the_cluster = "the cluster";
inline constexpr std::string_view released_by = "released by ", taken_from = "taken over from ";
inline constexpr std::string_view withdraws = "withdraw request";
inline constexpr std::string_view withdrawn = "withdrawn";  // untranslated: it stands in place of the evidence, and is not shown
inline constexpr std::string_view informed = "told the customer";
inline constexpr std::string_view informed_suffix = " / customer was told: ";  // untranslated: it goes into the log
inline constexpr std::string_view between_facts = ", ", after_start = " down after start ", suspended = " suspended";
inline constexpr std::string_view asked_server = "asked the server: ";

// Operators do not type no-break spaces, so these separate a name from the reason, and one sentence from the next.
inline constexpr std::string_view name_ends = ":\u00a0", between_sentences = "\u00a0";

}  // namespace indoubt::events::phrase
