// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/new_payees_bar.h"

#include <QHBoxLayout>

#include "feed/actions/may_order.h"
#include "feed/text/wording.h"
#include "places/imports/file_run.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"

namespace indoubt::console::imports {

NewPayeesBar::NewPayeesBar(const feed::Context& context, FileRun& run, QWidget* parent) : QWidget(parent), m_context(context), m_run(run) {
    m_text = widgets::wrappedLabel("file.payees", theme::TextRole::Body, widgets::Ink::Text, this);
    m_button = widgets::namedButton("file.accounts", {}, this, true);
    auto* row = theme::padded<QHBoxLayout>(this, {theme::grid::pad, 6, theme::grid::pad, 6}, 12);
    row->addWidget(m_text, 1);
    row->addWidget(m_button);
    connect(m_button, &QPushButton::clicked, &run, [&run] { run.openPayees(!run.opensPayees()); });
    connect(&run, &FileRun::changed, this, &NewPayeesBar::follow);
    connect(context.session, &feed::Session::personChanged, this, &NewPayeesBar::follow);
    context.commands->add(this, {QStringLiteral("file.accounts"),
                                 tr("Open accounts for new payees of the payment file"),
                                 tr("when the file is paid"),
                                 {},
                                 theme::Glyph::Money,
                                 [&run] { run.openPayees(true); },
                                 [this] {
                                     return isHidden() || m_run.opensPayees()
                                                ? tr("every payee has an account")
                                                : feed::insideSentence(m_context.session->whyNot(&view::Person::accounts));
                                 }});
    follow();
}

QString NewPayeesBar::whereText() const {
    QStringList parts;
    for (const auto& at : m_run.preview()->new_payees)
        parts << tr("%1 at %2", "2 accounts at Banque du Lac")
                     .arg(feed::countText(at.accounts), feed::nodeTitle(m_context.feed->newest(), at.node));
    return parts.join(tr(", ", "2 at Banque du Lac, 1 at Kestrel Pay"));
}

void NewPayeesBar::follow() {
    const bool known = m_run.stage() == Stage::Ready && m_run.preview() && !m_run.preview()->new_payees.empty();
    setVisible(known);
    if (!known) return;
    feed::allow(m_button, m_run.opensPayees() ? QString() : m_context.session->whyNot(&view::Person::accounts),
                tr("The accounts are opened only when you pay"));
    if (m_run.opensPayees()) {
        m_text->setText(tr("These accounts will be opened with a zero balance when you pay: %1.").arg(whereText()));
        m_button->setText(tr("Do not open them"));
        return;
    }
    std::uint64_t accounts = 0;
    for (const auto& at : m_run.preview()->new_payees) accounts += at.accounts;
    m_text->setText(tr("Payees without an account: %1. Payments to them will be rejected.").arg(whereText()));
    m_button->setText(feed::counted(accounts, tr("Open 1 account"), tr("Open %1 accounts")));
}

}  // namespace indoubt::console::imports
