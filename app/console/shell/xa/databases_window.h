// SPDX-License-Identifier: GPL-3.0-or-later
// The window of `indoubt --databases`. It opens the decision record for one environment and shows it with xa::Pages. In the background it
// hosts the service for indoubtctl, alerts and reports, or connects to a daemon's. The pages do not depend on that service.
#pragma once
#include <QMainWindow>
#include <QTimer>
#include <memory>
#include <optional>

#include "feed/session/serial_queue.h"
#include "feed/session/session.h"
#include "shell/startup/options.h"

namespace indoubt::drill {
class Stuck;
}
namespace indoubt::console::xa {
class Monitor;
class Pages;
}  // namespace indoubt::console::xa

namespace indoubt::console::shell {

class ClusterHost;

class DatabasesWindow : public QMainWindow {
    Q_OBJECT
  public:
    explicit DatabasesWindow(Options options, QWidget* parent = nullptr);
    ~DatabasesWindow() override;
    xa::Monitor& monitor() const { return *m_monitor; }
    ClusterHost& service() const { return *m_service; }

  private:
    void showEnvironment(const QString& environment);
    QString dataDirectory() const;
    void startService();
    void readPermissions();
    void setReadOnly();
    void showServiceProblem();
    void build();
    QMenu* makeMenu();
    void showShortcuts();
    void attach();

    Options m_options;
    QString m_environment, m_otherEnvironment;
    std::shared_ptr<drill::Stuck> m_practice;  // its servers stop last
    feed::Session m_session;
    std::unique_ptr<xa::Monitor> m_monitor;
    std::unique_ptr<ClusterHost> m_service;
    std::optional<base::Error> m_serviceError;
    xa::Pages* m_pages = nullptr;
    QTimer m_permissionTimer;
    bool m_readingPermissions = false;
    bool m_otherRecord = false;  // the daemon of --connect does not use this window's decision record
    feed::SerialQueue m_calls{"permissions"};
};

void openDatabases(const QString& environment = {}, const client::Connection& daemon = {});  // in a new process

}  // namespace indoubt::console::shell
