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
    m_words = new widgets::ElidedLabel({}, theme::TextRole::Body, widgets::Ink::Muted, this);
    m_words->setObjectName(QStringLiteral("account.settings"));
    m_change = widgets::secondaryButton(tr("Change account..."), this, true);
    m_change->setObjectName(QStringLiteral("account.change"));
    m_close = widgets::secondaryButton(tr("Close account..."), this, true);
    m_close->setObjectName(QStringLiteral("account.close"));
    connect(m_change, &QPushButton::clicked, this, &AccountBar::change);
    connect(m_close, &QPushButton::clicked, this, &AccountBar::close);
    auto* row = new QHBoxLayout;
    row->addStretch();
    row->addWidget(m_change);
    row->addWidget(m_close);
    auto* lines = new QVBoxLayout(this);
    lines->setContentsMargins(theme::grid::pad, 4, theme::grid::pad, 4);
    lines->setSpacing(4);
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
    feed::allow(m_change,
                !off.isEmpty() ? off
                : closed       ? tr("The account is closed")
                               : QString(),
                tr("Freeze the account or change its limits"));
    feed::allow(m_close,
                !off.isEmpty()            ? off
                : closed                  ? tr("The account is closed")
                : ofABank                 ? tr("An internal account cannot be closed")
                : m_row->posted_minor > 0 ? m_context.session->whyNot(&view::Person::submit)
                                          : QString(),
                tr("Close the account and transfer its balance to another account"));
}

void AccountBar::change() {
    if (m_row) (new ChangeAccountDialog(m_context, *m_row, window()))->open();
}

void AccountBar::close() {
    if (m_row) (new CloseAccountDialog(m_context, *m_row, window()))->open();
}

}  // namespace indoubt::console::money
