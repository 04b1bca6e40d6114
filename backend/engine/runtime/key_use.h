// SPDX-License-Identifier: GPL-3.0-or-later
// The questions that admission (cluster/control/key_admission.h) asks a node about idempotency keys. Answers are given on the node's loop
// thread, and not at all if the node goes down first.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/hash.h"
#include "base/ids.h"
#include "engine/ports/paid.h"
#include "events/record.h"

namespace indoubt::runtime {

// What one node knows of one key.
struct KeyUse {
    std::optional<ports::Paid> paid;       // the payment that was committed under it
    std::optional<ports::Paid> undecided;  // the payment that this node coordinates under it
    base::Xid branch;                      // the open branch that holds it here; empty if there is none
    events::RecordPtr scheduled;           // the PARKED record of the payment that is scheduled under it, or of a rejected queued request
    bool leads = false;                    // the node is the established Raft leader, so it has all committed entries
};

struct KeyQuery {
    std::string key;
    std::function<void(KeyUse)> answer;
};

// Lists the digests of all keys that a node knows. Ask without `after` first, for the keys in memory, and then page through the index from
// the zero digest until a page is empty. A key leaves memory only once the index has it, so this order misses none.
struct KeyScan {
    std::optional<base::Digest128> after;
    std::function<void(std::vector<base::Digest128>)> answer;
};

}  // namespace indoubt::runtime
