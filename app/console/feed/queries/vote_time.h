// SPDX-License-Identifier: GPL-3.0-or-later
// How long the coordinator of this cluster collects votes: then it gives up by itself, and whoever thinks of an abort should know. GUI
// thread.
#pragma once
#include "feed/session/session.h"

namespace indoubt::console::feed {

void setVoteTime(Session& session, std::int64_t ms);  // 0: the service does not say
std::int64_t voteTimeMs(const Session& session);
// "The coordinator gives up by itself 10 s after a payment began, and aborts it."
QString givesUpText(const Session& session);

}  // namespace indoubt::console::feed
