// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline of the selected payment, in the place of Watch's charts.
#pragma once
#include "feed/stream/place.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::console::timeline {
class TimelinePanel;
}

namespace indoubt::console::watch {

class TimelinePreview : public QWidget {
    Q_OBJECT
  public:
    TimelinePreview(const feed::Context& context, QWidget* parent);
    QWidget* canvas() const;

  signals:
    void paymentChanged(const std::shared_ptr<const indoubt::view::TimelineModel>& payment);  // null: none is shown
    void closeRequested();

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    void showSelected();

    feed::Context m_context;
    timeline::TimelinePanel* m_panel;
};

}  // namespace indoubt::console::watch
