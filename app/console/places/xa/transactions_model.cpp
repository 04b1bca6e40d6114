// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/transactions_model.h"

#include <algorithm>
#include <utility>

#include "feed/text/wording.h"
#include "places/xa/wording.h"
#include "xa/recovery/filter.h"

namespace indoubt::console::xa {

namespace {

QString cellText(const recovery::Transaction& transaction, int field, std::int64_t nowMs) {
    switch (field) {
        case TransactionsModel::Id:
            return feed::qs(transaction.id);
        case TransactionsModel::GlobalId:
            return globalIdText(transaction);
        case TransactionsModel::Manager:
            return managerText(transaction.maker);
        case TransactionsModel::Age:
            return ageText(transaction, nowMs);
        case TransactionsModel::Servers:
            return serversText(transaction);
        case TransactionsModel::Advice:
            return statusOf(transaction).text;
        default:
            return feed::qs(transaction.claimed_by);
    }
}

widgets::SortKey sortKeyOf(const recovery::Transaction& transaction, int field) {
    if (field == TransactionsModel::Age) return {{}, -transaction.since_ms, transaction.since_ms == 0};
    const QString text = cellText(transaction, field, 0);
    return {text.toLower().toStdString(), 0, text.isEmpty()};
}

}  // namespace

base::Result<Listing> listingOf(const std::shared_ptr<const recovery::Snapshot>& snapshot, const std::string& filter,
                                widgets::ChosenSort sort) {
    auto rows = recovery::matching(snapshot->transactions, filter, snapshot->at_ms);
    if (!rows) return rows.error();
    if (sort) {
        widgets::Sorting<const recovery::Transaction*> sorting;
        for (const auto* row : *rows) sorting.emplace_back(sortKeyOf(*row, sort->column), row);
        widgets::putInOrder(sorting, sort->down);
        std::ranges::transform(sorting, rows->begin(), [](const auto& one) { return one.second; });
    }
    return Listing{snapshot, std::move(*rows), sort};
}

TransactionsModel::TransactionsModel(QObject* parent) : ColumnsModel(parent) {
    m_columns = {{"id", tr("id"), 96, Qt::AlignLeft, widgets::Tone::Mono},
                 {"global", tr("global id"), -1},
                 {"manager", tr("manager"), 168},
                 {"age", tr("age"), 88, Qt::AlignRight},
                 {.id = "servers", .title = tr("servers"), .width = 132, .whole = true},
                 {"advice", tr("advice"), 156},
                 {"claimed", tr("claimed by"), 84}};
}

bool TransactionsModel::hasRowsOf(const Listing& listing) const {
    return std::ranges::equal(m_listing.rows, listing.rows,
                              [](const auto* a, const auto* b) { return a->id == b->id && a->use == b->use; });
}

void TransactionsModel::setListing(Listing listing) {
    const bool same = hasRowsOf(listing), sorted = listing.sort != m_listing.sort;
    if (!same) beginResetModel();
    m_listing = std::move(listing);
    same ? repaint() : endResetModel();
    if (sorted) emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

QVariant TransactionsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const recovery::Transaction& transaction = at(index.row());
    switch (role) {
        case Qt::DisplayRole:
            return cellText(transaction, index.column(), m_listing.snapshot->at_ms);
        case Qt::TextAlignmentRole:
            return widgets::alignment(m_columns[index.column()]);
        case widgets::ToneRole:
            return int(m_columns[index.column()].tone);
        case widgets::GlyphRole:
            return index.column() == Advice ? QVariant(int(statusOf(transaction).glyph)) : QVariant();
        case widgets::CopyRole:
            return QStringList{globalIdText(transaction)};
        default:
            return {};
    }
}

QVariant TransactionsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    const QVariant head = ColumnsModel::headerData(section, orientation, role);
    return role == Qt::DisplayRole && head.isValid() ? QVariant(head.toString() + widgets::sortArrow(m_listing.sort, section)) : head;
}

}  // namespace indoubt::console::xa
