// SPDX-License-Identifier: GPL-3.0-or-later
// The coordinator's vote timeout. An operator who considers an abort should know that the coordinator aborts by itself after it. GUI
// thread.
#pragma once
#include "feed/session/session.h"

namespace indoubt::console::feed {

void setVoteTime(Session& session, std::int64_t ms);  // 0: the service does not report it
std::int64_t voteTimeMs(const Session& session);
// "The coordinator gives up by itself 10 s after a payment began, and aborts it."
QString givesUpText(const Session& session);

}  // namespace indoubt::console::feed
