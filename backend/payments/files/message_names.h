// SPDX-License-Identifier: GPL-3.0-or-later
// Which ISO 20022 messages are read, and which report answers them.
//
// What differs between the versions of pain.001 and matters here: from .04 on a BIC stands in BICFI, from .08 on the execution date is a
// choice of Dt and DtTm, from .09 on there are UETR and proxies in place of account numbers. The German and Swiss ones have the elements
// of .03, and allow fewer.
#pragma once
#include <string>
#include <string_view>

#include "base/text.h"

namespace indoubt::workload {

// The message that a namespace names: "pain.001.001.09", "pain.001.003.03", "pain.001.001.03.ch.02"; empty: none.
std::string message_of(std::string_view namespace_uri);

bool can_be_imported(std::string_view message);
inline constexpr std::string_view importable =
    translatable("pain.001.001.03 to .12, the German pain.001.002.03 and pain.001.003.03, and the Swiss pain.001.001.03.ch.02");

// Of the status report that whoever sent such a message can read. `message` is empty for a file of another kind.
std::string_view report_on(std::string_view message);

}  // namespace indoubt::workload
