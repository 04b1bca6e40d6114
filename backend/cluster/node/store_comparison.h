// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the end of a participant's log with the ids that its store has committed. The functions block.
//
// Pruning takes the oldest commits away. A missing commit is therefore certainly lost unless the store has a branch that was prepared
// after it, or a *mark*: a permanent id that says that the store once reached a commit. The audit judges the others (store_audit.h).
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "accounts/adapter/adapter.h"
#include "events/store_report.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::cluster {

using StoreIds = std::vector<std::string>;
// Carries out a look_up call. A mismatch is DATA_LOSS.
using LookUp = std::function<base::Result<ports::AccountsAnswer>(ports::AccountsCall)>;

// A record by which the log says that the store has booked something.
struct LoggedBooking {
    base::Xid xid;
    std::uint64_t lsn = 0, prepared_lsn = 0;  // prepared_lsn 0: unknown
    bool reversal = false;
    bool forced = false;  // by an operator; the node does not commit such a branch again
    bool present = false;
    bool in_gap = false;           // It is missing although the store has newer commits.
    bool may_be_included = false;  // events::StoreEntry
};
bool ends_branch(const events::Record& record);
std::optional<LoggedBooking> booking_of(const events::Event& event);  // of a participant's record
// A compensation that commits a branch uses the branch's own id, so that the two can never both be booked.
std::string booking_id(const adapter::BranchIds& ids, const base::Xid& xid, bool reversal);
std::string idle_mark_of(const std::string& booking_id);
// An operator has accepted the losses up to this booking. Released versions also wrote this mark when they were idle.
std::string acceptance_mark_of(const std::string& booking_id);
bool is_mark(const std::string& id);

struct LostCommits {
    std::vector<LoggedBooking> lost;  // oldest first
    StoreIds newest;                  // A store that goes back in time loses one of these. Empty: it has no commit of this log.
    std::string last_id;              // of the log's last booking
    bool in_doubt = false;            // the part of the log that was read has a branch without an outcome
};
// It reads the log backwards, as far as necessary.
base::Result<LostCommits> find_lost_commits(const storage::SqliteLog& log, const adapter::BranchIds& ids, const LookUp& look_up);
// The committed branches of which the log has no record. It reads all ids of this participant.
base::Result<std::vector<base::Xid>> find_unknown_commits(const storage::SqliteLog& log, const adapter::BranchIds& ids,
                                                          const LookUp& look_up);

base::Result<events::StoreEntry> entry_of(const storage::SqliteLog& log, const adapter::BranchIds& ids, const LoggedBooking& booking);

}  // namespace indoubt::cluster
