// SPDX-License-Identifier: GPL-3.0-or-later
// The payment page with its timeline expanded: the same header and diagram, with all events, their details and their bytes. It has its own
// place id so that it can be stored, and moved to a separate window. It shows the selected payment unless it is pinned. Without a
// selection, it follows the cluster (view/queries/followed_payment.h).
#pragma once
#include "feed/stream/place.h"
#include "places/log/event_inspector.h"
#include "places/timeline/timeline_panel.h"
#include "ui/widgets/filter_field.h"
#include "view/filter/filter.h"

class QSplitter;
class QPushButton;

namespace indoubt::console::timeline {

class CostBox;
class PaymentHead;
class FollowUps;

class TimelinePane : public feed::Place {
    Q_OBJECT
  public:
    explicit TimelinePane(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("timeline"); }
    QString title() const override { return tr("Timeline"); }
    void activate() override;
    void deactivate() override;
    bool focusFilter() override;
    QList<QWidget*> regions() const override;

    void showPayment(const base::Xid& xid);
    void setPinned(bool pinned);
    TimelinePanel* panel() const { return m_panel; }

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void registerCommands();
    bool follows() const { return !m_pinned && selection().xid().empty(); }
    void showChosen();
    void refreshHead();
    void showEvent(int index);
    void jump(const events::EventRef& event);
    QWidget* buildBelow();
    void addFilter();
    void filterEvents();
    TimelinePanel* m_panel;
    PaymentHead* m_head;
    FollowUps* m_followUps;
    widgets::FaultChip* m_faults;
    CostBox* m_cost;
    widgets::DataTable* m_table = nullptr;
    widgets::PaneHead *m_tableHead = nullptr, *m_detailHead = nullptr;
    std::unique_ptr<widgets::FilterLanguage> m_language;
    widgets::FilterField* m_field = nullptr;
    view::Filter m_filter;
    log::EventInspector* m_inspector = nullptr;
    QSplitter *m_rows, *m_columns = nullptr, *m_details = nullptr;
    QPushButton *m_pin, *m_follow;
    bool m_pinned = false;
};

}  // namespace indoubt::console::timeline
