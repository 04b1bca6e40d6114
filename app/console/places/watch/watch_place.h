// SPDX-License-Identifier: GPL-3.0-or-later
// Watch: what is wrong, by cause; how payments flow; the cluster; the live list. Alerts, incidents, rules and an open payment file
// are further pages. The alert bar stands above all of them.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QSplitter;
class QStackedWidget;

namespace indoubt::console::imports {
class FilePage;
class FileRun;
}

namespace indoubt::console::watch {

class Acknowledgements;
class CausesPane;
class ClusterPane;
class DayPage;
class FlowPane;
class ImpactPane;
class IncidentsPage;
class PaymentsPane;
class RulesPage;
class SubscriptionsPage;
class TimelinePreview;

class WatchPlace : public feed::Place {
    Q_OBJECT
  public:
    // `file`: the open payment file; null: none can be opened here. It outlives this place.
    explicit WatchPlace(const feed::Context& context, QWidget* parent = nullptr, imports::FileRun* file = nullptr);
    QString id() const override { return QStringLiteral("watch"); }
    QString title() const override { return tr("Watch"); }
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    QList<QWidget*> regions() const override;
    PaymentsPane* payments() const { return m_payments; }
    QString alerted();  // the key of the cause that the alert bar names now; empty: none that nobody has acknowledged

    bool acknowledged(const view::Cause& cause);

    enum Page { Payments, Alerts, Incidents, Rules, Day, Subscriptions, File };
    void openPage(Page page);
    Page page() const;

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void showAlert();
    void showCalm(int quiet);
    std::vector<view::Cause>::iterator shownFirst(std::vector<view::Cause>& open) const;
    void showPages();
    void fitCauses();
    void arrangeOverview();
    void toggleTimeline();
    QWidget* makeOverview();
    void addRules();
    void addDayCommand();
    void addSubscriptions();
    QWidget* widgetOf(Page page);
    widgets::AlertBar* m_alert;
    widgets::SegmentedControl* m_pages;
    QStackedWidget* m_stack;
    imports::FileRun* m_file;
    imports::FilePage* m_filePage = nullptr;
    CausesPane* m_causes;
    ImpactPane* m_impact;
    QWidget *m_overview, *m_trouble, *m_top;  // the first page, its causes with their impact, and its chart with the map
    QSplitter* m_split;
    IncidentsPage* m_incidents = nullptr;
    FlowPane* m_flow;
    TimelinePreview* m_preview = nullptr;  // created when it is first shown
    ClusterPane* m_cluster;
    PaymentsPane* m_payments;
    RulesPage* m_rules;
    SubscriptionsPage* m_subscriptions = nullptr;
    DayPage* m_day = nullptr;  // created when it is first opened
    Acknowledgements* m_acknowledgements;
    QString m_alerted;
};

}  // namespace indoubt::console::watch
