// SPDX-License-Identifier: GPL-3.0-or-later
// Watch: the cluster map, a running timeline, the problems and the live list. Alerts, incidents, rules and an open payment file are
// further pages. The banner stands above all of them.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;
class QSplitter;
class QStackedWidget;

namespace indoubt::console::feed {
class RequestReader;
}

namespace indoubt::console::watch {

class Acknowledgements;
class Banner;
class CausesPane;
class ClusterPane;
class DayPage;
class IncidentsPage;
class LiveTimeline;
class PaymentsPane;
class RulesPage;

class WatchPlace : public feed::Place {
    Q_OBJECT
  public:
    explicit WatchPlace(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("watch"); }
    QString title() const override { return tr("Watch"); }
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    QList<QWidget*> regions() const override;
    PaymentsPane* payments() const { return m_payments; }
    QString alerted();  // the key of the cause that the alert bar names now; empty: none that nobody has acknowledged

    bool acknowledged(const view::Cause& cause);

    enum Page { Payments, Alerts, Incidents, Rules, Day };
    void openPage(Page page);
    Page page() const;

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void showAlert();
    void showCalm(int quiet);
    bool showProblem();
    QWidget* makeTabs();
    void showTabs();
    void addOverviewCommands();
    void fitCauses();
    void arrangeOverview();
    QWidget* makeOverview();
    void addRules();
    void addDayCommand();
    QWidget* widgetOf(Page page);
    feed::RequestReader* m_requests;
    Banner* m_alert;
    QPushButton *m_pay, *m_nextSteps;
    widgets::SegmentedControl* m_pages;
    QStackedWidget* m_stack;
    CausesPane* m_causes;
    QWidget *m_overview, *m_top, *m_bottom;  // the first page and its two rows
    QSplitter* m_split;
    IncidentsPage* m_incidents = nullptr;
    LiveTimeline* m_timeline;
    ClusterPane* m_cluster;
    PaymentsPane* m_payments;
    RulesPage* m_rules;
    DayPage* m_day = nullptr;  // created when it is first opened
    Acknowledgements* m_acknowledgements;
    QString m_alerted;
};

}  // namespace indoubt::console::watch
