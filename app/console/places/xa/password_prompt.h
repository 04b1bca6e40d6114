// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for the password of an attached server that has none in a file. After "Not now" it does not ask for that server again by itself.
#pragma once
#include <QObject>
#include <QPointer>
#include <set>

#include "places/xa/monitor.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::xa {

class PasswordPrompt : public QObject {
    Q_OBJECT
  public:
    PasswordPrompt(Monitor& monitor, QWidget* window);
    void askAgain(const std::string& uri);

  private:
    void askIfWanted();
    void ask(const databases::AttachedServer& server, const QString& whose, const QString& refused);

    Monitor& m_monitor;
    QWidget* m_window;
    std::set<std::string> m_postponed;  // URIs
    QPointer<widgets::DialogFrame> m_dialog;
};

}  // namespace indoubt::console::xa
