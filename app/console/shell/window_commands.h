// SPDX-License-Identifier: GPL-3.0-or-later
// The commands and keyboard shortcuts that belong to the window as a whole and not to one place.
#pragma once
#include "shell/workspace.h"

namespace indoubt::console::shell {

class FileOpener;
class PaymentEntry;

class WindowCommands : public QObject {
    Q_OBJECT
  public:
    WindowCommands(const feed::Context& context, const ClusterConnection& cluster, Workspace& workspace);  // a child of the workspace
    void addCommands(PaymentEntry* payments, FileOpener* files, Language language);
    void addShortcuts();

  signals:
    void languageChosen(indoubt::console::shell::Language language);

  private:
    struct Visit {
        QString place;
        base::Xid payment;
        friend bool operator==(const Visit&, const Visit&) = default;
    };
    void addApplicationCommands(FileOpener* files, Language language);
    Visit shown() const;
    void remember();
    void revisit(int direction);
    void copyTicket();
    void zoom(int direction);
    void fillScreen();

    feed::Context m_context;
    const ClusterConnection& m_cluster;
    Workspace& m_workspace;
    QList<Visit> m_history;  // for Alt+Left and Alt+Right
    qsizetype m_at = -1;
};

}  // namespace indoubt::console::shell
