// SPDX-License-Identifier: GPL-3.0-or-later
// What a window of the user's own databases does beside showing them: it starts once there is something to look at, asks for passwords that
// stand in no file, and notices when other servers are attached than it shows. The servers of a practice end with it.
#pragma once
#include <QObject>
#include <QPointer>
#include <QSet>
#include <QTimer>
#include <memory>
#include <vector>

#include "shell/startup/options.h"
#include "xa/databases/attached.h"

class QInputDialog;
class QWidget;

namespace indoubt::drill {
class Stuck;
}

namespace indoubt::console::shell {

class DatabasesWindow : public QObject {
    Q_OBJECT
  public:
    explicit DatabasesWindow(QObject* parent);
    // Chooses the environment, and asks for a server where none is attached. False: nobody has named one.
    bool ready(Options& options, QWidget* window);
    QString readDecisions(QWidget* window);  // of a directory that is asked for; what came of it, empty: nothing was chosen
    void attachMore(QWidget* window);
    QString detach(QWidget* window);                         // one that is chosen; why not, empty: it is done, or nothing was chosen
    bool showsAll() const { return m_reported == m_shown; }  // that are attached now
    QString withoutPassword() const;                         // a server that waits for one; empty: none does
    void askForPassword();                                   // of that one, also if nobody wanted to type it before

  signals:
    // Other servers are attached now than this window shows: those that it had are shown when it begins anew. `here`: by its own user.
    void serversChanged(bool here);
    void attachedElsewhere(const QString& environment);  // one window shows one environment
    void passwordRefused(const QString& server);         // nobody wants to type it now

  private:
    std::vector<databases::AttachedServer> attached() const;  // in this window's environment
    void look();
    void ask(const databases::AttachedServer& server, const QString& whose, const QString& refused);

    QWidget* m_window = nullptr;
    QString m_environment;
    bool m_choosesDirectory = false;
    std::vector<databases::AttachedServer> m_shown, m_reported;
    QSet<QString> m_notNow;  // URIs whose password nobody wanted to type
    QPointer<QInputDialog> m_question;
    QTimer m_timer{this};
    std::shared_ptr<drill::Stuck> m_practice;
};

void openDatabases(const QString& environment = {});  // a window of its own, beside this one

}  // namespace indoubt::console::shell
