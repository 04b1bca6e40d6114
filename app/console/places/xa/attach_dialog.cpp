// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/attach_dialog.h"

#include <QComboBox>
#include <QCompleter>
#include <QFileDialog>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include "feed/text/localized.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "xa/databases/address.h"
#include "xa/databases/attaching.h"
#include "xa/databases/typed_passwords.h"
#include "xa/drill/stuck.h"

namespace indoubt::console::xa {

using databases::Attached;
using databases::AttachedServer;
using databases::TypedPasswords;

AttachDialog::AttachDialog(const QString& environment, QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("attachDialog"));
    setWindowTitle(tr("Attach a database server"));
    setMinimumWidth(620);
    auto* lines = theme::padded<QVBoxLayout>(this, {24, 20, 24, 20}, 12);
    lines->addWidget(new widgets::TextLabel(tr("Attach a database server"), theme::TextRole::Title, widgets::Ink::Text, this));
    auto* words = new widgets::TextLabel(
        tr("Find stuck transactions on a PostgreSQL, MySQL or MariaDB server. Indoubt only reads from the server until you resolve one."),
        theme::TextRole::Body, widgets::Ink::Muted, this);
    words->setWordWrap(true);
    lines->addWidget(words);
    const auto field = [this](const char* name) {
        auto* line = new QLineEdit(this);
        line->setObjectName(QStringLiteral("attach.") + QLatin1String(name));
        connect(line, &QLineEdit::textEdited, this, [this] { m_allTheSame = {}; });
        return line;
    };
    m_form = new QFormLayout;
    m_form->setSpacing(10);
    m_method = new QComboBox(this);
    m_method->setObjectName(QStringLiteral("attach.way"));
    m_method->addItems({tr("Address"), tr("PostgreSQL service"), tr("MySQL or MariaDB option file")});
    m_address = field("address");
    m_choose = widgets::secondaryButton(tr("Browse..."), this);
    auto* place = new QHBoxLayout;
    place->addWidget(m_address, 1);
    place->addWidget(m_choose);
    m_group = field("group");
    m_group->setPlaceholderText(tr("default: [client] only"));
    m_name = field("name");
    m_name->setPlaceholderText(tr("display name, e.g. pg-prod-01"));
    m_where = new QComboBox(this);
    m_where->setObjectName(QStringLiteral("attach.environment"));
    for (const auto& [name, word] : {std::pair{"production", tr("production")}, {"test", tr("test")}})
        m_where->addItem(word, QString::fromLatin1(name));
    if (m_where->findData(environment) < 0)
        m_where->addItem(environment == QLatin1String("drill") ? tr("drill") : tr("sandbox"), environment);
    m_where->setCurrentIndex(m_where->findData(environment));
    m_password = field("password");
    m_password->setEchoMode(QLineEdit::Password);
    m_form->addRow(tr("Connect by"), m_method);
    m_form->addRow(tr("Address"), place);
    m_form->addRow(tr("Group"), m_group);
    m_form->addRow(tr("Name"), m_name);
    m_form->addRow(tr("Environment"), m_where);
    m_form->addRow(tr("Password"), m_password);
    lines->addLayout(m_form);
    m_said = widgets::wrappedLabel("attach.said", theme::TextRole::Small, widgets::Ink::Muted, this);
    lines->addWidget(m_said);
    auto* row = new QHBoxLayout;
    auto* drill = widgets::secondaryButton(tr("Practise on two private servers"), this);
    drill->setObjectName(QStringLiteral("attach.practise"));
    auto* cancel = widgets::secondaryButton(tr("Cancel"), this);
    m_go = widgets::primaryButton(tr("Attach"), this);
    m_go->setObjectName(QStringLiteral("attach.go"));
    m_go->setDefault(true);
    row->addWidget(drill);
    row->addStretch();
    row->addWidget(cancel);
    row->addWidget(m_go);
    lines->addLayout(row);
    m_buttons = {drill, m_go};
    connect(m_method, &QComboBox::currentIndexChanged, this, &AttachDialog::showMethod);
    connect(m_choose, &QPushButton::clicked, this, [this] {
        if (const QString file = QFileDialog::getOpenFileName(this, tr("Select an option file")); !file.isEmpty()) m_address->setText(file);
    });
    connect(m_go, &QPushButton::clicked, this, &AttachDialog::attach);
    connect(drill, &QPushButton::clicked, this, &AttachDialog::practise);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    showMethod();
}

AttachDialog::~AttachDialog() { m_pool.waitForDone(); }

