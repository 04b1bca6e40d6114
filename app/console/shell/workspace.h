// SPDX-License-Identifier: GPL-3.0-or-later
// The widgets of the window (band, rail, places, time bar, palette, notices) and the navigation between the places. It is built again for
// each language. The widgets are children of the window, which deletes them after this object.
#pragma once
#include <memory>

#include "shell/frame/action_notice.h"
#include "shell/startup/cluster_connection.h"
#include "ui/widgets/fwd.h"

class QMainWindow;
class QStackedWidget;

namespace indoubt::console::shell {

class AccountProvider;
class ClusterStatus;
class CommandProvider;
class FirstRun;
class FirstSteps;
class LayoutKeeper;
class NearMatchProvider;
class PaymentProvider;
class PlaceStack;
class TimeBarLink;

class Workspace : public QObject {
    Q_OBJECT
  public:
    Workspace(Parts& parts, ClusterConnection& cluster, QMainWindow* window);
    ~Workspace() override;

    QWidget* window() const { return m_notice->window(); }
    widgets::EnvironmentBand* band() const { return m_band; }
    widgets::CommandPalette* palette() const { return m_palette; }
    ActionNotice* notice() const { return m_notice; }
    PlaceStack* places() const { return m_places; }
    FirstRun* firstRun() const { return m_firstRun; }
    FirstSteps* firstSteps() const { return m_firstSteps; }
    TimeBarLink* timeLink() const { return m_timeLink; }
    QStringList placeIds() const { return m_placeIds; }  // in the order of their shortcuts, including a hidden Lab

    void showCluster();
    void openPlace(const QString& id);
    void openStartPlace();
    void saveLayout();
    void restoreLayout();
    void restoreTornOff();

  private:
    QWidget* buildBody(imports::FileRun& file, ClusterConnection& cluster);
    bool offers(const QString& place) const;
    void buildPalette(QMainWindow* window);
    void buildNotices(QWidget* room);
    void connectNavigator();
    void showStartPage();
    QString startPlace() const;

    feed::Context m_context;
    const ClusterConnection& m_cluster;
    widgets::EnvironmentBand* m_band;
    QStackedWidget* m_front;  // the start page or the body
    StartPage* m_startPage;
    QWidget* m_body = nullptr;
    widgets::Rail* m_rail = nullptr;
    PlaceStack* m_places = nullptr;
    QStringList m_placeIds;
    FirstRun* m_firstRun = nullptr;
    FirstSteps* m_firstSteps = nullptr;
    widgets::TimeBar* m_timeBar;
    TimeBarLink* m_timeLink;
    widgets::CommandPalette* m_palette = nullptr;
    std::unique_ptr<PaymentProvider> m_payments;
    std::unique_ptr<AccountProvider> m_accounts;
    std::unique_ptr<CommandProvider> m_commands;
    std::unique_ptr<NearMatchProvider> m_nearMatches;
    ActionNotice* m_notice = nullptr;
    ClusterStatus* m_status;
    LayoutKeeper* m_layout;
};

}  // namespace indoubt::console::shell
