// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_page.h"

#include <QSplitter>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/money/account_bar.h"
#include "places/money/accounts_model.h"
#include "places/money/activity_pane.h"
#include "places/money/commitments_pane.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/reachability.h"

namespace indoubt::console::money {

AccountPage::AccountPage(const feed::Context& context, QWidget* parent)
    : Surface(parent),
      m_context(context),
      m_name(widgets::elidedLabel("customerName", theme::TextRole::Title, widgets::Ink::Text, this)),
      m_number(widgets::elidedLabel("accountNumber", theme::TextRole::Body, widgets::Ink::Muted, this)),
      m_balance(widgets::elidedLabel("customerBalance", theme::TextRole::Parties, widgets::Ink::Text, this)),
      m_reserved(widgets::elidedLabel("accountReserved", theme::TextRole::Body, widgets::Ink::Text, this)),
      m_controls(new AccountBar(context, this)),
      m_commitments(new CommitmentsPane(context, this)),
      m_activity(new ActivityPane(context, this)) {
    setObjectName(QStringLiteral("accountPage"));
    setMinimumWidth(540);  // the activity without its counterparties
    auto* texts = theme::padded<QVBoxLayout>(nullptr, {theme::grid::pad, 10, theme::grid::pad, 8}, 4);
    for (widgets::ElidedLabel* label : {m_name, m_number, m_balance}) texts->addWidget(label);
    auto* lists = widgets::splitter(Qt::Vertical, "accountLists", {m_commitments, m_activity}, {132, 360}, this);
    lists->setStretchFactor(1, 1);
    lists->setChildrenCollapsible(false);
    auto* lines = theme::tight<QVBoxLayout>(this);
    lines->addLayout(texts);
    lines->addWidget(m_controls);
    auto* below = new QVBoxLayout;  // This text comes and goes, so it must not move the buttons.
    below->setContentsMargins(theme::grid::pad, 0, theme::grid::pad, 8);
    below->addWidget(m_reserved);
    lines->addLayout(below);
    lines->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    lines->addWidget(lists, 1);
    connect(m_commitments, &CommitmentsPane::loanActivated, this, &AccountPage::loanActivated);
    connect(m_commitments, &CommitmentsPane::reservedChanged, this, &AccountPage::showBalance);
    // The selected node also changes without the account, so it is read only here.
    connect(context.selection, &feed::Selection::accountChanged, this, &AccountPage::select);
    select();
}

void AccountPage::select() {
    m_account = {m_context.selection->node(), m_context.selection->account().toStdString()};
    setVisible(!m_account.name.empty());
    refresh();
    emit accountChanged();
}

QList<QWidget*> AccountPage::regions() const {
    return m_account.name.empty() ? QList<QWidget*>() : m_commitments->regions() + m_activity->regions();
}

void AccountPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void AccountPage::refresh() {
    m_controls->show(m_context.feed->view().account(m_account.node, m_account.name));
    if (m_account.name.empty() || !isVisible()) return;
    m_commitments->refresh(m_account);
    m_activity->refresh(m_account);
    showBalance();
}

void AccountPage::showBalance() {
    const view::View& view = m_context.feed->view();
    const auto row = view.account(m_account.node, m_account.name);
    const QString number = feed::accountText(m_account.name, *m_context.session), bank = feed::nodeTitle(view, m_account.node);
    const QString holder = row ? holderText(*row) : QString();
    m_name->setText(holder.isEmpty() ? number : holder);
    m_number->setText(holder.isEmpty() ? bank : number + QStringLiteral("  ·  ") + bank);
    const base::Amount reserved = m_commitments->reserved();
    m_reserved->setVisible(reserved.minor != 0);
    m_reserved->setText(tr("%1 is reserved for card payments, and was already deducted from the balance.")
                            .arg(feed::amountText(reserved.minor, reserved.currency)));
    if (!row || row->unopened || view::is_unreachable(view, m_account.node))
        return m_balance->setText(view::is_external(view, m_account.node) ? tr("The balance is kept outside Indoubt.")
                                                                          : tr("The balance is unknown."));
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, row->currency); };
    const QString balance = tr("Balance %1, on hold %2").arg(amount(row->posted_minor), amount(row->held_minor));
    if (row->state == events::AccountState::frozen) return m_balance->setText(tr("Frozen. %1").arg(balance));
    m_balance->setText(events::has_floor(row->kind) ? tr("%1, available %2").arg(balance, amount(row->available_minor())) : balance);
}

}  // namespace indoubt::console::money
