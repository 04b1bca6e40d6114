// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/history.h"

#include <algorithm>
#include <utility>

#include "base/copy_on_write.h"
#include "base/give_way.h"
#include "events/fetch_ahead.h"
#include "wire/codec.h"

namespace indoubt::operators {

constexpr std::size_t states_within_limit = 4;

static std::size_t bytes_of(const Batch& batch) {
    return batch.encoded.capacity() + batch.xid_tags.capacity() * sizeof(std::uint64_t) + batch.ends.capacity() * sizeof(std::uint32_t);
}

std::vector<BatchPtr> make_batches(std::uint64_t first, std::span<const events::Event* const> events, bool patient) {
    std::vector<BatchPtr> batches;
    std::shared_ptr<Batch> batch;
    const auto close = [&] {
        if (!batch) return;
        batch->encoded.shrink_to_fit();  // it stays
        batch->xid_tags.shrink_to_fit();
        batch->ends.shrink_to_fit();
        first = batch->last();
        batches.push_back(std::move(batch));
        batch = nullptr;
    };
    for (const auto* const& event : events) {
        events::fetch_ahead(events, static_cast<std::size_t>(&event - events.data()));
        if (patient) base::let_others_pass();
        if (!batch) {
            batch = std::make_shared<Batch>();
            batch->first = first;
            batch->begin_hlc = event->hlc;
        }
        wire::add_event_to_batch(batch->encoded, *event);
        batch->xid_tags.push_back(base::hash_value(event->xid));
        batch->ends.push_back(static_cast<std::uint32_t>(batch->encoded.size()));
        if (batch->size() >= base::limits::batch_events_max || batch->encoded.size() >= batch_bytes_max) close();
    }
    close();
    return batches;
}

std::vector<std::string> encoded_batches(const std::vector<events::Event>& events) {
    std::vector<const events::Event*> pointers;
    for (const auto& event : events) pointers.push_back(&event);
    std::vector<std::string> encoded;
    for (const auto& batch : make_batches(0, pointers)) encoded.push_back(batch->encoded);
    return encoded;
}

void History::append(BatchPtr batch) {
    m_next = batch->last();
    if (m_spans.empty() || m_spans.back()->last - m_spans.back()->first >= Span::events_min) m_spans.push_back(std::make_shared<Span>(batch->first));
    Span& span = base::own(m_spans.back());
    span.last = m_next;
    for (const std::uint64_t tag : batch->xid_tags) span.add(tag);
    m_bytes += bytes_of(*batch);
    m_bytes_since_state += bytes_of(*batch);
    m_batches.push_back(std::move(batch));
    drop_oldest();
}

std::deque<BatchPtr>::const_iterator History::batch_at(std::uint64_t index) const {
    return std::ranges::upper_bound(m_batches, index, {}, &Batch::last);
}

BatchPtr History::at(std::uint64_t index) const {
    const auto found = batch_at(index);
    return found == m_batches.end() ? nullptr : *found;
}

std::vector<events::Event> History::of(const base::Xid& xid) const {
    std::vector<events::Event> result = first_state()->open().of(xid);
    const std::uint64_t tag = base::hash_value(xid);
    std::string own;  // its events alone, which are a batch too
    for (const auto& span : m_spans) {
        if (!span->may_have(tag)) continue;
        for (const BatchPtr& batch : std::ranges::subrange(batch_at(span->first), batch_at(span->last))) {
            const auto& tags = batch->xid_tags;
            for (auto at = std::find(tags.begin(), tags.end(), tag); at != tags.end(); at = std::find(at + 1, tags.end(), tag)) {
                const auto place = static_cast<std::size_t>(at - tags.begin());
                const std::size_t begin = place == 0 ? 0 : batch->ends[place - 1];
                own.append(batch->encoded, begin, batch->ends[place] - begin);
            }
        }
    }
    auto events = wire::decode_events(own, wire::Origin::own);
    if (!events) return result;
    for (auto& event : *events)
        if (event.xid == xid) result.push_back(std::move(event));
    return result;
}

std::int64_t History::hlc_at(std::uint64_t index) const {
    const BatchPtr batch = at(index);
    return batch ? batch->begin_hlc : 0;
}

void History::limit(std::size_t events_max, std::size_t bytes_max) {
    m_events_max = events_max;
    m_bytes_max = bytes_max;
    drop_oldest();
}

std::size_t History::events_between_states() const { return std::clamp<std::size_t>(m_events_max / states_within_limit, 1, recent_events_min); }

bool History::state_due(std::size_t state_bytes) const {
    const bool spaced = m_next - m_states.back().index >= events_between_states() || m_bytes_since_state >= m_bytes_max / states_within_limit;
    return spaced && m_bytes_since_state >= state_bytes;
}

void History::add_state(StatePtr state, std::size_t state_bytes) {
    m_states.push_back({m_next, std::move(state), state_bytes});
    m_bytes += state_bytes;
    m_bytes_since_state = 0;
    drop_oldest();
}

const History::State& History::recent() const {
    const auto found = std::find_if(m_states.rbegin(), m_states.rend(), [this](const State& one) { return m_next - one.index >= recent_events_min; });
    return found == m_states.rend() ? m_states.front() : *found;
}

// The batches after the last state but one always stay, so that a subscriber which keeps up misses nothing.
void History::drop_oldest() {
    while (m_states.size() > 2 && (m_next - m_states[1].index >= m_events_max || m_bytes > m_bytes_max)) {
        m_bytes -= m_states.front().bytes;
        m_states.pop_front();
        for (; m_batches.front()->first < first(); m_batches.pop_front()) m_bytes -= bytes_of(*m_batches.front());
        while (m_spans.front()->last <= first()) m_spans.pop_front();
    }
}

}  // namespace indoubt::operators
