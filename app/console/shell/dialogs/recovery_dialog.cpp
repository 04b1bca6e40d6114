// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/recovery_dialog.h"

#include <algorithm>

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

#include "client/api/recovery_calls.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

static QString waitingSums(const rpcs::RecoveryItem& item) {
    QStringList sums;
    for (const auto& [minor, currency] : item.sums) sums << feed::amountText(minor, currency);
    return feed::listed(sums);
}

static int heightOfRows(std::size_t rows) {
    constexpr std::size_t visibleMax = 5;
    return theme::grid::tableHead + static_cast<int>(std::min(rows, visibleMax)) * theme::grid::row + 1;
}

RecoveryDialog::RecoveryDialog(const feed::Context& context, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(), tr("Review the recovery"), parent),
      m_context(context),
      m_items(new widgets::CellsModel({{"item", tr("item"), 170, Qt::AlignLeft, widgets::Tone::Reference},
                                       {"waiting", tr("what waits"), -1},
                                       {"payments", tr("payments"), 90, Qt::AlignRight},
                                       {"total", tr("total"), 150, Qt::AlignRight}},
                                      this)),
      m_payments(new widgets::CellsModel({{"due", tr("due"), 110, Qt::AlignLeft, widgets::Tone::MonoMuted},
                                          {"reference", tr("reference"), -1, Qt::AlignLeft, widgets::Tone::Reference},
                                          {"amount", tr("amount"), 150, Qt::AlignRight}},
                                         this)),
      m_postings(new widgets::CellsModel(
          {{"account", tr("account"), -1, Qt::AlignLeft, widgets::Tone::Reference}, {"amount", tr("amount"), 150, Qt::AlignRight}}, this)),
      m_itemTable(new widgets::DataTable("recoveryItems", tr("What is unproved"), m_items, this)),
      m_paymentTable(new widgets::DataTable("recoveryPayments", tr("Scheduled payments that wait"), m_payments, this)),
      m_postingTable(new widgets::DataTable("recoveryPostings", tr("Postings of the correction"), m_postings, this)),
      m_settleAs(new QComboBox(this)),
      m_summary(addWords(QString())) {
    setObjectName("recoveryDialog");
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(760);
    m_summary->setObjectName("recoverySummary");
    m_paymentTable->setFixedHeight(heightOfRows(5));
    body()->addWidget(m_itemTable);
    m_details = addWords(QString());
    m_details->setObjectName("recoveryDetails");
    body()->addWidget(m_paymentTable);
    m_settleAs->setObjectName("recoverySettleAs");
    m_settleAs->setAccessibleName(tr("How the banks settle the payment"));
    m_settleAs->setPlaceholderText(tr("Choose how the banks settle the payment"));
    m_settleAs->addItems({tr("The banks settle it as paid"), tr("The banks settle it as unpaid")});
    body()->addWidget(m_settleAs);
    body()->addWidget(m_postingTable);
    connect(m_settleAs, &QComboBox::currentIndexChanged, this, &RecoveryDialog::showCorrection);
    m_reason = addField(tr("Reason"));
    m_reason->setObjectName("recoveryReason");
    setSafeButton(tr("Close"));
    connect(m_itemTable->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &RecoveryDialog::showSelected);
    connect(this, &DialogFrame::acted, this, &RecoveryDialog::acceptSelected);
    showItems();
    load();
}

void RecoveryDialog::load(const QString& result) {
    constexpr std::uint64_t rowsMax = 1000;
    setBusy(true, tr("Reading the open items..."));
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client::get_recovery(client, rowsMax); },
        [this, result](const base::Result<rpcs::Recovery>& recovery) {
            setBusy(false);
            m_recovery = recovery ? *recovery : rpcs::Recovery{};
            const QString state = !recovery                  ? feed::errorText(recovery.error())
                                  : m_recovery.items.empty() ? tr("Nothing waits for a review.")
                                                             : tr("What depends on one of these items waits until you accept it.");
            m_summary->setText((state + u' ' + result).trimmed());
            showItems();
        });
}

