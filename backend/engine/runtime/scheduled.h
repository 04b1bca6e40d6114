// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that have not started, by idempotency key. Those that ended without starting are kept for some weeks. This is a value that
// equals the replay of the PARKED and PARKED-OVER records. Their processing state in this incarnation is not part of the value.
#pragma once
#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

#include "events/likeness.h"
#include "events/record.h"

namespace indoubt::runtime {

using events::Day;

class ScheduledPayments {
  public:
    using Key = base::Digest128;  // of the idempotency key: engine/runtime/digest.h
    // begins: submitted and not yet decided. ends: its end is being written to the replicated log. later: an attempt failed and will be
    // retried. held: it waits for an earlier payment or for funds (engine/runtime/due_payments.h), or for the review of a recovery.
    enum class Step : std::uint8_t { rests, begins, ends, later, held };
    struct Entry {
        events::RecordPtr scheduled, over;  // over: null while it waits
        Day due = 0;                        // when it starts or, if it is held for review, expires
        std::uint64_t lsn = 0;              // of the newer of the two records in the local log; 0: from a snapshot
        Step step = Step::rests;
        bool waits() const { return !over; }
        bool local() const { return scheduled->proof_lsn == 0; }  // It is in this node's log only.
        bool queued() const { return scheduled->payment->queued != nullptr; }
        bool in_review() const { return scheduled->parking->reason == events::ParkingReason::review; }
        bool stopped_by_rules() const { return in_review() || scheduled->parking->reason == events::ParkingReason::risk; }
        bool holds_key() const;  // Whether a new submission of its key gets this entry's answer instead of a new attempt.
    };
    using Place = std::tuple<Day, std::uint64_t, Key>;  // by date, then in order of entry
    static Place place(const Key& key, const Entry& entry) { return {entry.due, entry.scheduled->low_water, key}; }

    // Applies a PARKED or PARKED-OVER record. Returns false if it is malformed. A PARKED-OVER that does not match a waiting entry is
    // ignored.
    bool put(const events::RecordPtr& record, std::uint64_t lsn);
    const Entry* find(const Key& key) const;
    void set_step(const Key& key, Step step);
    // Resets all waiting entries to Step::rests.
    void rest();
    // Makes the entries in Step::later eligible for another attempt.
    void try_again();
    void release_held();  // The same for Step::held.
    // The earliest entry that may start on this day, or null.
    const Entry* next(Day today) const;
    std::size_t under_way() const { return m_under_way; }
    std::size_t waiting() const { return m_waiting; }
    std::size_t queued_waiting() const { return m_queued_waiting; }
    std::vector<Key> held_keys() const;
    // The earliest expiry among the queued requests that wait for a retry. wake_expired() makes next() return those that have expired.
    std::optional<std::int64_t> next_expiry_ns() const;
    void wake_expired(std::int64_t now_ns);
    std::size_t size() const { return m_entries.size(); }

    // The index up to which the replicated log has been applied. It identifies entries that are delivered again after a restart.
    std::uint64_t applied() const { return m_applied; }
    void applied(std::uint64_t index) { m_applied = std::max(index, m_applied); }

    // Handles a loss of this node's records. Any locally stored payment may have been withdrawn in the lost part, so all of them end.
    // Returns them in their order.
    std::vector<events::RecordPtr> lose(const events::Record& lost);
    // The replicated payments after the key `after`, in key order, as the entries of a message to another replica. The first entry gives
    // the key range, because payments that the receiver has in that range and that the page lacks have ended.
    struct Page {
        std::vector<events::LogEntry> entries;
        Key last;  // the end of the range; the maximum key on the last page
    };
    Page page(const Key& after, std::uint64_t index) const;
    // Applies one entry of a page. Returns false if it is not such an entry.
    bool take(const events::LogEntry& entry);

    // Local entries were stored before the schedule was replicated. local_batch() lists the first of them for the replicated log, without
    // those for which `is_busy` is true. take_batch() applies such a list at its index there, and returns the entries that were new.
    bool has_local() const { return !m_local.empty(); }
    std::vector<events::LogEntry> local_batch(const std::function<bool(const Key&)>& is_busy) const;
    std::vector<events::LogEntry> take_batch(const std::vector<events::LogEntry>& batch, std::uint64_t index);

    std::vector<events::RecordPtr> records() const;  // for snapshots; replaying them restores this value
    std::uint64_t hash() const;
    friend bool operator==(const ScheduledPayments& a, const ScheduledPayments& b);

  private:
    void clear(const Key& after, const Key& last, std::uint64_t index);
    void leave(const Key& key, const Entry& entry);
    void enter(const Key& key, const Entry& entry);
    void forget_old(std::int64_t now_ns);

    std::map<Key, Entry> m_entries;
    std::set<Place> m_ready;                         // waiting entries in Step::rests
    std::set<std::pair<std::int64_t, Key>> m_ended;  // by the time until which they are listed
    std::set<std::pair<std::int64_t, Key>> m_expiries;
    std::set<Place> m_local;
    std::size_t m_waiting = 0, m_queued_waiting = 0, m_under_way = 0;
    std::uint64_t m_applied = 0;
};

// Whether the refusal is transient, such as an unavailable or busy bank, so that a later retry may succeed.
bool passes(events::Refusal refusal);

}  // namespace indoubt::runtime
