// SPDX-License-Identifier: GPL-3.0-or-later
// The window. It owns what lasts for the whole run (the shared parts and the cluster connection) and builds the workspace and its commands,
// once for each language. It decides nothing about payments.
#pragma once
#include <QMainWindow>
#include <memory>

#include "shell/dialogs/new_payment_dialog.h"
#include "shell/workspace.h"

namespace indoubt::console::shell {

class CloseGuard;
class GuiStats;
class PaymentEntry;

class MainWindow : public QMainWindow {
    Q_OBJECT
  public:
    explicit MainWindow(const Options& options, QWidget* parent = nullptr);
    ~MainWindow() override;

    const feed::Context& context() const { return m_parts->context; }
    ClusterHost* host() const { return m_cluster->host(); }
    PlaceStack* places() const { return m_workspace->places(); }
    FirstRun* firstRun() const { return m_workspace->firstRun(); }
    GuiStats* guiStats() const { return m_stats; }
    bool live() const { return m_cluster->live(); }
    // Changes the language at once. Texts are translated when widgets are built, so the workspace is built again. The cluster, the events,
    // the selection, the position in time, filters, running traffic and the tour are kept.
    void speak(Language language);
    void closeNow();  // without asking: the session or a signal ends it

  signals:
    void becameLive();
    void databasesReached(const indoubt::console::shell::Options& options);  // see ClusterConnection

  protected:
    void closeEvent(QCloseEvent* event) override;

  private:
    void build(const NewPaymentDialog::Accounts& lastPaid);
    void onStarted();
    // Windows with the property "needsNoCluster" stay open, unless the language changes.
    void removeWorkspace(bool sameLanguage);
    void replaceCluster(const std::function<void()>& replace);
    void switchTo(const Options& options);
    void restartSandbox(const std::string& protocol);
    void chooseLanguage(Language language);

    Language m_language;
    std::unique_ptr<Parts> m_parts;
    GuiStats* m_stats;
    ClusterConnection* m_cluster;
    CloseGuard* m_closeGuard;
    QObjectList m_lasting;  // the children that a change of language keeps
    std::unique_ptr<Workspace> m_workspace;
    PaymentEntry* m_paymentEntry = nullptr;
    bool m_tornOffRestored = false;
};

}  // namespace indoubt::console::shell
