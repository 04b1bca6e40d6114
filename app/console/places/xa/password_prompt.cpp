// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/password_prompt.h"

#include <QApplication>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/questions.h"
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
    const auto give = [this, uri = server.uri](const QString& typed) {
        TypedPasswords::here().give(uri, typed.toStdString());
        m_monitor.refresh();
    };
    m_dialog = widgets::askText(m_window,
                                {.name = "databasePassword",
                                 .title = tr("Password for %1").arg(feed::qs(server.name)),
                                 .words = tr("Enter the password for %1. It is kept in memory only.").arg(whose),
                                 .action = tr("Connect")},
                                {.label = tr("Password"), .password = true}, give);
    m_dialog->setSafeButton(tr("Not now"));
    m_dialog->showResult(refused, true);
    connect(m_dialog, &QDialog::rejected, this, [this, uri = server.uri] { m_postponed.insert(uri); });
}

}  // namespace indoubt::console::xa
