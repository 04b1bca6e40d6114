// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/user_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFormLayout>
#include <QLineEdit>
#include <QRegularExpression>

#include "base/output_file.h"
#include "client/api/sharing.h"
#include "feed/text/wording.h"
#include "shell/admin/left_payments_label.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

namespace {

// The file is checked first, because a token cannot be retrieved later.
base::Result<view::Users> changeUser(client::OperatorClient& client, const view::UserChange& change, const std::string& tokenFile,
                                     bool invites) {
    std::unique_ptr<base::OutputFile> file;
    if (!tokenFile.empty()) {
        auto opened = base::OutputFile::open(tokenFile, {.secret = true, .interactive = true});
        if (!opened) return base::invalid_argument(msg("cannot write %1: %2", tokenFile, opened.error().message));
        file = std::move(*opened);
    }
    const auto token = invites ? client::invite(client, change) : client.change_users(change);
    if (!token) return token.error();
    if (file) {
        file->append(*token + "\n");
        if (const auto written = file->commit(); !written)
            return base::data_loss(msg("the user was saved, but not the token: %1; create a new token", written.error().message));
    }
    // Users who revoke their own token can no longer read the list.
    const auto users = client.people();
    return users ? *users : view::Users{};
}

}  // namespace

QString UserDialog::titleOf(Change change, const view::Person& user) {
    const QString name = feed::qs(user.name);
    if (change == Change::add) return tr("Add a user");
    if (change == Change::set) return tr("Permissions of %1").arg(name);
    return change == Change::token ? tr("Create a new token for %1").arg(name) : tr("Remove %1").arg(name);
}

UserDialog::UserDialog(const feed::Context& context, Change change, const view::Person& user, QWidget* parent)
    : JobDialog(context, "user", titleOf(change, user), Scope::OpenCluster, parent), m_change(change), m_user(user) {
    if (change == Change::token || change == Change::remove)
        form()->addRow(addWords(tr("The user's current token stops working at once.")));
    if (change == Change::remove) addRow("left", {}, new LeftPaymentsLabel(context, {client::Submitter::Kind::user, user.name}, this));
    if (change == Change::add) m_name = addLine("name", tr("Name"), tr("as the audit log will show it"));
    if (change == Change::add || change == Change::set) addPermissions();
    if (change == Change::add || change == Change::token) addFile();
    m_reason = addLine("reason", tr("Reason"), tr("optional"));
    setActButton(change == Change::add     ? tr("Add the user")
                 : change == Change::set   ? tr("Save the permissions")
                 : change == Change::token ? tr("Replace the token")
                                           : tr("Remove the user"));
    connect(this, &DialogFrame::acted, this, &UserDialog::save);
}

void UserDialog::addPermissions() {
    auto* box = new QWidget;
    auto* column = theme::tight<QVBoxLayout>(box, 2);
    const std::initializer_list<std::tuple<view::Permission, const char*, QString>> permissions{
        {&view::Person::resolve, "resolve", tr("resolve: handle stuck payments and force outcomes")},
        {&view::Person::submit, "submit", tr("submit: make and import payments")},
        {&view::Person::accounts, "accounts", tr("accounts: open, change and close accounts")},
        {&view::Person::publish, "publish", tr("publish: read subscriptions to the event feed")},
        {&view::Person::act, "act", tr("act: all of the above, and control nodes, alerts and settlement")},
        {&view::Person::approve, "approve", tr("approve: approve forced outcomes, and review held payments")},
        {&view::Person::administer, "administer", tr("administer: manage users, payment types and risk rules")}};
    for (const auto& [permission, name, text] : permissions) {
        auto* check = new QCheckBox(text);
        check->setObjectName(QStringLiteral("user.") + QLatin1String(name));
        check->setChecked(m_user.*permission);
        column->addWidget(check);
        m_permissions.emplace_back(permission, check);
    }
    addRow("permissions", tr("Permissions"), box);
}

bool UserDialog::invites() const { return m_kind && m_kind->currentData().toBool(); }

void UserDialog::addFile() {
    m_kind = addRow("kind", tr("Give the user"), new QComboBox);
    m_kind->addItem(tr("A token"), false);
    m_kind->setToolTip(tr("An invitation needs a shared cluster. Its owner can share it in Admin, Settings"));
    m_tokenFile = addPath("tokenFile", tr("New file"), Path::NewFile);
    const auto propose = [this] {
        static const QRegularExpression unusual(QStringLiteral("[^\\p{L}\\p{N}]+"));
        QString stem = (m_name ? m_name->text().trimmed() : feed::exact(m_user.name)).replace(unusual, QStringLiteral("-"));
        if (stem.isEmpty()) stem = QStringLiteral("user");
        m_tokenFile->setPlaceholderText(QDir::home().filePath(stem + QLatin1String(invites() ? ".invitation" : ".token")));
    };
    propose();
    if (m_name) connect(m_name, &QLineEdit::textChanged, this, propose);
    connect(m_kind, &QComboBox::currentIndexChanged, this, propose);
    context().executor->run(this, {}, &client::get_sharing, [this](const base::Result<rpcs::Sharing>& sharing) {
        if (!sharing || sharing->address.empty()) return;
        m_kind->insertItem(0, tr("An invitation, which works once, within seven days"), true);
        m_kind->setCurrentIndex(0);
    });
}

void UserDialog::save() {
    view::UserChange change{m_change,      {m_name ? typed(m_name) : m_user.name}, {}, context().session->actor(), typed(m_reason),
                            feed::newKey()};
    for (const auto& [permission, check] : m_permissions) change.person.*permission = check->isChecked();
    std::string file = m_tokenFile ? typedPath(m_tokenFile) : std::string();
    if (change.person.name.empty()) return showResult(tr("Enter the user's name."), true, m_name);
    if (m_tokenFile && file.empty()) file = m_tokenFile->placeholderText().toStdString();
    const QString done = invites() ? tr("The invitation is in %2. Give it only to %1.") : tr("The token of %1 is in %2.");
    call(
        tr("Saving..."),
        [change, file, invitation = invites()](client::OperatorClient& client) { return changeUser(client, change, file, invitation); },
        [this, name = feed::qs(change.person.name), file, done](const view::Users& users) {
            if (users != view::Users{}) context().session->setUsers(users);
            emit saved();
            if (file.empty()) return accept();
            form()->parentWidget()->setEnabled(false);
            showResult(done.arg(name, QDir().absoluteFilePath(feed::exact(file))));
            actButton()->hide();
            setSafeButton(tr("Close"));
            safeButton()->setFocus();
        });
}

}  // namespace indoubt::console::shell
