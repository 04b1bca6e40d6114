// SPDX-License-Identifier: GPL-3.0-or-later
// The newest safeguards of one log, and the scheduled payments that they hold. This is a value that equals the replay of the log.
#pragma once
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "events/cancelled_keys.h"
#include "events/likeness.h"
#include "events/record.h"

namespace indoubt::events {

std::shared_ptr<Record> safeguard_record(Safeguard safeguard);
inline bool is_cancellation(const Record& record) { return record.safeguard && record.safeguard->kind == Safeguard::Kind::cancellation; }

class Safeguards {
  public:
    using Key = std::pair<Safeguard::Kind, std::string>;

    void add(const Record& record, std::uint64_t lsn);  // any record of the log; `lsn` is 0 in a snapshot
    const Safeguard* find(Safeguard::Kind kind, const std::string& name = {}) const;
    const std::map<Key, SafeguardPtr>& all() const { return m_newest; }  // except the cancellations
    const CancelledKeys& cancelled() const { return m_cancelled; }
    Safeguard::State loss_state() const;
    const Safeguard* unacknowledged_loss() const;  // null unless the latest loss is unattended, and no operator has seen it
    std::int64_t accepted_ns() const;              // of the latest acceptance, except that of the clock
    // The last record that changed an account or an unreplicated schedule. No payment shows its loss, so another log must know of it.
    std::uint64_t changed_lsn() const { return m_changed_lsn; }
    std::uint64_t version() const { return m_version; }  // changes with the value

    std::vector<RecordPtr> records() const;  // for snapshots, after the LOST records

  private:
    std::map<Key, SafeguardPtr> m_newest;
    CancelledKeys m_cancelled;
    std::uint64_t m_changed_lsn = 0, m_version = 0;
};

// Why a scheduled payment waits for the review. `store`: external accounts may have booked it after the backup.
// Only the core reports `clock`.
enum class Hold : std::uint8_t { none, loss, restore, store, clock };

// `loss` is that of the node which stores the payment. Both may be null.
//
// After a loss, the node stores its payments again with the loss as their `safeguard`. A restore holds the payments that were stored
// before the backup. With the restore as its `safeguard`, a later record continues such a series if that is open, and was accepted if not.
Hold hold_of(const Record& scheduled, const Safeguard* loss, const Safeguard* restore, const ClusterShape& shape, Day today);

}  // namespace indoubt::events
