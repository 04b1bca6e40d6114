// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_bar.h"

#include <QCheckBox>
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

using feed::qs;

QString settingsText(const view::AccountRow& row) {
    events::AccountLine line = view::line_of(row);
    line.alone = false;  // shown by its own switch
    if (line == events::AccountLine{line.account, line.holder, line.currency, line.posted_minor, line.limit_minor}) return {};
    return feed::localized(view::settings_words(line), {{"%1; %2", translatable("%1, %2")}});
}

AccountBar::AccountBar(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    m_alone = new QCheckBox(tr("One debit at a time"), this);
    m_alone->setObjectName(QStringLiteral("alone"));
    connect(m_alone, &QCheckBox::clicked, this, [this](bool on) { order({.alone = on}); });
    m_words = new widgets::ElidedLabel({}, theme::TextRole::Body, widgets::Ink::Muted, this);
    m_words->setObjectName(QStringLiteral("account.settings"));
    m_change = widgets::secondaryButton(tr("Change..."), this, true);
    m_change->setObjectName(QStringLiteral("account.change"));
    m_close = widgets::secondaryButton(tr("Close..."), this, true);
    m_close->setObjectName(QStringLiteral("account.close"));
    connect(m_change, &QPushButton::clicked, this, &AccountBar::change);
    connect(m_close, &QPushButton::clicked, this, &AccountBar::close);
    auto* row = new QHBoxLayout;
    row->addWidget(m_alone);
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
    if (row && !m_setting) showAgain();
}

void AccountBar::showAgain() {
    if (!m_row) return;
    const QString off = feed::whyNoOrder(m_context, &view::Person::accounts);
    const bool closed = m_row->state == events::AccountState::closed;
    const bool ofABank = m_row->kind > events::AccountKind::loan;
    m_alone->setChecked(m_row->alone);
    const QString words = settingsText(*m_row);
    m_words->setText(words);
    m_words->setVisible(!words.isEmpty());
    feed::allow(m_alone, off,
                tr("Each debit waits for the decision on the previous one. If this is off, a debit waits only when its result depends on "
                   "money that is on hold."));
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

void AccountBar::order(const events::AccountSettings& settings) {
    if (!m_row) return;
    client::AccountOrder order;
    order.node = m_row->node;
    order.account = m_row->account;
    order.settings = settings;
    m_context.session->sign(order);
    showAgain();
    m_setting = true;
    setEnabled(false);
    m_context.executor->run(
        this, tr("change the account"), [order](client::OperatorClient& c) { return c.set_account(order); },
        [this](const base::Result<view::AccountRow>& answer) {
            setEnabled(true);
            m_setting = false;
            if (answer.ok() && m_row && m_row->node == answer->node && m_row->account == answer->account)
                m_row = *answer;  // its event may still be on the way
            showAgain();
            if (!answer.ok())
                return m_context.navigator->say(tr("The account was not changed. %1").arg(feed::errorText(answer.error())), true);
            m_context.navigator->say(answer->alone ? tr("%1: one debit at a time.").arg(qs(answer->holder))
                                                   : tr("%1: debits wait only when funds are short.").arg(qs(answer->holder)));
        });
}

void AccountBar::change() {
    if (m_row) (new ChangeAccountDialog(m_context, *m_row, window()))->open();
}

void AccountBar::close() {
    if (m_row) (new CloseAccountDialog(m_context, *m_row, window()))->open();
}

}  // namespace indoubt::console::money
