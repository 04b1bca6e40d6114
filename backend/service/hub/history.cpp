// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/history.h"

#include <algorithm>
#include <utility>

#include "base/give_way.h"
#include "events/fetch_ahead.h"
#include "wire/codec.h"

namespace indoubt::operators {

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
    m_bytes += bytes_of(*batch);
    m_came += bytes_of(*batch);
    m_batches.push_back(std::move(batch));
}

BatchPtr History::at(std::uint64_t index) const {
    auto found = std::upper_bound(m_batches.begin(), m_batches.end(), index, [](std::uint64_t wanted, const BatchPtr& batch) { return wanted < batch->last(); });
    return found == m_batches.end() ? nullptr : *found;
}

std::vector<events::Event> History::of(const base::Xid& xid) const {
    std::vector<events::Event> result = m_folded.of(xid);
    const std::uint64_t tag = base::hash_value(xid);
    std::string own;  // its events alone, which are a batch too
    for (const auto& batch : m_batches) {
        const auto& tags = batch->xid_tags;
        for (auto at = std::find(tags.begin(), tags.end(), tag); at != tags.end(); at = std::find(at + 1, tags.end(), tag)) {
            const auto place = static_cast<std::size_t>(at - tags.begin());
            const std::size_t begin = place == 0 ? 0 : batch->ends[place - 1];
            own.append(batch->encoded, begin, batch->ends[place] - begin);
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

static void fold_batch(const Batch& batch, Folded& state) {
    auto events = wire::decode_events(batch.encoded, wire::Origin::own);
    if (events)
        for (auto& event : *events) state.fold(std::move(event));
}

bool History::recent_lags() const {
    const BatchPtr batch = at(recent_first());
    return batch && m_next - batch->last() >= recent_events_min;
}

void History::advance_recent(std::int64_t now_hlc) {
    constexpr std::int64_t busy_ns = 2'000'000'000;  // the recent events took less than this: about 900 payments a second or more
    constexpr std::uint64_t events_at_once = 1024;   // a few milliseconds
    if (!recent_lags() || now_hlc - hlc_at(m_next - recent_events_min) < busy_ns) return;
    if (!m_recent) {
        m_recent = m_folded;
        m_recent_first = m_first;
    }
    for (const std::uint64_t until = m_recent_first + events_at_once; m_recent_first < until && recent_lags();) {
        const BatchPtr batch = at(m_recent_first);
        fold_batch(*batch, *m_recent);
        m_recent_first = batch->last();
    }
}

void History::fold_oldest() {
    if (m_batches.empty()) return;
    fold_batch(*m_batches.front(), m_folded);
    m_first = m_batches.front()->last();
    m_bytes -= bytes_of(*m_batches.front());
    m_batches.pop_front();
    if (m_first >= m_recent_first) m_recent.reset();
}

// By their bytes: batches of a quiet hour are far smaller than those that come when the load rises.
void History::make_room(bool quiet) {
    constexpr int batches_at_once = 4;
    const std::size_t before = m_bytes, wanted = 2 * std::exchange(m_came, 0);
    if (quiet && over()) fold_oldest();
    for (int batches = 0; far_over() && (batches < batches_at_once || before - m_bytes < wanted); ++batches) fold_oldest();
}

}  // namespace indoubt::operators
