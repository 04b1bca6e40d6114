// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/waiting_pane.h"

#include <QHeaderView>

#include "places/desk/case_facts.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"

namespace indoubt::console::desk {

WaitingPane::WaitingPane(const feed::Context& context, QWidget* parent)
    : Pane(tr("Waiting for its locks"),
           new widgets::DataTable("waitingTable", tr("Payments waiting for this payment's locks"),
                                  new widgets::CellsModel({{"state", tr("state"), 128},
                                                           {"reference", tr("reference"), 112},
                                                           {"parties", tr("debtor → creditor"), -1},
                                                           {"amount", tr("amount"), 132, Qt::AlignRight}},
                                                          parent),
                                  parent),
           parent),
      m_context(context),
      m_table(static_cast<widgets::DataTable*>(body())),
      m_model(static_cast<widgets::CellsModel*>(m_table->model())) {
    m_table->horizontalHeader()->hide();
    m_table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setItemDelegateForColumn(3, new widgets::AmountDelegate(m_table));
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        const auto row = static_cast<std::size_t>(index.row());
        if (row < m_xids.size()) m_context.selection->selectPayment(m_xids[row]);
    });
}

void WaitingPane::showFor(const view::Transaction& transaction, std::int64_t nowHlc) {
    const auto& view = m_context.feed->view();
    const auto waiting = waitingRows(view, transaction, nowHlc);
    m_xids = view.waiting_behind(transaction.xid);
    std::erase_if(m_xids, [&view](const base::Xid& xid) { return !view.find(xid); });
    setVisible(!waiting.isEmpty());
    if (waiting.isEmpty()) return;
    m_model->setRows(waiting);
    m_table->setFixedHeight(static_cast<int>(waiting.size()) * theme::grid::row + 1);
    const auto words = waitingHead(view, transaction, *m_context.session);
    head()->setRemark(words.wants);
    head()->setRight(words.since);
}

}  // namespace indoubt::console::desk
