// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/waits_model.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/roles.h"

namespace indoubt::console::money {

using feed::qs;
using widgets::Tone;
using Why = view::LockHolder::Why;

namespace {

std::vector<WaitRow> rowsOf(const feed::LockWaits::Known& known) {
    std::vector<WaitRow> rows;
    for (const auto& queue : known.queues) {
        WaitRow row;
        row.node = queue.node;
        row.account = queue.account;
        row.external = queue.external;
        row.seenHlc = known.atHlc;
        if (const auto* head = queue.head()) {
            row.xid = head->xid;
            row.sinceHlc = head->since_hlc;
            row.why = head->why;
            row.waiters = queue.waiters.size();
            row.others = queue.holders.size() - 1;
            rows.push_back(row);
            row.behind = head->xid;
        }
        for (const auto& waiter : queue.waiters) {
            row.xid = waiter.xid;
            row.sinceHlc = waiter.since_hlc;
            ++row.place;
            rows.push_back(row);
        }
    }
    return rows;
}

bool sameRows(const std::vector<WaitRow>& a, const std::vector<WaitRow>& b) {
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const WaitRow& x, const WaitRow& y) { return x.sameAs(y); });
}

}  // namespace

theme::Glyph signOf(Why why) {
    return why == Why::slow ? theme::Glyph::Preparing : why == Why::waits ? theme::Glyph::Lock : theme::Glyph::InDoubt;
}

QString whyKept(Why why) {
    switch (why) {
        case Why::slow:
            return WaitsModel::tr("voting");
        case Why::in_doubt:
            return WaitsModel::tr("in doubt");
        case Why::waits:
            return WaitsModel::tr("waiting for another lock");
        case Why::stuck:
            return WaitsModel::tr("stuck");
    }
    return {};
}

WaitsModel::WaitsModel(const feed::Context& context, QObject* parent) : SortedModel(parent), m_context(context), m_waits(context) {
    m_columns = describe();
    connect(&m_waits, &feed::LockWaits::changed, this, &WaitsModel::take);
}

void WaitsModel::refresh() { m_waits.refresh(); }

void WaitsModel::take() {
    std::vector<WaitRow> rows = rowsOf(*m_waits.known());
    m_waiters = m_waits.known()->waiters;
    inOrder(rows);
    const std::int64_t moment = m_context.feed->pastHlc(), before = std::exchange(m_moment, moment);
    if (m_held && moment == before && !m_rows.empty() && !sameRows(rows, m_rows)) {
        keepPlaces(rows);
        m_next = std::move(rows);
    } else {
        show(std::move(rows));
    }
    emit listed();
}

void WaitsModel::keepPlaces(const std::vector<WaitRow>& now) {
    const auto key = [](const WaitRow& row) { return std::tuple(row.xid, row.node, std::string_view(row.account)); };
    std::map<std::tuple<base::Xid, base::NodeId, std::string_view>, const WaitRow*> known;
    for (const WaitRow& row : now) known.emplace(key(row), &row);
    std::size_t stay = 0;
    for (WaitRow& row : m_rows)
        if (const auto it = known.find(key(row)); it != known.end()) {
            row = *it->second;
            ++stay;
        }
    repaint();
    emit waiting(static_cast<int>(now.size() - stay));
}

void WaitsModel::setHeld(bool held) {
    m_held = held;
    if (held || !m_next) return;
    show(*std::exchange(m_next, {}));
    emit listed();
}

void WaitsModel::show(std::vector<WaitRow> rows) {
    m_next.reset();
    if (sameRows(rows, m_rows)) {
        m_rows = std::move(rows);
        repaint();
    } else {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
    }
    emit waiting(0);
}

void WaitsModel::setSort(const widgets::ChosenSort& sort) {
    markSort(sort);
    std::vector<WaitRow> rows = rowsOf(*m_waits.known());
    inOrder(rows);
    show(std::move(rows));
    emit listed();
}

