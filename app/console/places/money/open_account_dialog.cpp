// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/open_account_dialog.h"

#include <QLineEdit>
#include <QVBoxLayout>

#include "base/account_number.h"
#include "client/api/open_account.h"
#include "client/api/operator_client.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_dialogs.h"
#include "ui/widgets/controls.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/accounts/external.h"
#include "view/queries/instruments.h"

namespace indoubt::console::money {

using events::AccountKind;
using feed::qs;

OpenAccountDialog::OpenAccountDialog(const feed::Context& context, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(), tr("New account"), parent), m_context(context) {
    setObjectName(QStringLiteral("openAccountDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(640);
    addWords(tr("The account opens with a zero balance. Fund it with a payment, a deposit or a top-up."));
    m_bank = addControl(tr("Bank"), widgets::comboBox("open.bank", tr("Bank"), this));
    for (const auto& node : context.feed->newest().nodes())
        if (!node.coordinator) m_bank->addItem(qs(node.node.name()) + u' ' + qs(node.title), feed::exact(node.node.name()));
    m_kind = widgets::segments("open.kind", tr("Account type"), {tr("Current account"), tr("Wallet")}, this);
    body()->addWidget(m_kind, 0, Qt::AlignLeft);
    beginRow();
    m_number = add(tr("Number"), "open.number");
    m_holder = add(tr("Holder"), "open.holder");
    m_currency = add(tr("Currency or instrument"), "open.currency");
    m_currency->setText(QStringLiteral("EUR"));
    m_currency->setMaximumWidth(160);
    endRow();
    beginRow();
    m_credit = add(tr("Overdraft limit"), "open.credit", false);
    m_ceiling = add(tr("Maximum balance"), "open.ceiling", false);
    m_dayLimit = add(tr("Daily limit"), "open.dayLimit", false);
    endRow();
    for (auto* bound : {m_credit, m_ceiling, m_dayLimit}) bound->setPlaceholderText(tr("none"));
    setActButton(tr("Open account"));
    actButton()->setObjectName(QStringLiteral("open.confirm"));
    connect(m_bank, &QComboBox::currentIndexChanged, this, &OpenAccountDialog::review);
    connect(this, &DialogFrame::acted, this, &OpenAccountDialog::carryOut);
    review();
}

QLineEdit* OpenAccountDialog::add(const QString& label, const char* name, bool required) {
    auto* field = addField(label, required);
    field->setObjectName(QLatin1String(name));
    connect(field, &QLineEdit::textChanged, this, &OpenAccountDialog::review);
    return field;
}

base::Result<events::AccountLine> OpenAccountDialog::wanted() const {
    const auto currency = view::unit_named(m_context.feed->newest(), m_currency->text().toStdString());
    if (!currency) return currency.error();
    const base::AccountName name = view::find_account(m_context.feed->newest(), {m_number->text().trimmed().toStdString()}).name;
    events::AccountLine line{name.number, m_holder->text().simplified().toStdString(), *currency, 0, -1};
    line.bank = name.bank;
    line.kind = m_kind->currentIndex() == 1 ? AccountKind::wallet : AccountKind::current;
    for (const auto& [field, minor] :
         {std::pair{m_credit, &line.floor_minor}, {m_ceiling, &line.ceiling_minor}, {m_dayLimit, &line.day_limit_minor}}) {
        const auto typed = typedMinor(field, *currency, field != m_credit);
        if (!typed) return typed.error();
        *minor = *typed;
    }
    line.floor_minor = -line.floor_minor;
    return line;
}

void OpenAccountDialog::review() {
    if (!m_dayLimit) return;  // the fields are still being made
    if (const auto bank = base::NodeId::parse(m_bank->currentData().toString().toStdString());
        bank && view::is_external(m_context.feed->newest(), *bank))
        return setBlockedWhy(tr("The accounts of %1 are external. Open the account in that service or database.").arg(qs(bank->name())));
    const auto line = wanted();
    setBlockedWhy(line ? QString() : feed::localized(line.error().message));
}

void OpenAccountDialog::carryOut() {
    const auto line = wanted();
    if (!line) return;
    const auto node = base::NodeId::of(m_bank->currentData().toString().toStdString());
    setBusy(true, tr("Opening..."));
    m_context.executor->run(
        this, windowTitle(),
        [node, line = *line, actor = m_context.session->actor()](client::OperatorClient& c) {
            return client::open_account(c, node, line, actor);
        },
        [this, node, line = *line](const base::Result<>& opened) {
            setBusy(false);
            if (!opened.ok()) return setBlockedWhy(feed::errorText(opened.error()));
            m_context.selection->selectAccount(node, feed::exact(line.name()));
            m_context.navigator->say(tr("The account of %1 was opened.").arg(qs(line.holder)));
            accept();
        });
}

}  // namespace indoubt::console::money
