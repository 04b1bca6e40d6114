// SPDX-License-Identifier: GPL-3.0-or-later
// The details of a refusal that the protocols record only in its text. That text is part of the log format and of the protocol
// transcripts, so it cannot change. This is its only parser.
#pragma once
#include <string_view>
#include <vector>

#include "events/message.h"

namespace indoubt::events {

// The names of the branches whose votes the coordinator gave up waiting for. Empty for any other refusal.
std::vector<std::string_view> missing_voters(Refusal refusal, std::string_view text);
// Whether a branch refused because an operator asked it to, and not because a peer asked for the outcome.
bool refused_for_operator(Refusal refusal, std::string_view text);

}  // namespace indoubt::events
