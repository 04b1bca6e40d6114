// SPDX-License-Identifier: GPL-3.0-or-later
// Every event as a list without end. A row is a place in an index vector of row ids (or, unfiltered, simply a place in causal
// order); nothing is formatted before it is asked for, and what was is kept for the rows around. Millions of rows cost four
// bytes each when filtered, nothing when not. Above what a filter has found in memory stand its older events (older_events.h). GUI thread.
#pragma once
#include <QCache>
#include <functional>
#include <optional>
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/sorted_model.h"
#include "view/store/event_store.h"

namespace indoubt::console::log {

class LogModel : public widgets::SortedModel<> {
    Q_OBJECT
  public:
    enum Column { Number, Time, Node, Title, OnDisk, Reference, Transaction, Detail, Bytes, ColumnCount };
    explicit LogModel(const feed::Context& context, QObject* parent = nullptr);

    // Without a filter: the first `count` places of `rows`. Growing only adds rows at the end.
    void showAll(const view::EventRows& rows, std::size_t count, bool reset);
    // The same when late events went in further ahead: places from `from` on have shifted.
    void showShifted(const view::EventRows& rows, std::size_t count, std::size_t from);
    // With one: these row ids, in causal order.
    void showMatches(const view::EventRows& rows, std::vector<view::RowId> matches);
    void appendMatches(const view::EventRows& rows, const std::vector<view::RowId>& matches);
    // Replaces the matches while the list is sorted. The rows change at the next showInOrder().
    void takeMatches(const view::EventRows& rows, std::vector<view::RowId> matches);
    // Those that memory no longer has: all of `older`, above the others. Only with a filter.
    void showOlder(const view::EventRows& older, std::function<events::PaymentPtr(const base::Xid&)> payment);
    int olderRows() const { return static_cast<int>(m_olderCount); }
    void refreshTexts();  // zone, masking, names
    // In the order of a column: these rows, until they are told anew. Others that came meanwhile are behind(). Nothing: causal order again.
    void showInOrder(const widgets::ChosenSort& sort, std::vector<view::RowId> ids);
    std::size_t behind() const { return m_sort ? m_olderCount + m_count - std::min(m_order.size(), m_olderCount + m_count) : 0; }
    std::vector<view::RowId> matchingIds() const;  // in causal order; only with a filter

    bool isFiltered() const { return m_filtered; }
    view::RowId idAt(int row) const {
        const auto place = static_cast<std::size_t>(row);
        if (m_sort) return m_order[place];
        if (place < m_olderCount) return m_older.at(place) | older_id;
        return m_filtered ? m_matches[place - m_olderCount] : m_rows.at(place);
    }
    int rowOf(view::RowId id) const;    // -1: not among these
    int rowNear(view::RowId id) const;  // the first at or after it
    events::Event eventAt(int row) const { return event(idAt(row)); }
    static bool isOlder(view::RowId id) { return id != view::no_row && (id & older_id) != 0; }
    const view::EventRows& rowsOf(view::RowId id) const { return isOlder(id) ? m_older : m_rows; }  // among which it has the number plain(id)
    static view::RowId plain(view::RowId id) { return isOlder(id) ? id & ~older_id : id; }
    events::Event event(view::RowId id) const { return rowsOf(id).event(plain(id)); }
    const view::EventRow& row(view::RowId id) const { return rowsOf(id).row(plain(id)); }
    events::PaymentPtr paymentOf(const base::Xid& xid) const;  // null: not known
    const view::EventRows& rows() const { return m_rows; }  // in memory
    const std::vector<view::RowId>& matches() const { return m_matches; }
    QString filterTerm(const QModelIndex& index) const;  // "node:B"; empty: this cell makes none

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    static constexpr view::RowId older_id = 1u << 31;
    struct Line {
        QString text[ColumnCount];
        QString node;
        theme::Glyph glyph = theme::Glyph::None;
    };
    const Line& line(view::RowId id) const;
    static Columns describe();
    feed::Context m_context;
    view::EventRows m_rows;
    std::size_t m_count = 0;
    bool m_filtered = false;
    view::EventRows m_older;
    std::size_t m_olderCount = 0;
    std::function<events::PaymentPtr(const base::Xid&)> m_olderPayment;
    std::vector<view::RowId> m_matches;
    std::vector<view::RowId> m_order;  // only with m_sort
    mutable QCache<view::RowId, Line> m_lines{512};
};

}  // namespace indoubt::console::log
