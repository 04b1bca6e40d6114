// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_model.h"

#include <algorithm>

#include "feed/stream/feed.h"
#include "feed/text/wording.h"
#include "places/log/event_order.h"
#include "places/log/facts.h"
#include "places/log/fields.h"
#include "ui/widgets/roles.h"

namespace indoubt::console::log {

using events::EventKind;
using feed::countText;
using feed::qs;

LogModel::LogModel(const feed::Context& context, QObject* parent) : SortedModel(parent), m_context(context) { m_columns = describe(); }

void LogModel::showAll(const view::EventRows& rows, std::size_t count, bool reset) {
    count = std::min(count, rows.size());
    if (reset || m_filtered || count < m_count) {
        beginResetModel();
        m_rows = rows;
        m_count = count;
        m_filtered = false;
        m_older = {};
        m_olderCount = 0;
        m_matches.clear();
        m_matches.shrink_to_fit();
        m_sort.reset();
        m_order.clear();
        m_lines.clear();
        endResetModel();
        return;
    }
    if (count == m_count || m_sort) {
        m_rows = rows;
        m_count = count;
        return;
    }
    beginInsertRows({}, static_cast<int>(m_count), static_cast<int>(count) - 1);
    m_rows = rows;
    m_count = count;
    endInsertRows();
}

void LogModel::showShifted(const view::EventRows& rows, std::size_t count, std::size_t from) {
    count = std::min(count, rows.size());
    const std::size_t before = m_count;
    showAll(rows, count, false);
    m_lines.clear();  // they hold their numbers
    if (m_sort) return repaint();
    if (from < before && before <= m_count)
        emit dataChanged(index(static_cast<int>(from), 0), index(static_cast<int>(before) - 1, ColumnCount - 1));
}

void LogModel::showMatches(const view::EventRows& rows, std::vector<view::RowId> matches) {
    beginResetModel();
    m_sort.reset();
    m_order.clear();
    m_rows = rows;
    m_filtered = true;
    m_matches = std::move(matches);
    m_count = m_matches.size();
    m_lines.clear();
    endResetModel();
}

void LogModel::appendMatches(const view::EventRows& rows, const std::vector<view::RowId>& matches) {
    if (matches.empty() || m_sort) {
        m_rows = rows;
        m_matches.insert(m_matches.end(), matches.begin(), matches.end());
        m_count = m_matches.size();
        return;
    }
    beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(matches.size()) - 1);
    m_rows = rows;
    m_matches.insert(m_matches.end(), matches.begin(), matches.end());
    m_count = m_matches.size();
    endInsertRows();
}

void LogModel::takeMatches(const view::EventRows& rows, std::vector<view::RowId> matches) {
    m_rows = rows;
    m_matches = std::move(matches);
    m_count = m_matches.size();
}

void LogModel::showOlder(const view::EventRows& older, std::function<events::PaymentPtr(const base::Xid&)> payment) {
    const std::size_t before = m_olderCount, now = m_filtered ? older.size() : 0;
    const auto exchange = [&] {
        m_older = older;
        m_olderCount = now;
        m_olderPayment = std::move(payment);
    };
    // Nearly always they come above all others, and the rows that are shown stay the same ones.
    const bool above = now > before && (before == 0 || older.at(now - before) == m_older.at(0));
    if (now == before || (m_sort && above)) {
        exchange();
    } else if (above) {
        beginInsertRows({}, 0, static_cast<int>(now - before) - 1);
        exchange();
        endInsertRows();
    } else {
        beginResetModel();
        exchange();
        m_sort.reset();
        m_order.clear();
        m_lines.clear();
        endResetModel();
    }
}

void LogModel::showInOrder(const widgets::ChosenSort& sort, std::vector<view::RowId> ids) {
    beginResetModel();
    m_sort = sort;
    m_order = std::move(ids);
    endResetModel();
    emit headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
}

std::vector<view::RowId> LogModel::matchingIds() const {
    std::vector<view::RowId> ids;
    ids.reserve(m_olderCount + m_matches.size());
    for (std::size_t i = 0; i < m_olderCount; ++i) ids.push_back(m_older.at(i) | older_id);
    ids.insert(ids.end(), m_matches.begin(), m_matches.end());
    return ids;
}

events::PaymentPtr LogModel::paymentOf(const base::Xid& xid) const {
    if (xid.empty()) return nullptr;
    if (const auto here = m_context.feed->view().find(xid); here && here->payment) return here->payment;
    return m_olderPayment && m_olderCount > 0 ? m_olderPayment(xid) : nullptr;
}

void LogModel::refreshTexts() {
    m_lines.clear();
    emit headerDataChanged(Qt::Horizontal, Time, Time);  // it names the zone
    repaint();
}

