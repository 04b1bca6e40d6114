// SPDX-License-Identifier: GPL-3.0-or-later
// Holds inputs while their idempotency keys are looked up in the on-disk index of paid keys (engine/ports/paid.h): new payments, and
// PREPAREs at branches that guard keys. It also sends pages of keys to other replicas.
//
// A key that is paid between a lookup and the step that uses its result is not missed. A key is always in the core's table or in the index,
// because it leaves the table only once the index has it. A lookup may predate that move, so keys that leave the table are first copied to
// the inputs that wait for them. Two submissions of one key are stepped one after the other when their lookups return, so the second finds
// the first in the core.
//
// Part of the driver; single-threaded.
#pragma once
#include <map>
#include <optional>
#include <variant>

#include "engine/runtime/core.h"

namespace indoubt::runtime {

struct WaitingPrepare {
    events::Envelope envelope;
    bool faults = false;  // whether the fault rules still have to be applied
};

class PaidLookup {
  public:
    using Input = std::variant<Submit, WaitingPrepare, KeyQuery>;
    struct Answered {
        Input input;
        std::optional<ports::Paid> paid;
    };
    explicit PaidLookup(ports::Log& log) : m_log(&log) {}

    // Whether the index may have information on this key that the table lacks.
    bool must_ask(const KeyTable& recent, const std::string& key) const;
    void ask(Input&& input);
    // Call this before the table drops keys that the index has stored.
    void note(const KeyTable& recent);
    // Returns nothing if the answer belongs to another kind of query or to an earlier incarnation.
    std::optional<Answered> take(const ports::PaidAnswer& answer);
    // The client request that waits for this lookup, or 0 if there is none.
    std::uint64_t request_of(std::uint64_t question) const;

    void ask_scan(KeyScan&& scan);
    // Answers the scan that waited for this page. Returns false if there is none.
    bool take_scan(const ports::PaidAnswer& answer);

    // A leader's snapshot covers only open payments. Each attempt to send it sends one page instead, first of the keys of finished payments
    // and then of the scheduled payments. The snapshot itself follows the last page.
    void ask_page(const KeyTable& recent, Output&& snapshot);
    std::optional<Output> take_page(const ports::PaidAnswer& answer, const ScheduledPayments& scheduled);

  private:
    struct Waiting {
        Input input;
        base::Digest128 key;
        std::optional<ports::Paid> paid;
    };
    // Keys are sent to a replica in key order. Those that were only in the table when the transfer began are kept here, because they may
    // enter a part of the index that has already been read.
    struct Replica {
        std::uint64_t page = 0;
        base::Digest128 from, next;
        std::vector<ports::Paid> recent;
        base::Digest128 scheduled_from, scheduled_next;
        std::uint64_t scheduled_end = 0;  // the first page after the scheduled payments; 0: not all have been sent
    };
    struct Snapshot {
        Output output;
        std::uint64_t page;
        base::Digest128 from;
    };

    ports::Log* m_log;
    std::uint64_t m_next = 1;
    std::map<std::uint64_t, Waiting> m_waiting;
    std::map<std::uint64_t, KeyScan> m_scans;
    std::map<std::uint64_t, Snapshot> m_snapshots;
    std::map<NodeId, Replica> m_replicas;
};

}  // namespace indoubt::runtime
