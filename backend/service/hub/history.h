// SPDX-License-Identifier: GPL-3.0-or-later
// What the hub keeps for late subscribers: encoded batches in the one order, each shared by every reader. Copies of the
// view's state lie between them. A subscriber starts at such a copy, and the oldest batches are dropped up to one.
// Not thread-safe: the hub guards it. Batches are immutable and may outlive it.
#pragma once
#include <bitset>
#include <cstdint>
#include <deque>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/limits.h"
#include "events/event.h"
#include "service/hub/state_copy.h"

namespace indoubt::operators {

struct Batch {
    std::uint64_t first = 0;             // index of its first event in the stream of this hub
    std::int64_t begin_hlc = 0;          // of that event
    std::string encoded;                 // an EventBatch; several concatenate to one
    std::vector<std::uint64_t> xid_tags; // per event, the hash of its XID: finds a payment without decoding
    std::vector<std::uint32_t> ends;     // per event, where its bytes end: what is stuck for long has events in every batch
    std::uint64_t last() const { return first + xid_tags.size(); }
    std::size_t size() const { return xid_tags.size(); }
};
using BatchPtr = std::shared_ptr<const Batch>;

// Cuts the events into batches of at most batch_events_max events and about `batch_bytes_max` bytes: account lines are large, and
// gRPC's receive cap is 4 MiB.
inline constexpr std::size_t batch_bytes_max = 512u << 10;
std::vector<BatchPtr> make_batches(std::uint64_t first, std::span<const events::Event* const> events, bool patient = false);  // patient: base/give_way.h
std::vector<std::string> encoded_batches(const std::vector<events::Event>& events);

// So much of what was told is kept: a hundred bytes for a usual event. Without it many large ones would be too much.
inline constexpr std::size_t history_bytes_max = 128u << 20;

// The recent state is at least this many events behind the newest one.
inline constexpr std::uint64_t recent_events_min = 32'768;

class History {
  public:
    explicit History(std::size_t events_max = base::limits::hub_events_max, std::size_t bytes_max = history_bytes_max) : m_events_max(events_max), m_bytes_max(bytes_max) {}

    void append(BatchPtr batch);
    std::uint64_t first() const { return m_states.front().index; }  // index of the oldest event still kept
    std::uint64_t next() const { return m_next; }    // index the next event will get

    // The batch that holds `index`, or the next one after it; null at the end.
    BatchPtr at(std::uint64_t index) const;
    // Events of one payment that are still kept, and those that the first state has of it. In the order of the stream.
    std::vector<events::Event> of(const base::Xid& xid) const;

    void limit(std::size_t events_max, std::size_t bytes_max);
    std::int64_t hlc_at(std::uint64_t index) const;  // of the batch that holds `index`; 0 at the end
    std::size_t bytes() const { return m_bytes; }    // of the batches and the states

    using StatePtr = std::shared_ptr<const StateCopy>;
    std::size_t events_between_states() const;  // at least
    // States are further apart if they are large, so that they take no more memory than the batches.
    bool state_due(std::size_t state_bytes) const;
    void add_state(StatePtr state, std::size_t state_bytes);  // the state after the last batch

    const StatePtr& first_state() const { return m_states.front().state; }  // before first()
    // A console starts from a later state, because a full backlog would take it seconds to fold.
    const StatePtr& recent_state() const { return recent().state; }
    std::uint64_t recent_first() const { return recent().index; }

  private:
    struct State {
        std::uint64_t index = 0;  // of the next event
        StatePtr state;
        std::size_t bytes = 0;
    };
    // Consecutive batches, with a Bloom filter of their XIDs. A search for a payment skips most of them.
    struct Span {
        static constexpr std::size_t events_min = 4096, bits = 8 * events_min;
        std::uint64_t first = 0, last = 0;  // as in Batch
        std::bitset<bits> filter = {};
        void add(std::uint64_t tag) { filter[tag % bits] = filter[tag / bits % bits] = true; }
        bool may_have(std::uint64_t tag) const { return filter[tag % bits] && filter[tag / bits % bits]; }
    };
    std::deque<BatchPtr>::const_iterator batch_at(std::uint64_t index) const;
    const State& recent() const;
    void drop_oldest();

    std::size_t m_events_max, m_bytes_max;
    std::deque<BatchPtr> m_batches;
    std::deque<std::shared_ptr<Span>> m_spans;  // The first one may begin before the first batch.
    std::deque<State> m_states{{0, std::make_shared<const StateCopy>(), 0}};
    std::size_t m_bytes = 0, m_bytes_since_state = 0;
    std::uint64_t m_next = 0;
};

}  // namespace indoubt::operators