void RecoveryDialog::showItems() {
    QList<widgets::CellRow> rows;
    for (const rpcs::RecoveryItem& item : m_recovery.items)
        rows << widgets::CellRow{{{item.kind == rpcs::RecoveryItem::Kind::correction ? tr("correction") : feed::qs(item.id)},
                                  {feed::localized(item.waits)},
                                  {item.payment_count == 0 ? QString() : feed::countText(item.payment_count)},
                                  {waitingSums(item)}},
                                 {},
                                 feed::qs(item.id)};
    m_items->setRows(rows);
    m_itemTable->setFixedHeight(heightOfRows(m_recovery.items.size()));
    const bool hasPayments = std::ranges::any_of(m_recovery.items, [](const rpcs::RecoveryItem& item) { return item.payment_count > 0; });
    for (const char* column : {"payments", "total"}) m_itemTable->setColumnHidden(m_itemTable->columnOf(column), !hasPayments);
    m_itemTable->setVisible(!rows.isEmpty());
    m_itemTable->setCurrentIndex(m_items->index(0, 0));
    showSelected();
}

const rpcs::RecoveryItem* RecoveryDialog::selected() const {
    const auto row = static_cast<std::size_t>(m_itemTable->currentIndex().row());
    return row < m_recovery.items.size() ? &m_recovery.items[row] : nullptr;
}

void RecoveryDialog::showSelected() {
    const rpcs::RecoveryItem* item = selected();
    QList<widgets::CellRow> rows;
    if (item) {
        for (const rpcs::WaitingPayment& payment : item->payments)
            rows << widgets::CellRow{
                {{feed::qs(payment.due)}, {feed::qs(payment.reference)}, {feed::amountText(payment.amount_minor, payment.currency)}},
                {},
                feed::qs(payment.key)};
        m_details->setText(tr("Evidence: %1.").arg(feed::localized(item->evidence)) + u'\n' +
                           tr("Before you accept it: %1.").arg(feed::localized(item->advice)));
    }
    m_payments->setRows(rows);
    m_paymentTable->setVisible(!rows.isEmpty());
    m_details->setVisible(item != nullptr);
    m_reason->setEnabled(item != nullptr);
    const bool corrects = item && item->kind == rpcs::RecoveryItem::Kind::correction;
    m_settleAs->setVisible(corrects);
    m_postingTable->setVisible(corrects);
    if (corrects) m_postingTable->setFixedHeight(heightOfRows(std::max(item->if_paid.size(), item->if_unpaid.size())));
    m_settleAs->setCurrentIndex(-1);
    setActButton(corrects ? tr("Book the correction") : tr("Accept the selected item"));
    actButton()->setVisible(item != nullptr);
    showCorrection();
    resize(width(), heightForWidth(width()) > 0 ? heightForWidth(width()) : sizeHint().height());
    if (const int hidden = frameGeometry().bottom() - screen()->availableGeometry().bottom(); isVisible() && hidden > 0)
        move(x(), y() - hidden);
}

events::Outcome RecoveryDialog::settleAs() const {
    const int chosen = m_settleAs->currentIndex();
    return chosen < 0 ? events::Outcome::none : chosen == 0 ? events::Outcome::commit : events::Outcome::abort;
}

void RecoveryDialog::showCorrection() {
    const rpcs::RecoveryItem* item = selected();
    const bool chosen = settleAs() != events::Outcome::none;
    QList<widgets::CellRow> rows;
    if (item && chosen)
        for (const auto& [account, change] : settleAs() == events::Outcome::commit ? item->if_paid : item->if_unpaid)
            rows << widgets::CellRow{{{feed::qs(account)}, {feed::amountText(change.minor, change.currency)}}};
    m_postings->setRows(rows);
    const QString why = item ? m_context.session->whyNot(&view::Person::administer) : QString();
    const bool undecided = item && item->kind == rpcs::RecoveryItem::Kind::correction && !chosen;
    setBlockedWhy(why.isEmpty() && undecided ? tr("Choose paid or unpaid") : why);
}

void RecoveryDialog::acceptSelected() {
    const rpcs::RecoveryItem* item = selected();
    if (!item) return;
    const rpcs::RecoveryAcceptance acceptance{
        {item->id}, m_context.session->actor(), m_reason->text().trimmed().toStdString(), {}, settleAs()};
    setBusy(true, tr("Accepting the item..."));
    m_context.executor->run(
        this, windowTitle(), [acceptance](client::OperatorClient& client) { return client::accept_recovery(client, acceptance); },
        [this, corrects = settleAs() != events::Outcome::none](const base::Result<rpcs::Recovery>& after) {
            load(!after ? feed::errorText(after.error()) : corrects ? tr("The correction is booked.") : QString());
        });
}

}  // namespace indoubt::console::shell
