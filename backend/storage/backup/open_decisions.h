// SPDX-License-Identifier: GPL-3.0-or-later
// Reconstructs from a backup's logs what an external decision store must hold, so that the restored cluster can finish its payments.
#pragma once
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "events/message.h"
#include "storage/backup/verify.h"

namespace indoubt::backup {

struct OpenDecisions {
    std::set<std::pair<NodeId, base::Incarnation>> incarnations;  // of the coordinators that began payments
    // The payments that one log has committed while a branch or their coordinator lacks the decision, or while a replica of the
    // schedule has their attempt open, ordered by XID. Any other open payment can be aborted, because no log in the backup depends on its
    // commit.
    std::vector<events::LogEntry> commits;
    std::size_t payments = 0;  // all open ones
};

// Considers only payments of `protocol`. It reads every log twice, and keeps only open payments in memory.
base::Result<OpenDecisions> open_decisions(const std::vector<LogFile>& logs, std::string_view protocol);

}  // namespace indoubt::backup
