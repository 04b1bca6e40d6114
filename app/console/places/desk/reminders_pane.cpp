// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/reminders_pane.h"

#include <QHeaderView>
#include <QPushButton>
#include <algorithm>

#include "places/desk/case_cells.h"
#include "places/desk/queue_model.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::desk {

namespace {

constexpr int rows_at_once = 4;  // the queue above is longer, and needs its room

}  // namespace

ToTellPane::ToTellPane(const feed::Context& context, QWidget* parent)
    : Pane(tr("Ended: tell the customer"),
           new widgets::DataTable("toTellTable", tr("Payments that are over, and whose customers do not know yet"),
                                  new widgets::CellsModel({{"state", tr("state"), 92},
                                                           {"reference", tr("reference"), -1, Qt::AlignLeft, widgets::Tone::Reference},
                                                           {"amount", tr("amount"), 104, Qt::AlignRight}},
                                                          parent),
                                  parent),
           parent),
      m_context(context),
      m_table(static_cast<widgets::DataTable*>(body())),
      m_model(static_cast<widgets::CellsModel*>(m_table->model())) {
    setObjectName(QStringLiteral("toTellPane"));
    m_table->horizontalHeader()->hide();
    m_table->setItemDelegateForColumn(2, new widgets::AmountDelegate(m_table));
    const auto choose = [this](const QModelIndex& index) {
        const auto row = static_cast<std::size_t>(index.row());
        if (!m_following && index.isValid() && row < m_xids.size()) m_context.selection->selectPayment(m_xids[row]);
    };
    connect(m_table, &widgets::DataTable::rowChosen, this, choose);
    connect(m_table, &QTableView::clicked, this, choose);  // also the row that is current already
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        const auto row = static_cast<std::size_t>(index.row());
        if (row < m_xids.size()) m_context.navigator->openPayment(QStringLiteral("timeline"), m_xids[row]);
    });
    connect(context.selection, &feed::Selection::paymentChanged, this, &ToTellPane::followSelection);
    m_all = widgets::quietButton(tr("All", "payments that have ended"), this);
    m_all->setObjectName(QStringLiteral("toTellAll"));
    m_all->setAccessibleName(tr("Show all that have ended together"));
    m_all->setToolTip(tr("Show all that have ended together, to claim or release them at once"));
    connect(m_all, &QPushButton::clicked, this, [this] { emit allChosen(m_xids); });
    head()->addRight(m_all);
    hide();
}

ToTellPane::Counts ToTellPane::refresh(Whose whose, bool shown) {
    const auto& view = m_context.feed->view();
    Counts counts;
    std::vector<view::TransactionPtr> listed;
    for (const auto& xid : view.to_tell()) {
        auto payment = view.find(xid);
        if (!payment || standsInMine(*payment)) continue;  // a queue has it
        const bool isMine = payment->claimed_by == m_context.session->actor(), isFree = payment->claimed_by.empty();
        ++counts.all;
        counts.mine += isMine ? 1 : 0;
        counts.free += isFree ? 1 : 0;
        if (whose == Whose::All || (whose == Whose::Mine ? isMine : isFree)) listed.push_back(std::move(payment));
    }
    // Who has waited longest comes first, and those below keep their places.
    std::sort(listed.begin(), listed.end(), [](const auto& a, const auto& b) { return a->ended_hlc < b->ended_hlc; });
    m_xids.clear();
    QList<widgets::CellRow> rows;
    for (const auto& payment : listed) {
        m_xids.push_back(payment->xid);
        const auto& amount = payment->payment->amount;
        widgets::Cell reference = cells::text(feed::referenceText(*payment), widgets::Tone::Reference);
        if (whose == Whose::All) reference.tail = feed::qs(payment->claimed_by);
        rows << widgets::CellRow{
            {cells::text(feed::stateWord(*payment), widgets::Tone::Muted), reference, cells::money(amount.minor, amount.currency)},
            widgets::RowTint::None,
            feed::qs(payment->xid.text())};
    }
    m_model->setRows(rows);
    m_all->setVisible(rows.size() > 1);
    setVisible(shown && !rows.isEmpty());
    if (!rows.isEmpty()) m_table->setFixedHeight(std::min(static_cast<int>(rows.size()), rows_at_once) * theme::grid::row + 1);
    followSelection();
    return counts;
}

void ToTellPane::followSelection() {
    const int row = m_model->rowWith(feed::qs(m_context.selection->xid().text()));
    m_following = true;
    if (row < 0)
        m_table->selectionModel()->clear();
    else if (m_table->currentIndex().row() != row)
        m_table->selectionModel()->setCurrentIndex(m_model->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_following = false;
}

}  // namespace indoubt::console::desk
