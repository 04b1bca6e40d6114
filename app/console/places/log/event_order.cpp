// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/event_order.h"

#include <QHash>
#include <algorithm>
#include <numeric>

#include "feed/text/wording.h"
#include "places/log/facts.h"
#include "places/log/fields.h"
#include "places/log/log_model.h"

namespace indoubt::console::log {

namespace {

constexpr std::size_t askedEvery = 1024;  // rows between checks for cancellation
constexpr qsizetype lettersMost = 40;     // compared per text, because a million details are held at once

class EventKeys {
  public:
    explicit EventKeys(const EventsToSort& events) : m_events(events) {}

    // Assigns each event a rank, in ascending order. Equal texts have equal ranks.
    std::vector<std::uint32_t> all(const std::vector<view::RowId>& ids, const std::stop_token& stop) {
        std::vector<std::uint32_t> keys(ids.size());
        for (std::size_t i = 0; i < ids.size(); ++i) {
            if (i % askedEvery == 0 && stop.stop_requested()) return {};
            keys[i] = m_events.by.column == LogModel::Bytes ? static_cast<std::uint32_t>(recordedSize(event(ids[i])))
                                                            : numberOf({numberIn(ids[i]), text(ids[i])});
        }
        if (m_events.by.column == LogModel::Bytes) return keys;
        std::vector<std::uint32_t> order(m_cells.size()), places(m_cells.size());
        std::iota(order.begin(), order.end(), 0u);
        std::sort(order.begin(), order.end(), [this](std::uint32_t a, std::uint32_t b) {
            const auto& [number, one] = m_cells[a];
            const auto& [otherNumber, other] = m_cells[b];
            // In both directions, empty cells come last, preceded by the cells that lack a number in a numeric column.
            if (one.isEmpty() != other.isEmpty()) return m_events.by.down == one.isEmpty();
            if ((number == none) != (otherNumber == none)) return m_events.by.down == (number == none);
            if (number != otherNumber) return number < otherNumber;
            const int ignoringCase = one.compare(other, Qt::CaseInsensitive);
            return ignoringCase != 0 ? ignoringCase < 0 : one < other;
        });
        for (std::size_t i = 0; i < order.size(); ++i) places[order[i]] = static_cast<std::uint32_t>(i);
        for (std::uint32_t& key : keys) key = places[key];
        return keys;
    }

  private:
    static constexpr std::int64_t none = -1;
    using Cell = std::pair<std::int64_t, QString>;  // the numeric value, if any, and the text

    const view::EventRows& rowsOf(view::RowId id) const { return LogModel::isOlder(id) ? m_events.older : m_events.rows; }
    events::Event event(view::RowId id) const { return rowsOf(id).event(LogModel::plain(id)); }

    std::int64_t numberIn(view::RowId id) const {
        if (m_events.by.column == LogModel::OnDisk) return syncedInNs(rowsOf(id), LogModel::plain(id)).value_or(none);
        if (m_events.by.column != LogModel::Detail) return none;
        const events::Event e = event(id);
        return e.lsn != 0 && e.kind != events::EventKind::sync ? static_cast<std::int64_t>(e.lsn) : none;
    }
    QString text(view::RowId id) const {
        const view::EventRows& rows = rowsOf(id);
        const view::EventRow& row = rows.row(LogModel::plain(id));
        switch (m_events.by.column) {
            case LogModel::Node:
                return feed::qs(rows.nodes()[row.node].name());
            case LogModel::Title:
                return kindText(event(id));
            case LogModel::OnDisk:
                return onDiskText(event(id));
            case LogModel::Transaction:
                return row.xid == view::no_xid ? QString() : feed::qs(rows.xid(row.xid).short_text());
            case LogModel::Reference:
                return row.xid == view::no_xid ? QString() : reference(rows.xid(row.xid));
            default:
                return detailText(event(id), nullptr).left(lettersMost);
        }
    }
    QString reference(const base::Xid& xid) const {
        if (const auto here = m_events.view.find(xid); here && here->payment) return feed::shownReference(*here->payment, xid);
        if (!m_events.olderPayments) return {};
        const auto older = m_events.olderPayments->find(xid);
        return older == m_events.olderPayments->end() || !older->second ? QString() : feed::shownReference(*older->second, xid);
    }
    std::uint32_t numberOf(const Cell& cell) {
        const auto known = m_numbers.constFind(cell);
        if (known != m_numbers.cend()) return *known;
        const auto number = static_cast<std::uint32_t>(m_cells.size());
        m_numbers.insert(cell, number);
        m_cells.push_back(cell);
        return number;
    }

    const EventsToSort& m_events;
    QHash<Cell, std::uint32_t> m_numbers;
    std::vector<Cell> m_cells;
};

}  // namespace

std::optional<std::int64_t> syncedInNs(const view::EventRows& rows, view::RowId id) {
    const events::EventKind kind = rows.row(id).kind;
    if (kind != events::EventKind::durable && kind != events::EventKind::sync) return {};
    const events::Event event = rows.event(id);
    if (kind == events::EventKind::sync) return event.note() ? std::optional(event.note()->duration_ns) : std::nullopt;
    const view::RowId append = event.causes.empty() ? view::no_row : rows.find(event.causes.front());
    return append == view::no_row ? std::nullopt : std::optional(std::max<std::int64_t>(rows.row(id).hlc - rows.row(append).hlc, 0));
}

std::vector<view::RowId> eventsInOrder(const EventsToSort& events, const std::stop_token& stop) {
    std::vector<view::RowId> ids = events.ids;
    if (!events.filtered) {
        ids.resize(std::min(events.count, events.rows.size()));
        for (std::size_t i = 0; i < ids.size(); ++i) ids[i] = events.rows.at(i);
    }
    if (events.by.column == LogModel::Number || events.by.column == LogModel::Time) {
        if (events.by.down) std::reverse(ids.begin(), ids.end());
        return ids;
    }
    const std::vector<std::uint32_t> keys = EventKeys(events).all(ids, stop);
    if (keys.size() != ids.size()) return {};
    std::vector<std::uint32_t> order(ids.size());
    std::iota(order.begin(), order.end(), 0u);
    std::stable_sort(order.begin(), order.end(),
                     [&](std::uint32_t a, std::uint32_t b) { return events.by.down ? keys[a] > keys[b] : keys[a] < keys[b]; });
    std::vector<view::RowId> sorted(ids.size());
    for (std::size_t i = 0; i < order.size(); ++i) sorted[i] = ids[order[i]];
    return sorted;
}

}  // namespace indoubt::console::log