void AttachDialog::showMethod() {
    const int method = m_method->currentIndex();
    m_address->setPlaceholderText(method == Address   ? QStringLiteral("postgresql://ana@db1/orders")
                                  : method == Service ? tr("service name in pg_service.conf")
                                                      : QStringLiteral("~/bank.cnf"));
    qobject_cast<QLabel*>(m_form->labelForField(m_form->itemAt(1, QFormLayout::FieldRole)->layout()))
        ->setText(method == Address   ? tr("Address")
                  : method == Service ? tr("Service")
                                      : tr("File"));
    m_choose->setVisible(method == OptionFile);
    m_group->setVisible(method == OptionFile);
    m_form->labelForField(m_group)->setVisible(method == OptionFile);
    m_password->hide();
    m_form->labelForField(m_password)->hide();
    QStringList services;
    if (method == Service)
        for (const auto& name : databases::known_services()) services << QString::fromStdString(name);
    delete m_address->completer();
    if (method == Service) m_address->setCompleter(new QCompleter(services, m_address));
    say(method == Address    ? tr("Or mysql://ana@db2, or mariadb://ana@db3. Omit the password: it is read from ~/.pgpass or ~/.my.cnf, or "
                                     "you are prompted for it.")
        : services.isEmpty() ? tr("The password is read from the same file, or you are prompted for it.")
                             : tr("Available: %1.").arg(feed::listed(services)),
        false);
}

AttachedServer AttachDialog::server() const {
    const QString typed = m_address->text().trimmed();
    std::string place = typed.toStdString();
    if (m_method->currentIndex() == Service)
        place = databases::uri_of_service(place);
    else if (m_method->currentIndex() == OptionFile)
        place =
            databases::uri_of_option_file(typed.startsWith(QLatin1String("~/")) ? QDir::home().filePath(typed.mid(2)).toStdString() : place,
                                          m_group->text().trimmed().toStdString());
    return {m_name->text().trimmed().toStdString(), place, m_where->currentData().toString().toStdString()};
}

void AttachDialog::say(const QString& text, bool busy) {
    m_said->setText(text);
    for (auto* button : m_buttons) button->setEnabled(!busy);
    m_go->setText(m_allTheSame.name.empty() ? tr("Attach") : tr("Attach anyway"));
}

void AttachDialog::attach() {
    if (m_address->text().trimmed().isEmpty()) return say(tr("Specify the server."), false);
    const AttachedServer wanted = server();
    if (wanted == m_allTheSame) return keep(wanted);
    m_allTheSame = {};
    auto attached = Attached::read(Attached::file());
    if (!attached) return say(feed::localized(attached.error().message), false);
    const auto others = attached->servers();
    if (const auto added = attached->add(wanted); !added) return say(feed::localized(added.error().message), false);
    // With an empty password the server is also retried at once, because a file may now hold the password, or it was typed earlier.
    if (const auto typed = m_password->text().toStdString(); typed.empty())
        TypedPasswords::here().try_again(wanted.uri);
    else
        TypedPasswords::here().give(wanted.uri, typed);
    say(tr("Connecting..."), true);
    m_pool.start([this, wanted, others] {
        auto found = std::make_shared<databases::Candidate>(databases::try_out(wanted, others));
        QMetaObject::invokeMethod(
            this, [this, wanted, found] { judge(wanted, *found); }, Qt::QueuedConnection);
    });
}

void AttachDialog::judge(const AttachedServer& server, const databases::Candidate& found) {
    if (!found.asked.look && found.asked.look.error().code == base::ErrorCode::unauthenticated) {
        m_password->show();
        m_form->labelForField(m_password)->show();
        m_password->setFocus();
        m_password->selectAll();
        const QString why = feed::localized(found.asked.look.error().message);
        if (!m_password->text().isEmpty()) return say(tr("The server rejected the password: %1").arg(why), false);
        return say(
            tr("%1. Enter the password here. It is kept in memory only, until this window closes.").arg(why.left(1).toUpper() + why.mid(1)),
            false);
    }
    if (!found.same_as.empty())
        return say(
            tr("This server is already attached as %1, which includes all its databases.").arg(QString::fromStdString(found.same_as)),
            false);
    QStringList flaws;
    if (!found.asked.look) flaws << tr("Cannot query the server: %1").arg(feed::localized(found.asked.look.error().message));
    for (const auto& remark : found.remarks) flaws << feed::localized(remark);
    if (flaws.isEmpty()) return keep(server);
    m_allTheSame = server;
    say(flaws.join(u'\n'), false);
}

void AttachDialog::keep(const AttachedServer& server) {
    auto attached = Attached::read(Attached::file());
    if (!attached) return say(feed::localized(attached.error().message), false);
    if (const auto added = attached->add(server); !added) return say(feed::localized(added.error().message), false);
    if (const auto written = attached->write(); !written) return say(feed::localized(written.error().message), false);
    m_environment = QString::fromStdString(server.environment);
    accept();
}

void AttachDialog::practise() {
    m_allTheSame = {};
    say(tr("Starting two private servers with stuck transactions. This takes a few seconds."), true);
    m_pool.start([this] {
        auto started = std::make_shared<base::Result<std::unique_ptr<drill::Stuck>>>(drill::Stuck::start());
        QMetaObject::invokeMethod(
            this,
            [this, started] {
                if (!*started) return say(feed::localized(started->error().message), false);
                m_practice = std::move(**started);
                if (const auto listed = m_practice->list(); !listed) return say(feed::localized(listed.error().message), false);
                m_environment = QStringLiteral("drill");
                accept();
            },
            Qt::QueuedConnection);
    });
}

}  // namespace indoubt::console::xa
