// SPDX-License-Identifier: GPL-3.0-or-later
// Where payments wait while the index on disk is asked whether they were paid before (engine/ports/paid.h): new ones, and PREPAREs at
// branches that guard keys. Also pages of keys on their way to another replica.
//
// Nothing is paid in the gap between an answer and the step that rests on it. A key is always in the core's table or in the index: it
// leaves the table only once the index has it. An answer may be older than that, so what leaves the table is noted here first, with
// whoever waits. Two submissions of one key both step after their answers, one after the other; the second finds the first in the core.
//
// Part of the driver: one thread.
#pragma once
#include <map>
#include <optional>
#include <variant>

#include "engine/runtime/core.h"

namespace indoubt::runtime {

struct WaitingPrepare {
    events::Envelope envelope;
    bool faults = false;  // whether it still has to pass them
};

class PaidLookup {
  public:
    using Input = std::variant<Submit, WaitingPrepare, KeyQuery>;
    struct Answered {
        Input input;
        std::optional<ports::Paid> paid;
    };
    explicit PaidLookup(ports::Log& log) : m_log(&log) {}

    // Whether the index may know more of this key than the table does.
    bool must_ask(const KeyTable& recent, const std::string& key) const;
    void ask(Input&& input);
    // Before the table drops what the index has.
    void note(const KeyTable& recent);
    // None: it was no question of this kind, or of an earlier life.
    std::optional<Answered> take(const ports::PaidAnswer& answer);
    // Who submitted what waits for this answer; 0: nobody.
    std::uint64_t request_of(std::uint64_t question) const;

    void ask_scan(KeyScan&& scan);
    // Answers the scan that waited for this page. False: none did.
    bool take_scan(const ports::PaidAnswer& answer);

    // A leader's snapshot says what is open. The keys of all that ended before go ahead of it, a page at each of its sendings, until there
    // are no more; then what waits for its day; then it goes itself.
    void ask_page(const KeyTable& recent, Output&& snapshot);
    std::optional<Output> take_page(const ports::PaidAnswer& answer, const ScheduledPayments& scheduled);

  private:
    struct Waiting {
        Input input;
        base::Digest128 key;
        std::optional<ports::Paid> paid;
    };
    // Keys go to a replica in their order. Those that were only in the table when it began are kept here: they may reach the index behind
    // the place that has been read by then.
    struct Replica {
        std::uint64_t page = 0;
        base::Digest128 from, next;
        std::vector<ports::Paid> recent;
        base::Digest128 scheduled_from, scheduled_next;
        std::uint64_t scheduled_end = 0;  // the first page behind them; 0: they are not all sent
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
