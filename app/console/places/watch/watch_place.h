// SPDX-License-Identifier: GPL-3.0-or-later
// Watch: what is wrong, by cause; how payments flow; the cluster; the live list. Rules are a page of their own, and so is a payment file
// while it is open: chosen beside the alert, which stands above all of them.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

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
class LastIncident;
class PaymentsPane;
class RulesPage;
class SubscriptionsPage;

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

    // What was wrong last, as far as it was seen here: the place that comes after this one goes on with it.
    const LastIncident& lastIncident() const;
    void goOnWith(const LastIncident& last);

    enum Page { Payments, Rules, File, Day, Subscriptions };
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
    FlowPane* m_flow;
    ClusterPane* m_cluster;
    PaymentsPane* m_payments;
    RulesPage* m_rules;
    SubscriptionsPage* m_subscriptions = nullptr;
    DayPage* m_day = nullptr;  // created when it is first opened
    Acknowledgements* m_acknowledgements;
    QString m_alerted;
};

}  // namespace indoubt::console::watch
