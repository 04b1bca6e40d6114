// SPDX-License-Identifier: GPL-3.0-or-later
// A payment's diagram with its toolbar, which has the same controls wherever the diagram is shown.
//
//     auto* panel = new timeline::TimelinePanel(context, timeline::PanelStyle::Embedded, this);
//     panel->showPayment(xid);        // follows the feed, the shared selection of events and the time bar by itself
#pragma once
#include <QWidget>

#include "places/timeline/payment_timeline.h"
#include "places/timeline/timeline_canvas.h"
#include "ui/widgets/column.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::timeline {

class EventsModel;

enum class PanelStyle { Large, Embedded, Preview };  // expanded, on the payment page, and in Watch

class TimelinePanel : public QWidget {
    Q_OBJECT
  public:
    TimelinePanel(const feed::Context& context, PanelStyle style, QWidget* parent = nullptr);
    void showPayment(const base::Xid& xid);
    const base::Xid& xid() const { return m_payment->xid(); }
    PaymentTimeline* payment() const { return m_payment; }
    TimelineCanvas* canvas() const { return m_canvas; }
    widgets::PaneHead* head() const { return m_head; }
    EventsModel* events() const { return m_events; }
    void setFollowsSelection(bool follows);  // pinned panes keep their own event
    void setActive(bool active) { m_payment->setActive(active); }
    void exportDialog();
    void exportTo(const QString& path);  // by suffix: svg, png, pdf, csv; says where it was written, or why not
    QString exportName() const;          // proposed, without an ending
    void copyPicture();

  signals:
    void eventShown(int index);  // chosen here or elsewhere; -1: none

  protected:
    void showEvent(QShowEvent*) override;
    void hideEvent(QHideEvent*) override;
    void resizeEvent(QResizeEvent*) override;

  private:
    void openMenu(QWidget* below);
    void refresh();
    void choose(int event);
    void followSelection();
    QString countsText() const;
    QSize pictureSize() const;
    void paintPicture(QPainter& painter, const theme::Tokens& tokens) const;
    feed::Context m_context;
    PanelStyle m_style;
    PaymentTimeline* m_payment;
    TimelineCanvas* m_canvas;
    EventsModel* m_events;
    widgets::PaneHead* m_head;
    widgets::SegmentedControl* m_axis;
    widgets::ElidedLabel* m_counts;
    bool m_follows = true;
};

widgets::DataTable* makeEventsTable(EventsModel* model, QWidget* parent);
// As DataTable::setWidths, and wider where the numbers, times and causes of a long payment need it.
void setEventsColumns(widgets::DataTable* table, const widgets::Widths& others);

}  // namespace indoubt::console::timeline
