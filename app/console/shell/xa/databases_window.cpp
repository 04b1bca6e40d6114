// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/xa/databases_window.h"

#include <QApplication>
#include <QFileDialog>
#include <QInputDialog>
#include <QProcess>
#include <QStandardPaths>
#include <algorithm>

#include "feed/text/localized.h"
#include "shell/xa/attach_dialog.h"
#include "ui/widgets/typed_text.h"
#include "xa/databases/decisions.h"
#include "xa/databases/typed_passwords.h"
#include "xa/drill/stuck.h"

namespace indoubt::console::shell {

using databases::Attached;
using databases::AttachedServer;
using databases::TypedPasswords;

namespace {

constexpr int between_looks_ms = 500;

// The one that is asked for or was shown before; else production, or what there is.
QString environmentIn(const std::vector<AttachedServer>& servers, const Options& options, const QString& before) {
    const auto has = [&](const QString& environment) {
        return std::any_of(servers.begin(), servers.end(),
                           [&](const auto& server) { return QString::fromStdString(server.environment) == environment; });
    };
    if (options.environmentGiven) return has(options.environment) ? options.environment : QString();
    if (has(before)) return before;
    if (has(QStringLiteral("production"))) return QStringLiteral("production");
    return servers.empty() ? QString() : QString::fromStdString(servers.front().environment);
}

}  // namespace

DatabasesWindow::DatabasesWindow(QObject* parent) : QObject(parent) { connect(&m_timer, &QTimer::timeout, this, &DatabasesWindow::look); }

bool DatabasesWindow::ready(Options& options, QWidget* window) {
    m_window = window;
    m_timer.stop();
    const auto all = Attached::read(Attached::file());
    QString environment = all ? environmentIn(all->servers(), options, m_environment) : QString();
    if (environment.isEmpty()) {
        AttachDialog dialog(window);
        if (dialog.exec() != QDialog::Accepted) return false;
        environment = dialog.environment();
        if (dialog.practice()) m_practice = dialog.practice();
    }
    options.environment = m_environment = environment;
    m_choosesDirectory |= options.dataDirectory.isEmpty();
    if (m_choosesDirectory)
        options.dataDirectory =
            m_practice && environment == QLatin1String("drill")
                ? QString::fromStdString((m_practice->logs().parent_path() / "indoubt").string())  // goes with its servers
                : QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/indoubt/databases-") +
                      environment;
    m_shown = m_reported = attached();
    m_timer.start(between_looks_ms);
    return true;
}

std::vector<AttachedServer> DatabasesWindow::attached() const {
    const auto all = Attached::read(Attached::file());
    if (!all) return m_reported;  // it is being written, or damaged: nothing is known to have changed
    std::vector<AttachedServer> here;
    for (const auto& server : all->servers())
        if (QString::fromStdString(server.environment) == m_environment) here.push_back(server);
    return here;
}

void DatabasesWindow::look() {
    if (auto now = attached(); now != m_reported) {
        m_reported = std::move(now);
        if (m_reported != m_shown) emit serversChanged(false);
    }
    if (m_question || QApplication::activeModalWidget()) return;
    for (const auto& wanted : TypedPasswords::here().wanted())
        for (const auto& server : m_shown)
            if (server.uri == wanted.uri && !m_notNow.contains(QString::fromStdString(wanted.uri)))
                return ask(server, QString::fromStdString(wanted.whose), feed::localized(wanted.refused));
}

void DatabasesWindow::ask(const AttachedServer& server, const QString& whose, const QString& refused) {
    const QString name = QString::fromStdString(server.name), uri = QString::fromStdString(server.uri);
    m_question = new QInputDialog(m_window);
    m_question->setObjectName(QStringLiteral("databasePassword"));
    m_question->setAttribute(Qt::WA_DeleteOnClose);
    m_question->setWindowTitle(widgets::titleText(tr("Password for %1").arg(name)));
    m_question->setTextEchoMode(QLineEdit::Password);
    m_question->setLabelText((refused.isEmpty() ? QString() : refused + QStringLiteral("\n\n")) +
                             tr("Enter the password for %1.\nIt is kept in memory only.").arg(whose));
    m_question->setOkButtonText(tr("Connect"));
    m_question->setCancelButtonText(tr("Not now"));
    connect(m_question, &QInputDialog::textValueSelected, this,
            [uri](const QString& typed) { TypedPasswords::here().give(uri.toStdString(), typed.toStdString()); });
    connect(m_question, &QDialog::rejected, this, [this, uri, name] {
        m_notNow.insert(uri);
        emit passwordRefused(name);
    });
    m_question->open();
}

QString DatabasesWindow::withoutPassword() const {
    for (const auto& wanted : TypedPasswords::here().wanted())
        for (const auto& server : m_shown)
            if (server.uri == wanted.uri) return QString::fromStdString(server.name);
    return {};
}

void DatabasesWindow::askForPassword() {
    m_notNow.clear();
    look();
}

QString DatabasesWindow::readDecisions(QWidget* window) {
    const QString directory = QFileDialog::getExistingDirectory(window, tr("Select the transaction manager's log directory"));
    if (directory.isEmpty()) return {};
    auto all = Attached::read(Attached::file());
    if (!all) return feed::localized(all.error().message);
    if (const auto found = databases::Decisions::read(directory.toStdString()); !found) return feed::localized(found.error().message);
    all->add_decisions(directory.toStdString());
    if (const auto written = all->write(); !written) return feed::localized(written.error().message);
    return tr("Log added. Its decisions will appear within seconds.");
}

void DatabasesWindow::attachMore(QWidget* window) {
    AttachDialog dialog(window);
    if (dialog.exec() != QDialog::Accepted) return;
    if (dialog.practice()) m_practice = dialog.practice();
    if (dialog.environment() != m_environment) return emit attachedElsewhere(dialog.environment());
    m_reported = attached();
    emit serversChanged(true);
}

QString DatabasesWindow::detach(QWidget* window) {
    QStringList names;
    for (const auto& server : attached()) names << QString::fromStdString(server.name + ", " + server.uri);
    bool chosen = false;
    const QString name = QInputDialog::getItem(window, tr("Detach a database server"),
                                               tr("Select the server to detach. The server is not modified."), names, 0, false, &chosen);
    if (!chosen) return {};
    const std::string called = name.section(u',', 0, 0).toStdString();
    auto all = Attached::read(Attached::file());
    if (!all) return feed::localized(all.error().message);
    const auto before = all->servers();
    if (const auto removed = all->remove(called); !removed) return feed::localized(removed.error().message);
    if (const auto written = all->write(); !written) return feed::localized(written.error().message);
    for (const auto& server : before)
        if (server.name == called) TypedPasswords::here().forget(server.uri);
    m_reported = attached();
    emit serversChanged(true);
    return {};
}

void openDatabases(const QString& environment) {
    QStringList arguments{QStringLiteral("--databases")};
    if (!environment.isEmpty()) arguments << QStringLiteral("--environment") << environment;
    QProcess::startDetached(QCoreApplication::applicationFilePath(), arguments);
}

}  // namespace indoubt::console::shell
