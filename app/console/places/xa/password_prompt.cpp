// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/password_prompt.h"

#include <QApplication>
#include <QInputDialog>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/typed_text.h"
#include "xa/databases/typed_passwords.h"

namespace indoubt::console::xa {

using databases::TypedPasswords;

PasswordPrompt::PasswordPrompt(Monitor& monitor, QWidget* window) : QObject(window), m_monitor(monitor), m_window(window) {
    connect(&monitor, &Monitor::changed, this, &PasswordPrompt::askIfWanted);
}

void PasswordPrompt::askAgain(const std::string& uri) {
    m_postponed.erase(uri);
    askIfWanted();
}

void PasswordPrompt::askIfWanted() {
    if (m_dialog || QApplication::activeModalWidget() || !m_monitor.snapshot()) return;
    for (const auto& wanted : TypedPasswords::here().wanted())
        for (const auto& server : m_monitor.snapshot()->servers)
            if (server.attached.uri == wanted.uri && !m_postponed.contains(wanted.uri))
                return ask(server.attached, feed::qs(wanted.whose), feed::localized(wanted.refused));
}

void PasswordPrompt::ask(const databases::AttachedServer& server, const QString& whose, const QString& refused) {
    m_dialog = new QInputDialog(m_window);
    m_dialog->setObjectName(QStringLiteral("databasePassword"));
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    m_dialog->setWindowTitle(widgets::titleText(tr("Password for %1").arg(feed::qs(server.name))));
    m_dialog->setTextEchoMode(QLineEdit::Password);
    const QString question = tr("Enter the password for %1.\nIt is kept in memory only.").arg(whose);
    m_dialog->setLabelText(widgets::buttonText(refused.isEmpty() ? question : refused + QStringLiteral("\n\n") + question));
    m_dialog->setOkButtonText(tr("Connect"));
    m_dialog->setCancelButtonText(tr("Not now"));
    connect(m_dialog, &QInputDialog::textValueSelected, this, [this, uri = server.uri](const QString& typed) {
        TypedPasswords::here().give(uri, typed.toStdString());
        m_monitor.refresh();
    });
    connect(m_dialog, &QDialog::rejected, this, [this, uri = server.uri] { m_postponed.insert(uri); });
    m_dialog->open();
}

}  // namespace indoubt::console::xa
