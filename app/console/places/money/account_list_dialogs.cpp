// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_list_dialogs.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>

#include "base/account_number.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::money {

FirstAccountsDialog::FirstAccountsDialog(const feed::Context& context, QWidget* parent)
    : JobDialog(context, "firstAccounts", tr("Open two accounts"), Scope::OpenCluster, parent) {
    addAccount("payer", tr("First account"));
    addAccount("payee", tr("Second account"));
    m_currency = addLine("currency", tr("Currency"));
    m_currency->setText(QStringLiteral("EUR"));
    m_currency->setMaximumWidth(90);
    setActButton(tr("Open the accounts"), false);
    connect(this, &DialogFrame::acted, this, &FirstAccountsDialog::openAccounts);
}

void FirstAccountsDialog::addAccount(const char* name, const QString& label) {
    constexpr int firstNumber = 1001;
    const int index = static_cast<int>(m_rows.size());
    auto* box = addRow(name, label, new QWidget);
    const Row& row = m_rows.emplace_back(
        Row{new QLineEdit(box), new QLineEdit(QStringLiteral("ACC-%1").arg(firstNumber + index), box), new QComboBox(box)});
    row.holder->setObjectName(box->objectName() + QStringLiteral(".holder"));
    row.holder->setPlaceholderText(tr("name of the holder"));
    row.holder->setAccessibleName(tr("Holder"));
    row.number->setAccessibleName(tr("Number"));
    row.number->setToolTip(tr("An account number or an IBAN"));
    row.bank->setAccessibleName(tr("Bank"));
    if (const auto* shape = context().feed->newest().shape())
        for (const auto& member : shape->members)
            if (shape->participates(member.node) && !shape->has_external_accounts(member.node))
                row.bank->addItem(feed::qs(member.title), feed::exact(member.node.name()));
    row.bank->setCurrentIndex(std::min(index, row.bank->count() - 1));
    auto* line = theme::tight<QHBoxLayout>(box, 8);
    line->addWidget(row.holder, 3);
    line->addWidget(row.number, 2);
    line->addWidget(row.bank, 2);
}

void FirstAccountsDialog::openAccounts() {
    const auto currency = base::Currency::parse(m_currency->text().trimmed().toUpper().toStdString());
    if (!currency) return showResult(feed::errorText(currency.error()), true);
    std::vector<workload::ListedAccount> accounts;
    for (const Row& row : m_rows) {
        const auto node = base::NodeId::parse(row.bank->currentData().toString().toStdString());
        if (!node || typed(row.holder).empty() || typed(row.number).empty())
            return showResult(tr("Each account needs a holder, a number and a bank."), true);
        const base::AccountName name = base::read_account(typed(row.number));
        accounts.push_back(
            {*node, {base::account_number(name.number), row.holder->text().simplified().toStdString(), *currency, 0, -1, name.bank}});
    }
    const auto work = [accounts, actor = context().session->actor()](client::OperatorClient& client) {
        const auto plan = workload::plan_accounts(client, accounts);
        return plan ? workload::open_planned(client, *plan, actor) : plan.error();
    };
    call(tr("Opening..."), work, [this](std::size_t) { accept(); });
}

ImportAccountsDialog::ImportAccountsDialog(const feed::Context& context, QWidget* parent)
    : PreviewedDialog(context, "importAccounts", tr("Import accounts"), Scope::OpenCluster, parent) {
    addFile("file", tr("File"), QStringLiteral("account, holder, bank, currency, balance"));
    addPreview(new widgets::CellsModel({{"account", tr("new account"), 260, Qt::AlignLeft, widgets::Tone::Reference},
                                        {"holder", tr("holder"), -1},
                                        {"bank", tr("bank"), 60},
                                        {"balance", tr("opening balance"), 180, Qt::AlignRight}},
                                       this),
               8, &view::Person::accounts);
    setHint(tr("The file needs the columns account, holder, bank, currency and optionally balance."));
}

void ImportAccountsDialog::preview() {
    const auto plan = [](client::OperatorClient& client, Files& read) { return workload::plan_account_file(client, read.front()); };
    startPreview(nullptr, plan, [this](const workload::AccountPlan& planned) {
        m_plan = planned;
        QList<widgets::CellRow> rows;
        for (const auto& [node, line] : planned.to_open)
            rows << widgets::CellRow{{{feed::qs(line.name())},
                                      {feed::qs(line.holder)},
                                      {feed::qs(node.name())},
                                      {feed::amountText(line.posted_minor, line.currency)}}};
        showRows(rows, rows.isEmpty() ? QString() : tr("Open the accounts"));
        showOutcome(files().front().notes, {}, feed::localized(workload::plan_text(planned)));
    });
}

void ImportAccountsDialog::carryOut() {
    const auto work = [plan = m_plan, actor = context().session->actor()](client::OperatorClient& client) {
        return workload::open_planned(client, plan, actor);
    };
    call(tr("Opening..."), work, [this](std::size_t opened) {
        context().navigator->say(tr("Accounts opened: %1.").arg(feed::countText(opened)));
        accept();
    });
}

}  // namespace indoubt::console::money
