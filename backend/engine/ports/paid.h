// SPDX-License-Identifier: GPL-3.0-or-later
// An index on disk of all payments that a node has paid, by idempotency key. Entries are never removed. The core (engine/runtime/keys.h)
// keeps recent keys until the index has them on disk, so together they know every key at all times, even after a crash. The index is
// queried before a payment reaches the core and answers asynchronously, so the node's loop thread never waits for the disk.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "events/event.h"

namespace indoubt::ports {

inline constexpr std::size_t paid_list_keys = 4096;      // keys that a node hands over in one list
inline constexpr std::size_t paid_lists_under_way = 32;  // lists that may be waiting for the disk

struct Paid {
    base::Digest128 key;       // of the idempotency key: engine/runtime/digest.h
    base::Xid xid;             // the transaction that paid under it
    std::int64_t ended_s = 0;  // UTC seconds
    base::Digest128 payment;   // the digest of the payment; zero if it was not stored
    friend bool operator==(const Paid&, const Paid&) = default;
};
using PaidList = std::shared_ptr<const std::vector<Paid>>;

struct PaidQuestion {
    std::uint64_t number = 0;  // identifies the query in its answer
    base::Digest128 key;
    std::size_t page = 0;  // if not 0, list this many keys after `key`, in order, for another replica
};
struct PaidAnswer {
    std::uint64_t number = 0;
    std::vector<Paid> found;  // at most one entry for a single key
};

// Receives the records of a log in order from the first, and reports the payments that they show as paid.
using PaidReader = std::function<void(const events::Event& record, std::vector<Paid>& found)>;

}  // namespace indoubt::ports
