// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/scheduled_page.h"

#include <QVBoxLayout>

#include "feed/actions/cancel_payment.h"
#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/actions/support_requests.h"
#include "feed/text/wording.h"
#include "places/money/scheduled_rows.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/list_page.h"
#include "view/queries/request_rows.h"

namespace indoubt::console::money {

using feed::qs;

ScheduledPage::ScheduledPage(const feed::Context& context, QWidget* parent)
    : Page(parent), m_context(context), m_rows(new ScheduledRows(context, this)) {
    setObjectName(QStringLiteral("parkedPage"));
    m_head = new widgets::PaneHead(tr("Scheduled"), this);
    m_head->setRemark(tr("waiting for their execution date; the Desk also finds those that have ended"));
    m_withdraw = widgets::headButton("parked.withdraw", tr("Cancel payment..."), m_head);
    connect(m_withdraw, &QPushButton::clicked, this, &ScheduledPage::withdraw);
    auto* list = new widgets::ListPage({"parkedTable", tr("Scheduled payments"), "parkedFilter", tr("Filter scheduled payments"),
                                        QStringLiteral("state:held ref: party: account: amount: file:"), nullptr, "parked.empty"},
                                       m_rows, this);
    m_field = list->field();
    m_table = list->table();
    m_empty = list->emptyState();
    setUpTable();
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(list, 1);
    connect(m_rows, &ScheduledRows::listed, this, &ScheduledPage::showList);
    context.commands->add(
        this, {QStringLiteral("parked.withdraw"),
               tr("Cancel the scheduled payment..."),
               {},
               {},
               theme::Glyph::Close,
               [this] { withdraw(); },
               [this] { return isVisible() ? feed::insideSentence(whyNotWithdraw()) : tr("open the scheduled payments first"); }});
    feed::offerCustomersInMenu(m_table, context,
                               [this](int row) { return m_rows->rowAt(row) ? view::request_row(*m_rows->rowAt(row)) : nullptr; });
    showActions();
}

void ScheduledPage::setUpTable() {
    m_table->setStretchMinimum(140);
    m_table->placeColumn(ScheduledRows::Day, 1);
    m_table->setColumnHidden(ScheduledRows::Day, true);  // the group headings show the day
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_table->letGo();
        m_rows->setSort(widgets::afterClick(m_rows->sort(), column));
        m_table->setColumnHidden(ScheduledRows::Day, !m_rows->sort());
    });
    m_table->setItemDelegateForColumn(ScheduledRows::Amount, new widgets::AmountDelegate(m_table));
    m_pay = m_empty->setAction(tr("New payment..."));
    connect(m_pay, &QPushButton::clicked, this, [this] { m_context.navigator->run(QStringLiteral("payment.new")); });
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        const auto* row = m_rows->rowAt(index.row());
        m_chosen = row ? row->key() : std::string();
        showActions();
    });
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const auto* row = m_rows->rowAt(index.row()); row)
            m_context.navigator->openPayment(QStringLiteral("desk"), view::request_row(*row)->xid);
    });
}

void ScheduledPage::activate() {
    m_rows->refresh();
    if (m_reading && !m_context.feed->reading()) showList();  // the history is loaded, so an empty list is now known to be empty
    showActions();
}

void ScheduledPage::showList() {
    const auto& list = m_rows->list();
    m_reading = m_context.feed->reading();
    if (const int row = m_rows->rowOf(m_chosen); row >= 0)
        m_table->selectionModel()->setCurrentIndex(m_rows->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_head->setRight(list.order.empty() ? QString() : feed::counted(list.rows.size(), tr("1 waiting"), tr("%1 waiting")));
    m_empty->setVisible(list.order.empty());
    m_pay->hide();
    if (!list.problem.isEmpty())
        m_empty->setText(tr("The filter is not valid."), list.problem, theme::Glyph::Undetermined);
    else if (list.filtered)
        m_empty->setText(tr("No results."));
    else if (m_reading)
        m_empty->setText(m_context.feed->notKnown(), {}, theme::Glyph::Undetermined);
    else {
        m_empty->setText(tr("No payments are scheduled."), tr("To schedule a payment, give it a future execution date, or import a file "
                                                              "with such dates. You can cancel it until that date."));
        m_pay->show();
    }
    showActions();
}

QString ScheduledPage::whyNotWithdraw() const {
    const QString why = feed::whyNoRequest(m_context);
    const auto row = m_chosen.empty() ? std::nullopt : m_context.feed->view().scheduled(m_chosen);
    return why.isEmpty() && (!row || row->over) ? tr("Select a payment that is still scheduled") : why;
}

void ScheduledPage::showActions() {
    feed::allow(m_pay, feed::whyNoOrder(m_context, &view::Person::submit));
    feed::allow(m_withdraw, whyNotWithdraw());
}

void ScheduledPage::withdraw() {
    const auto row = m_context.feed->view().scheduled(m_chosen);
    if (!row || row->over) return;
    m_table->letGo();  // the list shows what comes of it
    feed::askToCancel(m_context, view::request_row(*row), this);
}

bool ScheduledPage::focusFilter() {
    m_field->focusAndSelect();
    return true;
}

void ScheduledPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool small = width() < 1060;
    m_table->setColumnHidden(ScheduledRows::Account, small);
    m_table->setWidths(small ? widgets::Widths{{"remark", 200}} : widgets::Widths());
}

QList<QWidget*> ScheduledPage::regions() const { return {m_table, m_withdraw}; }

}  // namespace indoubt::console::money
