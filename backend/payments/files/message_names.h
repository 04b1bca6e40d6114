// SPDX-License-Identifier: GPL-3.0-or-later
// The ISO 20022 messages that can be read, and the status report that answers each.
//
// The versions of pain.001 differ in these relevant ways: from .04 a BIC is in BICFI, from .08 the execution date is a choice of Dt and
// DtTm, and from .09 there are UETRs and proxies in place of account numbers. The German and Swiss variants allow a subset of the elements
// of .03.
#pragma once
#include <string>
#include <string_view>

#include "base/text.h"

namespace indoubt::workload {

// The message name in a namespace: "pain.001.001.09", "pain.001.003.03", "pain.001.001.03.ch.02". Empty if there is none.
std::string message_of(std::string_view namespace_uri);

bool can_be_imported(std::string_view message);
inline constexpr std::string_view importable =
    translatable("pain.001.001.03 to .12, the German pain.001.002.03 and pain.001.003.03, and the Swiss pain.001.001.03.ch.02");

// The status report version that the sender of this message can read. `message` is empty for other kinds of file.
std::string_view report_on(std::string_view message);

}  // namespace indoubt::workload