int LogModel::rowNear(view::RowId id) const {
    if (m_sort) {
        const auto at = std::find(m_order.begin(), m_order.end(), id);
        return m_order.empty() ? -1 : at == m_order.end() ? 0 : static_cast<int>(at - m_order.begin());
    }
    if (isOlder(id)) return m_olderCount == 0 ? -1 : static_cast<int>(std::min(m_older.position_of(plain(id)), m_olderCount - 1));
    if (m_count == 0 || id == view::no_row) return -1;
    if (!m_filtered) return static_cast<int>(std::min(m_rows.position_of(id), m_count - 1));
    // Matches stand in causal order, so positions grow along them.
    const events::Position wanted = m_rows.position(m_rows.row(id));
    const auto at = std::lower_bound(m_matches.begin(), m_matches.end(), wanted,
                                     [&](view::RowId other, const events::Position& p) { return m_rows.position(m_rows.row(other)) < p; });
    return static_cast<int>(m_olderCount + std::min<std::size_t>(static_cast<std::size_t>(at - m_matches.begin()), m_matches.size() - 1));
}

int LogModel::rowOf(view::RowId id) const {
    const int row = rowNear(id);
    return row >= 0 && idAt(row) == id ? row : -1;
}

int LogModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_sort ? m_order.size() : m_olderCount + m_count);
}

const LogModel::Line& LogModel::line(view::RowId id) const {
    if (const Line* known = m_lines.object(id)) return *known;
    auto* made = new Line;
    const view::EventRows& rows = rowsOf(id);
    const view::EventRow& row = this->row(id);
    const events::Event e = event(id);
    made->node = qs(e.node.name());
    made->glyph = eventGlyph(e);
    if (!isOlder(id)) made->text[Number] = countText(m_rows.position_of(id) + 1);  // nobody has counted so far back
    made->text[Time] = hybridText(row.hlc, m_context.session->zone());
    made->text[Node] = made->node;
    made->text[Title] = kindText(e);
    made->text[OnDisk] = onDiskText(e);
    if (e.kind == EventKind::durable)
        if (const auto took = syncedInNs(rows, plain(id))) made->text[OnDisk] = tr("forced, %1").arg(feed::ageText(*took));
    if (!e.xid.empty()) {
        made->text[Transaction] = qs(e.xid.short_text());
        if (const auto payment = paymentOf(e.xid)) made->text[Reference] = feed::shownReference(*payment, e.xid);
    }
    made->text[Detail] = detailText(e, m_context.session);
    made->text[Bytes] = countText(static_cast<std::uint64_t>(recordedSize(e)));
    m_lines.insert(id, made);
    return *made;
}

QVariant LogModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount() || index.column() >= ColumnCount) return {};
    switch (role) {
        case Qt::DisplayRole:
            return line(idAt(index.row())).text[index.column()];
        case widgets::CopyRole: {
            const base::Xid xid = event(idAt(index.row())).xid;
            return xid.empty() ? QStringList() : QStringList{qs(xid.text())};
        }
        case widgets::GlyphRole:
            return index.column() == Title ? QVariant(static_cast<int>(line(idAt(index.row())).glyph)) : QVariant();
        case widgets::PlateRole:
            return index.column() == Node ? QVariant(line(idAt(index.row())).node) : QVariant();
        case Qt::ToolTipRole: {
            const QString& text = line(idAt(index.row())).text[index.column()];
            return index.column() == Detail && text.size() > 40 ? QVariant(text) : QVariant();
        }
        default:
            return columnData(index.column(), role);
    }
}

LogModel::Columns LogModel::describe() {
    using widgets::Tone;
    constexpr auto left = Qt::AlignLeft, right = Qt::AlignRight;
    return {{"number", QStringLiteral("#"), 88, right, Tone::Muted},
            {"time", tr("hybrid time"), 140, left, Tone::MonoMuted},
            {"node", {}, 40},
            {"event", tr("event"), 206, left, Tone::Text, false, true},
            {"on_disk", tr("on disk"), 143, left, Tone::Muted},
            {"reference", tr("reference"), 132, left, Tone::Reference},
            {"xid", tr("XID"), 184, left, Tone::MonoMuted},
            {"detail", tr("detail"), -1, left, Tone::Muted},
            {"bytes", tr("bytes"), 64, right, Tone::Muted}};
}

QVariant LogModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::AccessibleTextRole && section == Node) return tr("node");
    const QVariant head = ColumnsModel::headerData(section, orientation, role);
    if (role != Qt::DisplayRole) return head;
    const QString name =
        section != Time ? head.toString() : head.toString() + u' ' + feed::offsetText(m_context.feed->nowHlc(), m_context.session->zone());
    return name + widgets::sortArrow(m_sort, section);
}

QString LogModel::filterTerm(const QModelIndex& index) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const view::RowId id = idAt(index.row());
    const view::EventRow& row = this->row(id);
    const Line& text = line(id);
    switch (index.column()) {
        case Node:
            return QStringLiteral("node:") + text.node;
        case Title:
        case OnDisk:
            return QStringLiteral("kind:") + qs(events::word(row.kind));
        case Reference:
            if (const auto payment = paymentOf(event(id).xid); payment && !text.text[Reference].isEmpty())
                return feed::filterTerm("ref", events::best_reference(*payment));
            return {};
        case Transaction:
            return text.text[Transaction].isEmpty() ? QString() : QStringLiteral("xid:%1").arg(qs(rowsOf(id).xid(row.xid).text()));
        default:
            return {};
    }
}

}  // namespace indoubt::console::log
