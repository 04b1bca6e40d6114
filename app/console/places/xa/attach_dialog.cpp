// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/attach_dialog.h"

#include <QComboBox>
#include <QCompleter>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>

#include "feed/text/localized.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "xa/databases/address.h"
#include "xa/databases/attaching.h"
#include "xa/databases/typed_passwords.h"
#include "xa/databases/verified_tls.h"
#include "xa/drill/stuck.h"

namespace indoubt::console::xa {

using databases::Attached;
using databases::AttachedServer;
using databases::TypedPasswords;

AttachDialog::AttachDialog(const QString& environment, QWidget* parent) : DialogFrame(tr("Attach a database server"), parent) {
    setObjectName(QStringLiteral("attachDialog"));
    setMinimumWidth(620);
    addWords(
        tr("Find stuck transactions on a PostgreSQL, MySQL or MariaDB server. Indoubt only reads from the server until you resolve one."));
    const auto field = [this](const char* name, const QString& hint = {}) {
        auto* line = new QLineEdit;
        line->setObjectName(QStringLiteral("attach.") + QLatin1String(name));
        line->setPlaceholderText(hint);
        connect(line, &QLineEdit::textEdited, this, [this] {
            m_allTheSame = {};
            setActButton(tr("Attach"), false);
        });
        return line;
    };
    m_method = addControl(tr("Connect by"), new QComboBox);
    m_method->setObjectName(QStringLiteral("attach.way"));
    m_method->addItems({tr("Address"), tr("PostgreSQL service"), tr("MySQL or MariaDB option file")});
    auto* place = theme::tight<QHBoxLayout>(addControl(tr("Address"), new QWidget), 8);
    place->addWidget(m_address = field("address"), 1);
    place->addWidget(m_choose = widgets::secondaryButton(tr("Browse...")));
    m_group = addControl(tr("Group"), field("group", tr("default: [client] only")));
    beginRow();
    m_name = addControl(tr("Name"), field("name", tr("display name, e.g. pg-prod-01")));
    m_where = addControl(tr("Environment"), new QComboBox);
    m_where->setObjectName(QStringLiteral("attach.environment"));
    endRow();
    for (const auto& [name, word] : {std::pair{"production", tr("production")}, {"test", tr("test")}})
        m_where->addItem(word, QString::fromLatin1(name));
    if (m_where->findData(environment) < 0)
        m_where->addItem(environment == QLatin1String("drill") ? tr("drill") : tr("sandbox"), environment);
    m_where->setCurrentIndex(m_where->findData(environment));
    m_password = addControl(tr("Password"), field("password"));
    m_password->setEchoMode(QLineEdit::Password);
    resultLabel()->setObjectName(QStringLiteral("attach.said"));
    actButton()->setObjectName(QStringLiteral("attach.go"));
    setEnterActs(true);
    m_practise = widgets::withAction(widgets::secondaryButton(tr("Practise on two private servers")), "attach.practise", this,
                                     &AttachDialog::practise);
    addButton(m_practise);
    connect(m_method, &QComboBox::currentIndexChanged, this, &AttachDialog::showMethod);
    connect(m_choose, &QPushButton::clicked, this, [this] {
        if (const QString file = QFileDialog::getOpenFileName(this, tr("Select an option file")); !file.isEmpty()) m_address->setText(file);
    });
    connect(this, &DialogFrame::acted, this, &AttachDialog::attach);
    showMethod();
}

AttachDialog::~AttachDialog() { m_pool.waitForDone(); }

void AttachDialog::showMethod() {
    const int method = m_method->currentIndex();
    m_address->setPlaceholderText(method == Address   ? QStringLiteral("postgresql://ana@db1/orders")
                                  : method == Service ? tr("service name in pg_service.conf")
                                                      : QStringLiteral("~/bank.cnf"));
    m_address->setAccessibleName(method == Address ? tr("Address") : method == Service ? tr("Service") : tr("File"));
    m_address->parentWidget()->parentWidget()->findChild<QLabel*>()->setText(m_address->accessibleName());
    m_choose->setVisible(method == OptionFile);
    m_group->setVisible(method == OptionFile);
    m_password->hide();
    QStringList services;
    if (method == Service)
        for (const auto& name : databases::known_services()) services << QString::fromStdString(name);
    delete m_address->completer();
    if (method == Service) m_address->setCompleter(new QCompleter(services, m_address));
    refuse({});
    setHint(method == Address
                ? tr("Or mysql://ana@db2, or mariadb://ana@db3. Omit the password: it is read from ~/.pgpass or ~/.my.cnf, or "
                     "you are prompted for it.")
            : services.isEmpty() ? tr("The password is read from the same file, or you are prompted for it.")
                                 : tr("Available: %1.").arg(feed::listed(services)));
    fitHeight();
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
    return {m_name->text().trimmed().toStdString(), databases::with_verified_tls(place), m_where->currentData().toString().toStdString()};
}

void AttachDialog::begin(const QString& what) {
    showResult({});
    m_practise->setEnabled(false);
    setBusy(true, what);
}

void AttachDialog::refuse(const QString& why, QWidget* field) {
    m_practise->setEnabled(true);
    setBusy(false);
    setActButton(m_allTheSame.name.empty() ? tr("Attach") : tr("Attach anyway"), false);
    showResult(why, true, field);
}

void AttachDialog::attach() {
    if (m_address->text().trimmed().isEmpty()) return refuse(tr("Specify the server."), m_address);
    const AttachedServer wanted = server();
    if (wanted == m_allTheSame) return keep(wanted);
    m_allTheSame = {};
    auto attached = Attached::read(Attached::file());
    if (!attached) return refuse(feed::localized(attached.error().message));
    const auto others = attached->servers();
    if (const auto added = attached->add(wanted); !added) return refuse(feed::localized(added.error().message));
    // With an empty password the server is also retried at once, because a file may now hold the password, or it was typed earlier.
    if (const auto typed = m_password->text().toStdString(); typed.empty())
        TypedPasswords::here().try_again(wanted.uri);
    else
        TypedPasswords::here().give(wanted.uri, typed);
    begin(tr("Connecting..."));
    m_pool.start([this, wanted, others] {
        auto found = std::make_shared<databases::Candidate>(databases::try_out(wanted, others));
        QMetaObject::invokeMethod(
            this, [this, wanted, found] { judge(wanted, *found); }, Qt::QueuedConnection);
    });
}

void AttachDialog::judge(const AttachedServer& server, const databases::Candidate& found) {
    if (!found.asked.look && found.asked.look.error().code == base::ErrorCode::unauthenticated) {
        m_password->show();
        fitHeight();
        m_password->selectAll();
        const QString why = feed::localized(found.asked.look.error().message);
        if (!m_password->text().isEmpty()) return refuse(tr("The server rejected the password: %1").arg(why), m_password);
        return refuse(
            tr("%1. Enter the password here. It is kept in memory only, until this window closes.").arg(why.left(1).toUpper() + why.mid(1)),
            m_password);
    }
    if (!found.same_as.empty())
        return refuse(
            tr("This server is already attached as %1, which includes all its databases.").arg(QString::fromStdString(found.same_as)),
            m_address);
    QStringList flaws;
    if (!found.asked.look) flaws << tr("Cannot query the server: %1").arg(feed::localized(found.asked.look.error().message));
    for (const auto& remark : found.remarks) flaws << feed::localized(remark);
    if (flaws.isEmpty()) return keep(server);
    m_allTheSame = server;
    refuse(flaws.join(u'\n'));
}

void AttachDialog::keep(const AttachedServer& server) {
    auto attached = Attached::read(Attached::file());
    if (!attached) return refuse(feed::localized(attached.error().message));
    if (const auto added = attached->add(server); !added) return refuse(feed::localized(added.error().message));
    if (const auto written = attached->write(); !written) return refuse(feed::localized(written.error().message));
    m_environment = QString::fromStdString(server.environment);
    accept();
}

void AttachDialog::practise() {
    m_allTheSame = {};
    begin(tr("Starting two private servers with stuck transactions. This takes a few seconds."));
    m_pool.start([this] {
        auto started = std::make_shared<base::Result<std::unique_ptr<drill::Stuck>>>(drill::Stuck::start());
        QMetaObject::invokeMethod(
            this,
            [this, started] {
                if (!*started) return refuse(feed::localized(started->error().message));
                m_practice = std::move(**started);
                if (const auto listed = m_practice->list(); !listed) return refuse(feed::localized(listed.error().message));
                m_environment = QStringLiteral("drill");
                accept();
            },
            Qt::QueuedConnection);
    });
}

}  // namespace indoubt::console::xa
