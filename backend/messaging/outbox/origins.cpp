// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/outbox/origins.h"

#include <algorithm>

#include "events/compensation.h"

namespace indoubt::outbox {
namespace {

using events::RecordKind;

constexpr std::uint64_t backward_page_records = 128;
constexpr int pages_before_index = 8;
constexpr std::uint64_t cleanup_interval_records = 20'000;
constexpr std::size_t cleanup_above_entries = 10'000;

// A repaired log has the payment in HEURISTIC if its PREPARED was lost.
bool is_origin(const events::Record& record) {
    return record.payment &&
           (record.kind == RecordKind::begin || record.kind == RecordKind::prepared || record.kind == RecordKind::heuristic);
}

// The last record that needs the origin. A forced branch outlives the decision.
bool is_outcome(const events::Record& record, NodeId node) {
    if (record.coordinator) return record.kind == RecordKind::decision && record.xid.coordinator == node;
    const bool unforced_decision = record.kind == RecordKind::decision && record.heuristic == events::Heuristic::none;
    return unforced_decision || events::compensates(record) || record.kind == RecordKind::forget;
}

}  // namespace

Result<events::RecordPtr> Origins::find(const events::Event& next) {
    const events::Record& record = *next.record();
    return record.payment ? std::get<events::RecordPtr>(next.payload) : find_first(next);
}

Result<events::RecordPtr> Origins::find_first(const events::Event& next) {
    const events::Record& record = *next.record();
    if (record.coordinator && record.xid.coordinator != m_node) return events::RecordPtr();
    const Key key{record.xid, record.coordinator};
    for (int pages = 0;; ++pages) {
        if (const auto open = m_open.find(key); open != m_open.end()) return open->second;
        const bool passed_begin = record.coordinator && !m_oldest_begun.empty() && m_oldest_begun <= record.xid;
        if (m_unseen_lsn == 0 || passed_begin) return events::RecordPtr();
        if (pages == pages_before_index && !record.coordinator)
            if (auto origin = find_indexed(next)) return origin;
        if (const auto searched = search_backwards(); !searched) return searched.error();
    }
}

events::RecordPtr Origins::find_indexed(const events::Event& next) {
    for (const events::Event& found : m_logs.indexed(next.record()->xid))
        if (found.node == m_node && found.record() && found.record()->kind == RecordKind::prepared)
            return std::get<events::RecordPtr>(found.payload);
    return nullptr;
}

Result<> Origins::search_backwards() {
    std::uint64_t count = std::min(backward_page_records, m_unseen_lsn);
    auto page = read_exactly(m_logs, m_node, m_unseen_lsn - count + 1, count);
    if (!page) {
        count = 1;
        page = read_exactly(m_logs, m_node, m_unseen_lsn, count);
    }
    if (!page && page.error().code != base::ErrorCode::data_loss) return page.error();
    m_unseen_lsn -= count;
    if (!page) return base::Ok{};  // A damaged record before the position matters only if it is an origin, which is then not found.
    for (auto event = page->rbegin(); event != page->rend(); ++event) {
        const events::Record& record = *event->record();
        const Key key{record.xid, record.coordinator};
        if (record.kind == RecordKind::begin) m_oldest_begun = record.xid;
        if (is_outcome(record, m_node)) m_ended.insert(key);
        if (is_origin(record) && m_ended.erase(key) == 0) m_open.emplace(key, std::get<events::RecordPtr>(event->payload));
    }
    return base::Ok{};
}

void Origins::pass(const events::Event& next) {
    const events::Record& record = *next.record();
    const Key key{record.xid, record.coordinator};
    if (is_origin(record)) m_open[key] = std::get<events::RecordPtr>(next.payload);
    if (is_outcome(record, m_node) && m_open.erase(key) == 0) m_ended.insert(key);
    // Some payments never get an outcome record. Dropping everything bounds the memory, and find() recovers what is still needed.
    if (next.lsn % cleanup_interval_records == 0 && m_open.size() + m_ended.size() > cleanup_above_entries) {
        m_open.clear();
        m_ended.clear();
        m_oldest_begun = {};
        m_unseen_lsn = next.lsn;
    }
}

}  // namespace indoubt::outbox
