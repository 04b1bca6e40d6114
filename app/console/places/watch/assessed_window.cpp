// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/assessed_window.h"

#include <QVBoxLayout>

#include "client/report/day_sections.h"
#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/actions/reports.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/delegates.h"

namespace indoubt::console::watch {

AssessedWindow::AssessedWindow(const feed::Context& context, const QString& title, const report::CalendarDay& day,
                               const summary::RiskSelection& selection, QWidget* parent)
    : DocumentWindow("assessedWindow", title, parent), m_context(context), m_result(selection.result) {
    auto* pane = new TablePane("assessedTable", title,
                               {{"time", tr("time"), 132},
                                {"reference", tr("reference"), 140},
                                {"parties", tr("debtor → creditor"), 280},
                                {"amount", tr("amount"), 136, Qt::AlignRight},
                                {"score", tr("score"), 64, Qt::AlignRight},
                                {"rules", tr("rules"), -1}},
                               this);
    m_rows = pane->rows();
    m_table = pane->table();
    m_table->setItemDelegateForColumn(m_table->columnOf("amount"), new widgets::AmountDelegate(m_table));
    m_table->setGivingWay({m_table->columnOf("parties"), m_table->columnOf("time")});
    m_table->sortByHead();
    const QString open = m_result == summary::RiskResult::in_review ? tr("Open review queue") : tr("Show payment");
    m_open = pane->addButton("assessed.open", open, [this] { openSelected(); });
    pane->addButton("assessed.close", tr("Close"), [this] { close(); });
    m_status = widgets::wrappedLabel("assessedStatus", theme::TextRole::Body, widgets::Ink::Text, this);
    m_status->setText(tr("Loading..."));
    m_status->setMargin(theme::grid::cellPad);
    pane->head()->setRemark(feed::qs(day.date() + (selection.currency.empty() ? "" : ", " + selection.currency.code())));
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(pane, 1);
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    column->addWidget(m_status);
    resize(QSize(1160, 520).boundedTo(parent->window()->size()));
    connect(m_table, &widgets::DataTable::rowChosen, this, &AssessedWindow::showSelected);
    connect(m_table, &widgets::DataTable::rowActivated, m_open, &QPushButton::click);
    feed::offerPartiesInMenu(m_table, context, [this](int row) {
        const summary::AssessedPayment& payment = m_payments.at(static_cast<std::size_t>(m_rows->given(row)));
        return feed::Parties{payment.debtor, payment.creditor};
    });
    showSelected();
    m_table->setFocus();
    const auto call = [day, selection, stop = m_stop.get_token()](client::OperatorClient& client) {
        return report::read_assessed(client, day, selection, stop);
    };
    context.executor->run(this, {}, call, [this](const base::Result<report::AssessedList>& list) { take(list); });
}

AssessedWindow::~AssessedWindow() { m_stop.request_stop(); }

void AssessedWindow::take(const base::Result<report::AssessedList>& list) {
    if (!list) return m_status->setText(feed::errorText(list.error()));
    m_payments = list->payments;
    QList<widgets::CellRow> rows;
    for (const summary::AssessedPayment& payment : m_payments) {
        QStringList rules;
        for (const Text& rule : report::rule_texts(payment.assessment)) rules << feed::localized(rule);
        const QString time = feed::timeText(payment.hlc, m_context.session->zone(), feed::Precision::Seconds);
        rows << widgets::CellRow{
            .cells = {{.text = time, .tone = widgets::Tone::MonoMuted, .number = payment.hlc},
                      {feed::qs(payment.reference), widgets::Tone::Reference},
                      {feed::partiesText(payment.debtor, payment.creditor)},
                      {.text = feed::amountText(payment.amount.minor, payment.amount.currency), .amount = feed::amountOf(payment.amount)},
                      {.text = QString::number(payment.assessment.score), .number = payment.assessment.score},
                      {rules.join(QStringLiteral(", "))}}};
    }
    m_rows->setRows(rows);
    if (!rows.isEmpty()) m_table->selectRow(0);
    QString status = list->matched > m_payments.size()
                         ? tr("The newest %1 of %2 payments").arg(feed::countText(m_payments.size()), feed::countText(list->matched))
                         : tr("Payments: %1").arg(feed::countText(list->matched));
    if (!list->complete_until.exact())
        status += u'\n' + feed::localized(view::incomplete_text(list->complete_until, feed::readerOf(m_context).zone));
    m_status->setText(status);
    showSelected();
}

const summary::AssessedPayment* AssessedWindow::selected() const {
    const auto index = static_cast<std::size_t>(m_rows->given(m_table->currentIndex().row()));
    return index < m_payments.size() ? &m_payments[index] : nullptr;
}

void AssessedWindow::showSelected() {
    const auto* payment = selected();
    if (!payment) return feed::allow(m_open, tr("Select a payment."));
    const bool opens = !payment->xid.empty() || m_result == summary::RiskResult::in_review || m_result == summary::RiskResult::released;
    feed::allow(m_open, opens ? QString() : tr("The risk rules held or rejected this payment."));
}

void AssessedWindow::openSelected() {
    const auto* payment = selected();
    if (!payment) return;
    close();  // The window is deleted later.
    if (m_result == summary::RiskResult::in_review) return m_context.navigator->run(QStringLiteral("desk.review"));
    if (!payment->xid.empty()) return m_context.navigator->openPayment(QStringLiteral("desk"), payment->xid);
    m_context.navigator->openFiltered(QStringLiteral("watch"), feed::exact("verdict:review" + report::day_term("ref", payment->reference)));
}

}  // namespace indoubt::console::watch
