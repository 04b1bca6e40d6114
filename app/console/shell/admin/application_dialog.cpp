// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/application_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <utility>

#include "base/written_amount.h"
#include "client/api/application_calls.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/admin/left_payments_label.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

QString ApplicationDialog::titleOf(Change change, const rpcs::Application& application) {
    const QString name = feed::qs(application.name);
    if (change == Change::add) return tr("Add an application");
    if (change == Change::set) return tr("Change %1").arg(name);
    return change == Change::token ? tr("Create a new token for %1").arg(name) : tr("Remove %1").arg(name);
}

ApplicationDialog::ApplicationDialog(const feed::Context& context, Change change, rpcs::Application application, QWidget* parent)
    : JobDialog(context, "application", titleOf(change, application), Scope::OpenCluster, parent),
      m_change(change),
      m_application(std::move(application)) {
    if (change == Change::add || change == Change::set)
        addGrant();
    else
        form()->addRow(addWords(tr("The application's current token stops working at once.")));
    if (change == Change::remove)
        addRow("left", {}, new LeftPaymentsLabel(context, {client::Submitter::Kind::application, m_application.name}, this));
    m_reason = addLine("reason", tr("Reason"), tr("optional"));
    setActButton(change == Change::add     ? tr("Add the application")
                 : change == Change::set   ? tr("Save the application")
                 : change == Change::token ? tr("Replace the token")
                                           : tr("Remove the application"));
    connect(this, &DialogFrame::acted, this, &ApplicationDialog::save);
}

void ApplicationDialog::addGrant() {
    if (m_change == Change::add) m_name = addLine("name", tr("Name"), tr("lower-case letters, digits or hyphens"));
    m_role = addRow("role", tr("Role"), new QComboBox);
    m_role->addItems({tr("pays from its accounts"), tr("collects into its accounts")});
    m_role->setCurrentIndex(m_application.role == rpcs::Application::Role::collect ? 1 : 0);
    if (m_name) putSideBySide({m_name, m_role});
    auto* warning = addRow("consent", {}, addWords(tr("It can debit any customer, up to these limits. Their consent is not checked.")));
    m_accounts = addLine("accounts", tr("Accounts"), tr("separated by commas"));
    QStringList accounts;
    for (const std::string& name : client::account_names(m_application)) accounts << feed::exact(name);
    m_accounts->setText(accounts.join(QStringLiteral(", ")));

    m_limit = addLine("limit", tr("Per payment"));
    m_daily = addLine("daily", tr("Per day"));
    m_currency = addLine("currency", tr("Currency"));
    m_currency->setMaxLength(3);
    m_currency->setText(QStringLiteral("EUR"));
    m_rate = addLine("rate", tr("Calls a second"));
    m_rate->setText(QString::number(m_application.rate == 0 ? rpcs::application_rate_default : m_application.rate));
    putSideBySide({m_limit, m_daily, m_currency, m_rate});
    for (const auto& [field, limit] : {std::pair{m_limit, m_application.limit}, std::pair{m_daily, m_application.daily}}) {
        if (limit.currency.empty()) continue;
        field->setText(feed::qs(base::decimal_text(limit.minor, limit.currency.minor_digits())));
        m_currency->setText(feed::qs(limit.currency.code()));
    }
    if (m_name) m_adopt = addRow("adopt", {}, new QCheckBox(tr("Adopt the payments and keys of an earlier application of this name")));

    const auto showRole = [this, warning] {
        setRowVisible(warning, collects());
        for (QLineEdit* field : {m_limit, m_daily}) field->setPlaceholderText(collects() ? QString() : tr("no limit"));
    };
    connect(m_role, &QComboBox::currentIndexChanged, this, showRole);
    showRole();
}

bool ApplicationDialog::collects() const { return m_role->currentIndex() == 1; }

bool ApplicationDialog::readLimit(QLineEdit* field, base::Amount& limit) {
    limit = {};
    if (typed(field).empty()) {
        if (collects()) showResult(tr("An application that collects needs both limits."), true, field);
        return !collects();
    }
    const auto currency = base::Currency::parse(m_currency->text().trimmed().toUpper().toStdString());
    const auto amount = currency ? base::typed_amount(typed(field), *currency) : currency.error();
    if (amount)
        limit = *amount;
    else
        showResult(feed::localized(amount.error().message), true, currency ? field : m_currency);
    return amount.ok();
}

bool ApplicationDialog::readGrant(rpcs::Application& application) {
    const auto wrong = [this](const QString& why, QWidget* field) {
        showResult(why, true, field);
        return false;
    };
    if (m_name) application.name = typed(m_name);
    if (application.name.empty()) return wrong(tr("Enter the application's name."), m_name);
    application.role = collects() ? rpcs::Application::Role::collect : rpcs::Application::Role::pay;
    std::vector<std::string> accounts;
    for (const QString& name : m_accounts->text().split(u','))
        if (!name.trimmed().isEmpty()) accounts.push_back(name.trimmed().toStdString());
    if (accounts.empty()) return wrong(tr("Enter at least one account."), m_accounts);
    client::set_accounts(application, accounts);
    if (!readLimit(m_limit, application.limit) || !readLimit(m_daily, application.daily)) return false;
    application.rate = m_rate->text().trimmed().toUInt();
    return application.rate > 0 || wrong(tr("Enter a whole number of calls a second."), m_rate);
}

void ApplicationDialog::save() {
    rpcs::ApplicationChange change{m_change, m_application, m_adopt && m_adopt->isChecked(), context().session->actor(), typed(m_reason)};
    if (m_role && !readGrant(change.application)) return;
    call(
        tr("Saving..."), [change](client::OperatorClient& client) { return client::change_application(client, change); },
        [this](const rpcs::ChangedApplication& changed) {
            emit saved();
            if (changed.token.empty())
                accept();
            else
                showToken(changed.token);
        });
}

void ApplicationDialog::showToken(const std::string& token) {
    form()->parentWidget()->hide();
    setHeading(tr("Token of %1").arg(m_name ? feed::qs(typed(m_name)) : feed::qs(m_application.name)));
    auto* field = addControl(tr("Token"), new QLineEdit(feed::exact(token)));
    field->setObjectName(QStringLiteral("application.token"));
    field->setReadOnly(true);
    field->setCursorPosition(0);
    showResult(tr("Copy the token now. It cannot be shown again."));
    disconnect(this, &DialogFrame::acted, this, &ApplicationDialog::save);
    setActButton(tr("Copy the token"), false);
    connect(this, &DialogFrame::acted, this, [this, field] {
        widgets::copyText(field->text());
        showResult(tr("The token is on the clipboard."));
    });
    setSafeButton(tr("Close"));
    actButton()->setFocus();
    fitHeight();
}

}  // namespace indoubt::console::shell