widgets::SortKey WaitsModel::keyOf(const WaitRow& row, int column) const {
    if (column == Place) return {{}, static_cast<std::int64_t>(row.place)};
    if (column == Since) return {{}, row.seenHlc - row.sinceHlc, row.sinceHlc == 0};
    return {column == Account ? row.account : m_columns[column].text(row).toLower().toStdString()};
}

void WaitsModel::inOrder(std::vector<WaitRow>& rows) const {
    if (!m_sort) return;
    widgets::Sorting<WaitRow> sorting;
    for (const WaitRow& row : rows) sorting.emplace_back(keyOf(row, m_sort->column), row);
    widgets::putInOrder(sorting, m_sort->down);
    for (std::size_t i = 0; i < rows.size(); ++i) rows[i] = std::move(sorting[i].second);
}

const WaitRow* WaitsModel::rowAt(int row) const { return row < 0 || row >= rowCount() ? nullptr : &m_rows[static_cast<std::size_t>(row)]; }

int WaitsModel::rowOf(const WaitRow& row) const {
    const auto it = std::find_if(m_rows.begin(), m_rows.end(), [&](const WaitRow& one) { return one.sameAs(row); });
    return it == m_rows.end() ? -1 : static_cast<int>(it - m_rows.begin());
}

QString WaitsModel::referenceOf(const base::Xid& xid) const {
    const auto payment = m_context.feed->view().find(xid);
    return payment ? feed::referenceText(*payment) : qs(xid.short_text());
}

int WaitsModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(m_rows.size()); }

WaitsModel::Columns WaitsModel::describe() const {
    const auto node = [this](const WaitRow& row) { return feed::nodeTitle(m_context.feed->view(), row.node); };
    const auto account = [](const WaitRow& row) { return qs(events::mask_account(row.account)); };
    const auto place = [](const WaitRow& row) { return row.place == 0 ? tr("holder") : QString::number(row.place); };
    const auto reference = [this](const WaitRow& row) { return referenceOf(row.xid); };
    const auto since = [](const WaitRow& row) { return row.sinceHlc == 0 ? QString() : feed::ageText(row.seenHlc - row.sinceHlc); };
    const auto remark = [this](const WaitRow& row) {
        if (row.place > 0 && row.behind.empty() && !row.external.empty()) return feed::localized(row.external);
        if (row.place > 0) return row.behind.empty() ? tr("just released") : tr("behind %1").arg(referenceOf(row.behind));
        const QString wait = feed::counted(row.waiters, tr("1 waiting"), tr("%1 waiting"));
        return tr("%1; %2", "why a payment keeps a lock; how many wait for it").arg(whyKept(row.why), wait);
    };
    return {{{"node", {}, 32}, node},
            {{"account", tr("account"), 104, Qt::AlignLeft, Tone::Mono}, account},
            {{"place", tr("position"), 58, Qt::AlignRight}, place},
            {{"reference", tr("payment"), 108, Qt::AlignLeft, Tone::Reference}, reference},
            {{"age", tr("duration"), 70, Qt::AlignRight, Tone::Muted}, since},
            {{"remark", tr("cause"), -1}, remark}};
}

QVariant WaitsModel::data(const QModelIndex& index, int role) const {
    const WaitRow* row = index.isValid() ? rowAt(index.row()) : nullptr;
    if (!row) return {};
    const int column = index.column();
    switch (role) {
        case Qt::DisplayRole:
            return m_columns[column].text(*row);
        case widgets::PlateRole:
            return column == Node ? QVariant(qs(row->node.name())) : QVariant();
        case widgets::GlyphRole:
            return column == Remark && row->place == 0 ? QVariant(int(signOf(row->why))) : QVariant();
        case widgets::RowTintRole:
            return column == 0 && row->place == 0 ? QVariant(int(widgets::RowTint::Sum)) : QVariant();
        default:
            return columnData(column, role);
    }
}

}  // namespace indoubt::console::money
