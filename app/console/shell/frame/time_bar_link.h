// SPDX-License-Identifier: GPL-3.0-or-later
// Ties the time bar to the feed: what happened when, where the console stands; and back: pause, step,
// scrub, live. The bar spans what somebody chose, up to all of the history that the cluster has on disk.
#pragma once
#include <QObject>
#include <QTimer>
#include <optional>
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::shell {

class TimeBarLink : public QObject {
    Q_OBJECT
  public:
    TimeBarLink(const feed::Context& context, widgets::TimeBar* bar, QObject* parent);
    // The view is paused or in the past, or a report has a time range to drag. A hidden bar is not updated.
    bool needed() const { return m_context.feed->isPast() || m_spanFrom != 0; }
    // Step by one event, or by the selected payment's own events when `ofPayment`.
    void step(int by);
    // So many minutes up to now; 0: the whole history.
    void setRange(int minutes);
    int range() const { return m_minutes; }
    // A stretch of time with two ends that can be dragged. The bar shows as much time as it needs,
    // and with the end of it again what was chosen.
    void showSpan(std::int64_t fromHlc, std::int64_t untilHlc);
    void endSpan();

  signals:
    void spanChosen(std::int64_t fromHlc, std::int64_t untilHlc);
    void neededChanged();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void redraw();       // activity, marks, ticks: once a second and on jumps
    void tick();         // head, time, remark: ten times a second
    void scrub(double fraction);
    void chooseRange();
    void offerRanges(QPoint at);
    void zoom(int direction);
    void drawActivity();
    void drawMarks();
    void drawTicks();
    void drawSpan();
    QString pastRemark() const;
    void followSteps();
    double fraction(std::int64_t hlc) const { return static_cast<double>(hlc - m_from) / static_cast<double>(m_to - m_from); }
    feed::Context m_context;
    widgets::TimeBar* m_bar;
    QTimer m_tick;
    int m_minutes = 15;
    std::optional<int> m_minutesBefore;  // a span that did not fit has changed it
    std::int64_t m_from = 0, m_to = 1;   // shown range, hlc
    std::int64_t m_spanFrom = 0, m_spanUntil = 0;  // 0: there is none
    events::EventRef m_stepped;          // chosen by the last step
};

}  // namespace indoubt::console::shell
