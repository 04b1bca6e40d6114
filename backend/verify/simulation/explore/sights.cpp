// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/sights.h"

#include <algorithm>

#include "view/fold/causes/reachability.h"

namespace indoubt::simulation::explore {

using events::Event;
using events::EventKind;
using events::RecordKind;

namespace {

// Money, orders, and which elections it took part in are no evidence.
bool counts(const events::Record& record) {
    switch (record.kind) {
        case RecordKind::account:
        case RecordKind::shape:
        case RecordKind::order:
        case RecordKind::elected:
        case RecordKind::raft_term: return false;
        default: return true;
    }
}

class Telling {
  public:
    explicit Telling(NodeId node) : m_node(node) {}

    void record(const events::RecordPtr& record) {
        if (record->kind == RecordKind::incarnation) {
            if (m_life > 0) {
                add(EventKind::crash);
                ++m_life;
                add(EventKind::restart).lsn = m_lsn;
            } else {
                m_life = 1;
            }
            return;
        }
        if (!counts(*record)) return;
        Event& event = add(EventKind::append);
        event.lsn = ++m_lsn;
        event.durable = record->forced;
        event.xid = record->xid;
        event.payload = record;
    }
    void synced() { add(EventKind::sync).lsn = m_lsn; }
    void unreachable() { events.push_back(view::unreachable_event(m_node, m_node.name(), 0, 0)); }
    void read_only(const Xid& xid) {
        auto note = std::make_shared<events::Note>();
        note->vote = events::Vote::read_only;
        Event& event = add(EventKind::vote);
        event.xid = xid;
        event.payload = std::shared_ptr<const events::Note>(std::move(note));
    }
    Event& add(EventKind kind) {
        Event event;
        event.node = m_node;
        event.incarnation = std::max<base::Incarnation>(m_life, 1);
        event.kind = kind;
        events.push_back(std::move(event));
        return events.back();
    }
    std::vector<Event> events;

  private:
    NodeId m_node;
    base::Incarnation m_life = 0;
    std::uint64_t m_lsn = 0;
};

}  // namespace

Sights::Seen Sights::seen(const LocalState& local, std::size_t records, view::NodeState contact) const {
    Telling telling(local.self);
    for (std::size_t i = 0; i < records; ++i) telling.record(local.log[i]);
    telling.synced();
    if (records == local.log.size()) {
        for (const auto& record : local.unsynced) telling.record(record);
        if ((local.deeds & said_read_only) != 0) telling.read_only(m_xid);  // a vote without a record
    }
    if (contact == view::NodeState::down) telling.add(EventKind::crash);
    if (contact == view::NodeState::unreachable) telling.unreachable();
    return std::move(telling.events);
}

std::uint32_t Sights::number(Seen&& seen) {
    std::vector<std::uint64_t> key;
    for (const Event& event : seen) {
        key.push_back(event.node.packed());
        key.push_back(static_cast<std::uint64_t>(event.kind) << 32 | event.incarnation << 1 | (event.durable ? 1 : 0));
        key.push_back(event.lsn);
        key.push_back(event.record() ? events::hash_value(*event.record()) : 0);
    }
    const auto [at, fresh] = m_numbers.try_emplace(std::move(key), static_cast<std::uint32_t>(m_seen.size()));
    if (fresh) m_seen.push_back(std::move(seen));
    return at->second;
}

std::vector<std::uint32_t> Sights::of(const LocalState& local, bool remembers) {
    std::vector<std::uint32_t> all;
    Telling lost(local.self);
    lost.unreachable();
    all.push_back(number(std::move(lost.events)));
    if (local.core) all.push_back(number(seen(local, local.log.size(), view::NodeState::up)));
    else if (remembers) all.push_back(number(seen(local, local.log.size(), view::NodeState::down)));
    if (remembers)
        for (std::size_t records = 1; records <= local.log.size(); ++records) all.push_back(number(seen(local, records, view::NodeState::unreachable)));
    std::sort(all.begin(), all.end());
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

bool Sights::shows_prepared(std::uint32_t sight) const {
    return std::ranges::any_of(m_seen[sight], [](const Event& event) { return event.record() && event.record()->kind == RecordKind::prepared; });
}

view::View Sights::together(const std::vector<std::uint32_t>& sights, const Distortion& distort) const {
    view::View known;
    std::int64_t hlc = 0;
    auto shape = std::make_shared<events::Record>();
    shape->kind = RecordKind::shape;
    shape->shape = m_shape;
    Event first;
    first.node = m_shape->coordinator;
    first.incarnation = 1;
    first.hlc = ++hlc;
    first.kind = EventKind::append;
    first.payload = events::RecordPtr(std::move(shape));
    known.fold(first);
    for (const std::uint32_t sight : sights)
        for (Event event : m_seen[sight]) {
            event.hlc = ++hlc;
            event.seq = static_cast<std::uint64_t>(hlc);
            // If the mirror has nothing of the payment, contact may have been lost before the payment began.
            if (view::changes_reachability(event) && std::ranges::count(m_seen[sight], m_xid, &Event::xid) == 0) event.hlc = first.hlc;
            if (distort) distort(event);
            known.fold(event);
        }
    return known;
}

}  // namespace indoubt::simulation::explore
