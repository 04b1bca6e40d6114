// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_bar.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_dialogs.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::console::money {

QString settingsText(const view::AccountRow& row) {
    const events::AccountLine line = view::line_of(row);
    if (line == events::AccountLine{line.account, line.holder, line.currency, line.posted_minor}) return {};
    return feed::localized(view::settings_words(line), {{"%1; %2", translatable("%1, %2")}});
}

template <class Dialog>
QPushButton* AccountBar::addButton(const char* name, const QString& text) {
    auto* button = widgets::namedButton(name, text, this, true);
    connect(button, &QPushButton::clicked, this, [this] {
        if (m_row) (new Dialog(m_context, *m_row, window()))->open();
    });
    return button;
}

AccountBar::AccountBar(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    m_words = widgets::elidedLabel("account.settings", theme::TextRole::Body, widgets::Ink::Text, this);
    m_freeze = addButton<FreezeAccountDialog>("account.freeze", tr("Freeze..."));
    m_change = addButton<ChangeAccountDialog>("account.change", tr("Change account..."));
    m_close = addButton<CloseAccountDialog>("account.close", tr("Close account..."));
    const auto whyNot = [this] {
        if (m_row) show(m_context.feed->view().account(m_row->node, m_row->account));  // A hidden page is not kept up to date.
        return m_row ? feed::insideSentence(whyNotFreeze()) : tr("no account is selected");
    };
    context.commands->add(this, {QStringLiteral("money.freeze"),
                                 tr("Freeze or unfreeze the selected account..."),
                                 {},
                                 {},
                                 theme::Glyph::Lock,
                                 [this] { m_freeze->click(); },
                                 whyNot});
    auto* row = theme::tight<QHBoxLayout>(nullptr, 6);
    for (QPushButton* button : buttons()) row->addWidget(button);
    row->addStretch();
    auto* lines = theme::padded<QVBoxLayout>(this, {theme::grid::pad, 0, theme::grid::pad, 8}, 8);
    lines->addLayout(row);
    lines->addWidget(m_words);
    hide();
}

void AccountBar::show(const std::optional<view::AccountRow>& row) {
    m_row = row;
    setVisible(row.has_value());
    if (!row) return;
    const QString words = settingsText(*row), off = whyNotChange();
    m_words->setText(words);
    m_words->setVisible(!words.isEmpty());
    const bool frozen = row->state == events::AccountState::frozen;
    m_freeze->setText(frozen ? tr("Unfreeze...") : tr("Freeze..."));
    feed::allow(m_freeze, whyNotFreeze(),
                frozen ? tr("Allow payments from and to the account again") : tr("Stop all payments from and to the account"));
    feed::allow(m_change, off, tr("Change the limits and aliases, or allow only credits"));
    feed::allow(m_close,
                !off.isEmpty()                          ? off
                : row->kind > events::AccountKind::loan ? tr("An internal account cannot be closed")
                : row->posted_minor > 0                 ? m_context.session->whyNot(&view::Person::submit)
                                                        : QString(),
                tr("Close the account and transfer its balance to another account"));
}

QString AccountBar::whyNotChange() const {
    const QString off = feed::whyNoOrder(m_context, &view::Person::accounts);
    return off.isEmpty() && m_row && m_row->state == events::AccountState::closed ? tr("The account is closed") : off;
}

QString AccountBar::whyNotFreeze() const {
    const QString off = whyNotChange();
    return off.isEmpty() && m_row && m_row->kind > events::AccountKind::loan ? tr("An internal account cannot be frozen") : off;
}

}  // namespace indoubt::console::money
