// SPDX-License-Identifier: GPL-3.0-or-later
// Detects a truncated log by comparing it with the other nodes' logs. A record that another node relies on was durable before that node
// learned of it. The same check is used at startup, which reads the end of every log (cluster/repair/witnesses.h), and by `log verify`,
// which reads the logs in full (storage/backup/cross_check.h).
#pragma once
#include <array>
#include <map>
#include <string>

#include "base/text.h"
#include "events/losses.h"
#include "events/record.h"

namespace indoubt::runtime {

// The state of a payment in the log of a node that took part in it.
enum class Stands : std::uint8_t { unheard, in_doubt, over };
// Describes what a log lacks of a payment that was committed with its node's vote. Empty if nothing is known to be missing. `ended`: all
// branches have acknowledged the commit to the coordinator.
Text lacking(const base::Xid& xid, Stands stands, bool ended);
// Whether a coordinator's END proves that every branch has booked the commit. It does not if commits are not acknowledged.
bool proves_bookings(const events::Record& end);

// The incarnations and records of each node that other nodes' logs refer to.
class Expected {
  public:
    void hear(base::NodeId writer, const events::Record& record);
    base::Incarnation life(base::NodeId node) const;  // the latest that another log refers to; 0: none
    // Describes what a log lacks, given its last record and the latest incarnation that its node is known to have started.
    // A record whose loss the log has already recorded in `known` is not missed again.
    Text lacking(base::NodeId node, std::uint64_t last_lsn, base::Incarnation life, const events::Losses& known = {}) const;
    // The same for a change of an account or of the schedule, given the last record of the log and its incarnation.
    Text lacking_change(base::NodeId node, std::uint64_t last_lsn, base::Incarnation incarnation) const;

  private:
    struct Proof {
        std::uint64_t lsn = 0;
        base::NodeId by;  // the node that relies on record `lsn`
        base::Xid xid;
    };
    struct Named {
        base::Incarnation life = 0;
        // For each incarnation that has issued XIDs, the highest record and that of the newest XID. A log reuses its numbers after a loss.
        std::map<std::pair<base::NodeId, base::Incarnation>, std::array<Proof, 2>> proofs = {};
        std::pair<base::Incarnation, std::uint64_t> changed = {};
    };
    std::map<base::NodeId, Named> m_named;
};

}  // namespace indoubt::runtime
