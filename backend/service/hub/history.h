// SPDX-License-Identifier: GPL-3.0-or-later
// What the hub keeps for late subscribers: encoded batches in the one order, each shared by every reader. Older ones are folded
// away into a base (folded.h), from which the state is re-stated.
// Not thread-safe: the hub guards it. Batches are immutable and may outlive it.
#pragma once
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/limits.h"
#include "events/event.h"
#include "service/hub/folded.h"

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

// The recent state stays this many events behind the newest one.
inline constexpr std::uint64_t recent_events_min = 32'768;

class History {
  public:
    explicit History(std::size_t events_max = base::limits::hub_events_max, std::size_t bytes_max = history_bytes_max) : m_events_max(events_max), m_bytes_max(bytes_max) {}

    void append(BatchPtr batch);
    std::uint64_t first() const { return m_first; }  // index of the oldest event still kept
    std::uint64_t next() const { return m_next; }    // index the next event will get

    // The batch that holds `index`, or the next one after it; null at the end.
    BatchPtr at(std::uint64_t index) const;
    // Events of one payment that are still kept, and those that the base has of it if it is open there. In the order of the stream.
    std::vector<events::Event> of(const base::Xid& xid) const;

    void limit(std::size_t events_max, std::size_t bytes_max) {
        m_events_max = events_max;
        m_bytes_max = bytes_max;
    }
    // More than the limit is kept / a quarter more than that: folding away may no longer wait for a quiet moment.
    bool over() const { return m_next - m_first > m_events_max || m_bytes > m_bytes_max; }
    bool far_over() const { return m_next - m_first > m_events_max + m_events_max / 4 || m_bytes > m_bytes_max + m_bytes_max / 4; }
    // Folds the oldest batch into the base.
    void fold_oldest();
    // After each time that something was appended, or nothing: folds away what is too much, and takes about as long as what came.
    void make_room(bool quiet);
    std::int64_t hlc_at(std::uint64_t index) const;  // of the batch that holds `index`; 0 at the end
    // The state before first().
    const Folded& folded() const { return m_folded; }
    std::size_t bytes() const { return m_bytes; }    // of what is not folded

    // A second, later state, from which a console starts: a full backlog would take it seconds to fold. It is the state before
    // recent_first(), and equals folded() until advance_recent() has moved it.
    const Folded& recent() const { return m_recent ? *m_recent : m_folded; }
    std::uint64_t recent_first() const { return m_recent ? m_recent_first : m_first; }
    bool recent_lags() const;
    // Folds a few batches into the recent state if it lags. It does nothing under a load that needs the processor for payments.
    void advance_recent(std::int64_t now_hlc);

  private:
    std::size_t m_events_max, m_bytes_max;
    std::deque<BatchPtr> m_batches;
    std::size_t m_bytes = 0, m_came = 0;  // m_came: since there was room made
    std::uint64_t m_first = 0, m_next = 0;
    Folded m_folded;
    std::optional<Folded> m_recent;  // only while it is ahead of m_folded
    std::uint64_t m_recent_first = 0;
};

}  // namespace indoubt::operators
