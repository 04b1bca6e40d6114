// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/reminders_pane.h"

#include <QHeaderView>
#include <QPushButton>
#include <QScrollBar>
#include <algorithm>

#include "places/desk/case_cells.h"
#include "places/desk/queue_model.h"
#include "places/desk/select_all.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::desk {

namespace {

constexpr int rows_at_once = 4;                                            // the queue above is longer, and needs its room
constexpr view::PaymentOrder oldest_first{view::SortField::begun, false};  // so that a new row seldom moves the others

// Forced payments and due reminders are in a queue. "Mine" also lists later reminders above this pane.
QString toTellFilter(Whose whose) {
    QString all = QStringLiteral("is:to-tell not is:uncompared,uncorrected,look-again");
    if (whose == Whose::All) return all;
    return all + (whose == Whose::Mine ? QStringLiteral(" not is:reminder claimed:me") : QStringLiteral(" claimed:none"));
}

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
    connect(m_all, &QPushButton::clicked, this, &ToTellPane::chooseAll);
    head()->addRight(m_all);
    for (const Whose whose : {Whose::All, Whose::Mine, Whose::Unclaimed}) {
        auto* pages = m_queries.at(static_cast<std::size_t>(whose)) = new feed::PaymentPages(context, this);
        pages->refreshSlowly();
        pages->ask(toTellFilter(whose), oldest_first);
        connect(pages, &feed::PaymentPages::changed, this, &ToTellPane::changed);
    }
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, [this] {
        const int first = std::max(0, m_table->rowAt(0));
        listed().show(first, first + rows_at_once);
    });
    hide();
}

void ToTellPane::setActive(bool active) {
    for (auto* pages : m_queries) pages->setActive(active);
}

void ToTellPane::chooseAll() {
    selectMatches(m_context, this, {m_context, toTellFilter(m_whose), oldest_first}, {},
                  [this](const std::vector<base::Xid>& payments, const QString& problem) {
                      if (!problem.isEmpty()) m_context.navigator->say(problem, true);
                      emit allChosen(payments);
                  });
}

void ToTellPane::refresh(Whose whose, bool shown) {
    m_whose = whose;
    m_xids.clear();
    QList<widgets::CellRow> rows;
    for (int row = 0; row < listed().size(); ++row) {
        m_xids.push_back(listed().xidAt(row));
        const auto payment = listed().at(row);
        if (!payment || !payment->payment) {  // far from the visible rows
            rows << widgets::CellRow{{{}, {}, {}}, widgets::RowTint::None, feed::qs(m_xids.back().text())};
            continue;
        }
        const auto& amount = payment->payment->amount;
        widgets::Cell reference = cells::text(feed::referenceText(*payment), widgets::Tone::Reference);
        if (whose == Whose::All) reference.tail = feed::qs(payment->claimed_by);
        rows << widgets::CellRow{
            {cells::text(feed::stateWord(*payment), widgets::Tone::Muted), reference, cells::money(amount.minor, amount.currency)},
            widgets::RowTint::None,
            feed::qs(payment->xid.text())};
    }
    m_model->setRows(rows);
    head()->setRemark(listed().notice().isEmpty() ? QString() : tr("incomplete"));
    head()->setToolTip(listed().notice());
    m_all->setVisible(rows.size() > 1);
    setVisible(shown && !rows.isEmpty());
    if (!rows.isEmpty()) m_table->setFixedHeight(std::min(static_cast<int>(rows.size()), rows_at_once) * theme::grid::row + 1);
    followSelection();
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
