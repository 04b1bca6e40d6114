// SPDX-License-Identifier: GPL-3.0-or-later
// The window: band, rail, places, time bar, and what ties them together. It decides nothing about payments.
#pragma once
#include <QMainWindow>
#include <functional>
#include <memory>

#include "client/api/running.h"
#include "shell/startup/cluster_host.h"
#include "shell/dialogs/new_payment_dialog.h"
#include "shell/xa/databases_window.h"
#include "shell/startup/options.h"
#include "shell/startup/parts.h"
#include "ui/theme/glyphs.h"
#include "ui/widgets/fwd.h"

class QStackedWidget;
class QVBoxLayout;

namespace indoubt::console::theme {
class Theme;
}
namespace indoubt::console::shell {

class ClusterCommands;
class CommandProvider;
class FirstRun;
class GuiStats;
class LayoutKeeper;
class PaymentProvider;
class PlaceStack;
class StartPage;
class TimeBarLink;
class Traffic;

class MainWindow : public QMainWindow {
    Q_OBJECT
  public:
    explicit MainWindow(const Options& options, QWidget* parent = nullptr);
    ~MainWindow() override;

    const feed::Context& context() const { return m_parts->context; }
    ClusterHost* host() const { return m_host; }
    PlaceStack* places() const { return m_places; }
    FirstRun* firstRun() const { return m_firstRun; }
    GuiStats* guiStats() const { return m_stats; }
    bool live() const { return m_live; }
    // In another language, at once: texts are made where parts are built, so the parts are built anew. Cluster, events, selection and
    // position in time stay, and so do filters, running traffic and the story.
    void speakOfDatabases();
    void speak(Language language);
    void closeNow();  // without asking: the session or a signal ends it

  signals:
    void becameLive();

  protected:
    void closeEvent(QCloseEvent* event) override;

  private:
    void begin();
    void build();
    void connectParts();
    void addCommands();
    void addDatabaseCommands();
    void connectDatabases();
    void showOtherDatabases();
    void addShortcuts();
    void addPersonMenu();
    void askForPerson();
    void startCluster();
    void offerOrStart();
    void showRunning();
    void watchRunning(const client::Connection& running);
    void showStarting();
    void showStartPage();
    void onStarted();
    void showCluster();
    void nameCluster();
    void chooseLanguage(Language language);
    void showEnvironment();
    void showHealth();
    void nameWindows();
    QString answersText() const;
    void openPlace(const QString& id);
    void newPayment();
    void connectFiles();
    void chooseFile();
    void showFile();
    bool showsFile() const;
    void askToLeaveFile();
    void sayOutcome(const base::Xid& xid);
    void offer(const QString& text, theme::Glyph glyph, const QString& action, std::function<void()> act);
    void copyTicket();
    void zoom(int direction);
    void fillScreen();
    bool leavesInDoubt() const;
    void askToClose();
    void askToLeaveOrders();
    void saveLayout();
    QString startPlace() const;
    void openElsewhere();

    Options m_options;
    DatabasesWindow m_databases;
    std::unique_ptr<Parts> m_parts;
    theme::Theme* m_theme;
    QObjectList m_lasting;                  // children that another language leaves as they are
    std::optional<base::Error> m_failure;   // why there is no cluster
    std::vector<client::Running> m_running;  // the person chooses between these and one more
    ClusterHost* m_host;
    GuiStats* m_stats;
    widgets::EnvironmentBand* m_band = nullptr;
    widgets::AlertBar* m_noContact = nullptr;  // over every place
    widgets::Rail* m_rail = nullptr;
    widgets::TimeBar* m_timeBar = nullptr;
    widgets::CommandPalette* m_palette = nullptr;
    widgets::Notice* m_notice = nullptr;
    NewPaymentDialog::Accounts m_lastPaid;
    std::function<void()> m_offered;        // what the notice's button does
    QStackedWidget* m_front = nullptr;      // start page, or the places
    QWidget* m_body = nullptr;
    StartPage* m_startPage = nullptr;
    PlaceStack* m_places = nullptr;
    TimeBarLink* m_timeLink = nullptr;
    FirstRun* m_firstRun = nullptr;
    Traffic* m_traffic = nullptr;
    LayoutKeeper* m_layout = nullptr;
    std::unique_ptr<PaymentProvider> m_payments;
    std::unique_ptr<CommandProvider> m_commands;
    bool m_live = false, m_closing = false, m_closeSure = false, m_tornOffAgain = false;
};

}  // namespace indoubt::console::shell
