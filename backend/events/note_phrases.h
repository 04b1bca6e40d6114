// SPDX-License-Identifier: GPL-3.0-or-later
// The fixed words in notes, shared by the renderers and the legacy reader. Logs contain them, so they must not change.
#pragma once
#include <string_view>

#include "base/text.h"

namespace indoubt::events::phrase {

inline constexpr std::string_view alert_fires = translatable("alert"), alert_resolves = translatable("alert is over");
inline constexpr std::string_view expired = translatable("request lapsed"), the_cluster = translatable("the cluster");
inline constexpr std::string_view withdraws = translatable("withdraw request");
inline constexpr std::string_view withdrawn = "withdrawn";  // it stands in place of the evidence, and is not shown
inline constexpr std::string_view rule = "rule ";
inline constexpr std::string_view between_sentences = "\u00a0";  // operators do not type no-break spaces

}  // namespace indoubt::events::phrase
