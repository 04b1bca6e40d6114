// SPDX-License-Identifier: GPL-3.0-or-later
// The bar at the foot, 40 px: five buttons, the PAST strip, what happened when, and the time that the console shows.
// It shows and asks; it holds no time of its own. Fractions are positions within the shown range, 0 left, 1 right.
#pragma once
#include <QList>
#include <QString>
#include <QWidget>

#include "ui/theme/glyphs.h"

class QPushButton;

namespace indoubt::console::widgets {

class TimeStrip;

struct TimeMark {
    double at = 0;                           // fraction
    theme::Glyph glyph = theme::Glyph::Crash;  // Crash, Restart, FaultTag, Partition
    QString name;                            // accessible and tool tip: "T crashed 12:04:31"
    double until = 0;                        // fraction; if it is after `at`, the range between them is hatched
};
struct TimeTick {
    double at = 0;
    QString label;  // "12:03", "now"
};

class TimeBar : public QWidget {
    Q_OBJECT
  public:
    explicit TimeBar(QWidget* parent = nullptr);
    void setPaused(bool paused);                      // Pause view | Resume
    void setLive();                                   // no PAST strip, time or remark
    void setPast(const QString& time);                // "12:05:15.004": PAST strip, read only; the time itself stands where it always does
    void setActivity(const QList<float>& heights);    // 0..1, spread over the range, bars 2 + 1
    void setMarks(const QList<TimeMark>& marks);
    void setTicks(const QList<TimeTick>& ticks);
    QList<TimeTick> ticks() const;
    void setHead(double fraction);
    void setTime(const QString& time, const QString& zone);  // "12:04:30.118", "+01:00 local"
    void setRemark(const QString& text);                     // "+1,204 new events"
    void setRange(const QString& text);                      // "15 min": how much time the strip spans
    // A stretch that somebody chooses, for a report: both ends can be dragged. Before setSpan and after clearSpan there is none.
    void setSpan(double from, double until);
    void clearSpan();
    int activityBars() const;                                // how many bars fit now
    QSize sizeHint() const override;

  signals:
    void firstRequested();
    void stepBackRequested();
    void pauseToggled();
    void stepForwardRequested();
    void liveRequested();              // last button, and a click on "now"
    void scrubbed(double fraction);    // while dragging
    void rangeResized();               // activityBars() changed
    void rangeRequested(QPoint at);    // the button that names the range: choose another, below or above this point of the screen
    void zoomed(int direction);        // the wheel over the strip: 1 shows less time, -1 more
    void reportRequested();
    void spanEndMoved(bool begin, double fraction);  // the hand has let go of it; the begin may lie behind the end now

  protected:
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;

  private:
    void place();
    int stateRoom() const;
    int timeRoom() const;              // at the right end, for the time and what stands behind it
    int stripLeft() const;
    int stripRight() const;
    QPushButton *m_first, *m_back, *m_pause, *m_forward, *m_last, *m_range, *m_report;
    TimeStrip* m_strip;
    QString m_time, m_zone, m_remark;
    // What a narrow bar does without, the least needed first: each goes whole, and nothing stands over anything.
    enum Spared { Nothing, KeyAndZone, RangeToo, StripToo } m_spared = Nothing;
    bool m_paused = false, m_past = false;
};

}  // namespace indoubt::console::widgets
