// SPDX-License-Identifier: GPL-3.0-or-later
// The attached servers and the directories with transaction managers' logs. Both lists can be changed at any time.
#pragma once
#include <QWidget>
#include <functional>

#include "places/xa/monitor.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::xa {

class FactList;
class PasswordPrompt;

class ServersPage : public QWidget {
    Q_OBJECT
  public:
    ServersPage(Monitor& monitor, QWidget* parent);

  signals:
    void attachRequested();
    void failed(const QString& why);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    void reload();
    void showServers(const recovery::Snapshot& snapshot);
    void showLogs(const databases::Attached& attached);
    void showActions();
    const recovery::ServerStatus* selectedServer() const;
    void confirmDetach();
    void change(const std::function<base::Result<>(databases::Attached&)>& edit, const std::function<void()>& done = {});

    Monitor& m_monitor;
    PasswordPrompt* m_prompt;
    widgets::CellsModel *m_servers, *m_logs;
    widgets::DataTable *m_serverTable, *m_logTable;
    FactList* m_warnings;
    QPushButton *m_password, *m_detach, *m_attach, *m_removeLog, *m_addLog;
};

}  // namespace indoubt::console::xa
