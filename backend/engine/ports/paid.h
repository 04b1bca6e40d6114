// SPDX-License-Identifier: GPL-3.0-or-later
// What a node has paid, by idempotency key: an index on its disk that forgets nothing. The core (engine/runtime/keys.h) knows the keys of
// late, until the index has them on disk; so the two together know every key, at any moment and after any crash. The index is asked before
// a payment reaches the core, and answers later: nobody waits for the disk on the node's loop thread.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "events/event.h"

namespace indoubt::ports {

inline constexpr std::size_t paid_list_keys = 4096;      // that a node hands over at once...
inline constexpr std::size_t paid_lists_under_way = 32;  // ...and lists that may wait for the disk

struct Paid {
    base::Digest128 key;       // of the idempotency key: engine/runtime/digest.h
    base::Xid xid;             // the transaction that paid under it
    std::int64_t ended_s = 0;  // UTC seconds
    base::Digest128 payment;   // what was paid; zero: nobody kept it
    friend bool operator==(const Paid&, const Paid&) = default;
};
using PaidList = std::shared_ptr<const std::vector<Paid>>;

struct PaidQuestion {
    std::uint64_t number = 0;  // names the question in its answer
    base::Digest128 key;
    std::string key_text = {};  // as the payment has it: while the index is being made from an older file, its log is searched
    std::size_t page = 0;       // not 0: so many keys that come after `key`, in order, for another replica
};
struct PaidAnswer {
    std::uint64_t number = 0;
    std::vector<Paid> found;  // of one key: none or one
};

// Reads the records of a log from the first one on, in order, and tells what they say was paid.
using PaidReader = std::function<void(const events::Event& record, std::vector<Paid>& found)>;

}  // namespace indoubt::ports
