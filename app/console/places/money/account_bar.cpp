// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_bar.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_dialogs.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/labels.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::console::money {

QString settingsText(const view::AccountRow& row) {
    const events::AccountLine line = view::line_of(row);
    if (line == events::AccountLine{line.account, line.holder, line.currency, line.posted_minor}) return {};
    return feed::localized(view::settings_words(line), {{"%1; %2", translatable("%1, %2")}});
}

AccountBar::AccountBar(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    m_words = new widgets::ElidedLabel({}, theme::TextRole::Body, widgets::Ink::Text, this);
    m_words->setObjectName(QStringLiteral("account.settings"));
    m_freeze = widgets::secondaryButton(tr("Freeze..."), this, true);
    m_freeze->setObjectName(QStringLiteral("account.freeze"));
    connect(m_freeze, &QPushButton::clicked, this, &AccountBar::freeze);
    m_change = widgets::secondaryButton(tr("Change account..."), this, true);
    m_change->setObjectName(QStringLiteral("account.change"));
    m_close = widgets::secondaryButton(tr("Close account..."), this, true);
    m_close->setObjectName(QStringLiteral("account.close"));
    connect(m_change, &QPushButton::clicked, this, &AccountBar::change);
    connect(m_close, &QPushButton::clicked, this, &AccountBar::close);
    auto* row = new QHBoxLayout;
    row->setSpacing(6);
    for (QPushButton* button : {m_freeze, m_change, m_close}) row->addWidget(button);
    row->addStretch();
    auto* lines = new QVBoxLayout(this);
    lines->setContentsMargins(theme::grid::pad, 0, theme::grid::pad, 8);
    lines->setSpacing(8);
    lines->addLayout(row);
    lines->addWidget(m_words);
    hide();
}

void AccountBar::show(const std::optional<view::AccountRow>& row) {
    m_row = row;
    setVisible(row.has_value());
    if (row) showAgain();
}

void AccountBar::showAgain() {
    if (!m_row) return;
    const QString off = feed::whyNoOrder(m_context, &view::Person::accounts);
    const bool closed = m_row->state == events::AccountState::closed;
    const bool ofABank = m_row->kind > events::AccountKind::loan;
    const QString words = settingsText(*m_row);
    m_words->setText(words);
    m_words->setVisible(!words.isEmpty());
    const bool frozen = m_row->state == events::AccountState::frozen;
    m_freeze->setText(frozen ? tr("Unfreeze...") : tr("Freeze..."));
    feed::allow(m_freeze,
                !off.isEmpty() ? off
                : closed       ? tr("The account is closed")
                : ofABank      ? tr("An internal account cannot be frozen")
                               : QString(),
                frozen ? tr("Allow payments from and to the account again") : tr("Stop all payments from and to the account"));
    feed::allow(m_change,
                !off.isEmpty() ? off
                : closed       ? tr("The account is closed")
                               : QString(),
                tr("Change the limits and aliases, or allow only credits"));
    feed::allow(m_close,
                !off.isEmpty()            ? off
                : closed                  ? tr("The account is closed")
                : ofABank                 ? tr("An internal account cannot be closed")
                : m_row->posted_minor > 0 ? m_context.session->whyNot(&view::Person::submit)
                                          : QString(),
                tr("Close the account and transfer its balance to another account"));
}

void AccountBar::freeze() {
    if (m_row) (new FreezeAccountDialog(m_context, *m_row, window()))->open();
}

void AccountBar::change() {
    if (m_row) (new ChangeAccountDialog(m_context, *m_row, window()))->open();
}

void AccountBar::close() {
    if (m_row) (new CloseAccountDialog(m_context, *m_row, window()))->open();
}

}  // namespace indoubt::console::money
