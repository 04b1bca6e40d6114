// SPDX-License-Identifier: GPL-3.0-or-later
// What a log keeps so that the loss of another log or file is noticed, and what waits for a review afterwards. A safeguard is logged as
// the `safeguard` of a COUNTERS record. Of each kind and name, only the newest one counts.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/text.h"

namespace indoubt::events {

// Who has cancelled a payment, and why.
struct Cancellation {
    std::string actor = {};
    Text reason = {};
    std::string ticket = {};
    std::int64_t at_ns = 0;  // 0: nobody has
    friend bool operator==(const Cancellation&, const Cancellation&) = default;
};

// The numbers are those of v1::Safeguard.
struct Safeguard {
    enum class Kind : std::uint8_t {
        none,
        copy,               // The node `name` has written record `lsn`, and the record's `accounts` copy its controls up to there.
        loss,               // This log has lost records. A LOST record carries the first version.
        restore,            // This log was restored from the backup made at `since_ns`.
        setting,            // The setting `name` has the digest `value`, or is being changed to `next_value`.
        takeover,           // This copy of a cluster has begun to publish its feed, when its highest incarnation was `incarnation`.
        last_change,        // Only in snapshots: `lsn` is the last record that another log must know of.
        clock,              // The machine's clock was last trusted at `since_ns`, and a gap was found at `found_ns` (events/clock_gap.h).
        openings = 10,      // A restored opening balance in this log contradicts the surviving records.
        loss_seen = 11,     // An operator has acknowledged the unattended loss that was noticed at `found_ns`.
        cancellation = 12,  // No attempt may commit under `keys`, or under a key of one of `series`. Each name has only one version.
    };
    enum class State : std::uint8_t {
        settled,
        restoring,  // A bank waits for the copies of its controls.
        open,       // Something is unproved, and waits for an operator.
    };

    Kind kind = Kind::none;
    std::string name = {};
    std::int64_t at_ns = 0;  // orders the versions
    State state = State::settled;
    std::int64_t since_ns = 0;     // copy: when the last complete copy began; loss: until when the log is complete
    std::int64_t found_ns = 0;     // loss: when it was noticed; restore: likewise if it stops all payments, otherwise 0
    std::int64_t accepted_ns = 0;  // when an operator accepted it; 0: never
    base::Incarnation incarnation = 0;
    std::uint64_t lsn = 0;
    std::string value = {}, next_value = {};
    Text evidence = {};
    bool unattended = false;  // loss: The daemon's option accepted it, perhaps without anybody noticing.
    std::vector<std::string> keys = {}, series = {};
    Cancellation cancellation = {};
    friend bool operator==(const Safeguard&, const Safeguard&) = default;
};
using SafeguardPtr = std::shared_ptr<const Safeguard>;

}  // namespace indoubt::events
