// SPDX-License-Identifier: GPL-3.0-or-later
// Watch's running timeline, which can be switched to the charts. It shows the selected payment. Without one, it follows the oldest open
// payment, or else the newest.
#pragma once
#include <QTimer>

#include "feed/stream/place.h"
#include "places/timeline/timeline_panel.h"
#include "ui/widgets/fwd.h"
#include "view/timeline/timeline_model.h"

class QPushButton;
class QStackedLayout;

namespace indoubt::console::watch {

class FlowPane;

class LiveTimeline : public QWidget {
    Q_OBJECT
  public:
    LiveTimeline(const feed::Context& context, QWidget* parent);
    void toggle();
    void refresh();
    QWidget* region() const;  // the diagram or the charts

  signals:
    void paymentChanged(const std::shared_ptr<const indoubt::view::TimelineModel>& payment);  // null: none is shown

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    void makeHead();
    void follow();
    void showHead();

    feed::Context m_context;
    timeline::TimelinePanel* m_panel;
    FlowPane* m_flow;
    QStackedLayout* m_stack;
    widgets::SegmentedControl* m_switch;
    QPushButton* m_reference;
    widgets::Chip* m_follow;
    QTimer m_dwell;  // runs while the followed payment is too new to be replaced
};

}  // namespace indoubt::console::watch
