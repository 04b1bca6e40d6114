// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that have not begun, by idempotency key, and for some weeks how the waiting of others ended that never began. A value: exactly
// the replay of the PARKED and PARKED-OVER records. What this life of the node does about them is no part of the value.
#pragma once
#include <algorithm>
#include <cstdint>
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
    // begins: submitted, and not decided yet. ends: its end is on its way into the log of the group. later: tried in vain, for now.
    // held: it waits for an earlier payment or for funds (engine/runtime/due_payments.h).
    enum class Step : std::uint8_t { rests, begins, ends, later, held };
    struct Entry {
        events::RecordPtr scheduled, over;  // over: null while it waits
        Day due = 0;                        // when it starts or, if it is held for review, expires
        std::uint64_t lsn = 0;              // of the newer of the two, here; 0: from a snapshot
        Step step = Step::rests;
        bool waits() const { return !over; }
        bool queued() const { return scheduled->payment->queued != nullptr; }
        bool in_review() const { return scheduled->parking->reason == events::ParkingReason::review; }
        bool stopped_by_rules() const { return in_review() || scheduled->parking->reason == events::ParkingReason::risk; }
        bool holds_key() const;  // Whether a new submission of its key gets this entry's answer instead of a new attempt.
    };
    using Place = std::tuple<Day, std::uint64_t, Key>;  // by day, then as they came
    static Place place(const Key& key, const Entry& entry) { return {entry.due, entry.scheduled->low_water, key}; }

    // A record of either kind. False: it lacks what these have. An end of another waiting than its own, or of none, changes nothing.
    bool put(const events::RecordPtr& record, std::uint64_t lsn);
    const Entry* find(const Key& key) const;
    void set_step(const Key& key, Step step);
    // Nothing is being done about any of them any more.
    void rest();
    // Those that were tried in vain are as good as new.
    void try_again();
    // The next that may begin on this day, the earliest first; null: none.
    const Entry* next(Day today) const;
    std::size_t under_way() const { return m_under_way; }
    std::size_t waiting() const { return m_waiting; }
    std::size_t queued_waiting() const { return m_queued_waiting; }
    std::vector<Key> held_keys() const;
    // The earliest expiry among the queued requests that wait for a retry. wake_expired() makes next() return those that have expired.
    std::optional<std::int64_t> next_expiry_ns() const;
    void wake_expired(std::int64_t now_ns);
    std::size_t size() const { return m_entries.size(); }

    // The log of the group up to here is in these records: what is delivered again after a restart is known.
    std::uint64_t applied() const { return m_applied; }
    void applied(std::uint64_t index) { m_applied = std::max(index, m_applied); }

    // Records of this node are gone: whether one of its own was withdrawn since, nobody knows. So none of them begins by itself any more.
    void lose(const events::Record& lost);
    // For another replica, as entries of a message: what the group has behind `after`, in the order of the keys. The first entry says which
    // part of them this is, for what the other one has there and is not among these is over.
    struct Page {
        std::vector<events::LogEntry> entries;
        Key last;  // of that part; the greatest there is: it was the end
    };
    Page page(const Key& after, std::uint64_t index) const;
    // One entry of such a page. False: it is none.
    bool take(const events::LogEntry& entry);

    std::vector<events::RecordPtr> records() const;  // for snapshots: their replay is this
    std::uint64_t hash() const;
    friend bool operator==(const ScheduledPayments& a, const ScheduledPayments& b);

  private:
    void clear(const Key& after, const Key& last, std::uint64_t index);
    void leave(const Key& key, const Entry& entry);
    void enter(const Key& key, const Entry& entry);
    void forget_old(std::int64_t now_ns);

    std::map<Key, Entry> m_entries;
    std::set<Place> m_ready;                         // those that wait and rest
    std::set<std::pair<std::int64_t, Key>> m_ended;  // by the time until which they are listed
    std::set<std::pair<std::int64_t, Key>> m_expiries;
    std::size_t m_waiting = 0, m_queued_waiting = 0, m_under_way = 0;
    std::uint64_t m_applied = 0;
};

// A refusal that says nothing against the payment: a bank was away, or busy. It may be paid an hour later.
bool passes(events::Refusal refusal);

}  // namespace indoubt::runtime
