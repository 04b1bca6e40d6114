// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/time_bar.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>
#include <QStyleOptionButton>
#include <QToolTip>
#include <cmath>
#include <optional>
#include <utility>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/paths.h"
#include "ui/theme/strokes.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

// Activity bars with marks above, ticks below, the head over all. A slider to the keyboard and to assistive technology.
class TimeStrip : public QWidget {
    Q_OBJECT
  public:
    explicit TimeStrip(TimeBar* parent) : QWidget(parent) {
        setObjectName(QStringLiteral("timebar.strip"));
        setAccessibleName(tr("Point in time"));
        setFocusPolicy(Qt::TabFocus);
        setProperty("indoubtRing", true);
        setMouseTracking(true);
        describe(this, QAccessible::Slider);
    }
    QList<float> heights;
    QList<TimeMark> marks;
    QList<TimeTick> ticks;
    double head = 1;
    std::optional<std::pair<double, double>> span;
    bool grabbed() const { return m_grabbed != nullptr; }
    static constexpr int margin = 16;  // half a tick's label and the head's grip
    int bars() const { return std::max(1, (width() - 2 * margin) / 3); }

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const theme::Tokens& t = theme::tokensOf(this);
        const int base = height() - 13;
        p.fillRect(QRect(margin, base, width() - 2 * margin, 1), t.border);
        const int count = static_cast<int>(heights.size());
        const double pitch = count == 0 ? 3 : std::max(3.0, static_cast<double>(width() - 2 * margin) / count);
        for (int i = 0; i < count; ++i) {
            const int h = heights[i] <= 0 ? 0 : std::max(1, static_cast<int>(std::lround(heights[i] * 18)));
            if (h > 0) p.fillRect(QRect(margin + static_cast<int>(i * pitch), base - h, 2, h), t.faint);
        }
        if (span) drawSpan(p, t);
        p.setFont(theme::font(TextRole::Axis));
        p.setPen(t.muted);
        // From the right, where "now" stands: a time that would touch its neighbour is left out.
        constexpr double apart = 8;
        double free = width() + apart;
        for (auto tick = ticks.crbegin(); tick != ticks.crend(); ++tick) {
            const double half = theme::tabularWidth(p.font(), tick->label) / 2, x = xOf(tick->at);
            if (x + half + apart > free) continue;
            theme::drawTabular(p, QRectF(x - 30, base + 1, 60, 12), Qt::AlignCenter, tick->label);
            free = x - half;
        }
        for (const TimeMark& mark : marks) {
            const double at = std::round(xOf(mark.at));
            if (mark.until > mark.at) {
                const QRectF outage(at, 9, xOf(mark.until) - at, base - 9);
                p.fillRect(outage, t.border);
                p.fillRect(outage, QBrush(t.text, Qt::BDiagPattern));
            }
            const bool past = mark.glyph == theme::Glyph::Crash;
            p.fillRect(QRectF(at, 9, 1, base - 9), past ? t.muted : t.text);
            theme::paintGlyph(p, mark.glyph, QRectF(at - 4.5, 2, 10, 10), t);
        }
        const double at = std::round(xOf(head));
        p.setRenderHint(QPainter::Antialiasing);
        p.fillPath(theme::polygon({{at - 5, 2}, {at + 5, 2}, {at + 5, 7}, {at + 2, 10}, {at - 2, 10}, {at - 5, 7}}), t.accent);
        p.fillRect(QRectF(at - 1, 8, 2, base - 7), t.accent);
    }
    void mousePressEvent(QMouseEvent* event) override {
        if (event->button() != Qt::LeftButton) return;
        m_grabbed = endAt(event->position().x());
        if (!m_grabbed) emit bar()->scrubbed(fraction(event->position().x()));
    }
    void mouseMoveEvent(QMouseEvent* event) override {
        if (!(event->buttons() & Qt::LeftButton)) return setCursor(endAt(event->position().x()) ? Qt::SizeHorCursor : Qt::ArrowCursor);
        if (!m_grabbed) return emit bar()->scrubbed(fraction(event->position().x()));
        *m_grabbed = fraction(event->position().x());
        update();
    }
    void mouseReleaseEvent(QMouseEvent* event) override {
        if (event->button() != Qt::LeftButton || !m_grabbed) return;
        const bool begin = m_grabbed == &span->first;
        const double to = *std::exchange(m_grabbed, nullptr);
        update();
        emit bar()->spanEndMoved(begin, to);
    }
    void wheelEvent(QWheelEvent* event) override {
        m_turned += event->angleDelta().y();
        constexpr int notch = 120;
        if (std::abs(m_turned) >= notch) emit bar()->zoomed(m_turned > 0 ? 1 : -1);
        m_turned %= notch;
        event->accept();
    }
    void keyPressEvent(QKeyEvent* event) override {
        if (event->key() == Qt::Key_Left)
            emit bar()->stepBackRequested();
        else if (event->key() == Qt::Key_Right)
            emit bar()->stepForwardRequested();
        else
            QWidget::keyPressEvent(event);
    }
    bool event(QEvent* event) override {
        if (event->type() == QEvent::ToolTip) {
            auto* help = static_cast<QHelpEvent*>(event);
            for (const TimeMark& mark : marks)
                if (help->pos().x() > xOf(mark.at) - 6 && help->pos().x() < xOf(std::max(mark.at, mark.until)) + 6) {
                    QToolTip::showText(help->globalPos(), mark.name, this);
                    return true;
                }
            QToolTip::hideText();
            return true;
        }
        return QWidget::event(event);
    }

  private:
    TimeBar* bar() const { return static_cast<TimeBar*>(parentWidget()); }
    // Null: none is near.
    double* endAt(double x) {
        constexpr double near = 7;
        if (!span) return nullptr;
        const double from = std::abs(xOf(std::clamp(span->first, 0.0, 1.0)) - x), until = std::abs(xOf(std::clamp(span->second, 0.0, 1.0)) - x);
        if (std::min(from, until) > near) return nullptr;
        return from < until ? &span->first : &span->second;
    }
    void drawSpan(QPainter& p, const theme::Tokens& t) const {
        const double from = xOf(std::clamp(std::min(span->first, span->second), 0.0, 1.0)), until = xOf(std::clamp(std::max(span->first, span->second), 0.0, 1.0));
        QColor between = t.accent;
        between.setAlphaF(0.18F);
        p.fillRect(QRectF(from, 4, until - from, height() - 17), between);
        for (const double end : {from, until}) {
            p.fillRect(QRectF(end - 1, 4, 2, height() - 17), t.accent);
            p.fillRect(QRectF(end - 3, 12, 6, 9), t.accent);  // where the hand takes it
        }
    }
    double* m_grabbed = nullptr;
    int m_turned = 0;
    double xOf(double part) const { return margin + part * (width() - 2 * margin); }
    double fraction(double px) const { return std::clamp((px - margin) / std::max(1, width() - 2 * margin), 0.0, 1.0); }
};

namespace {

QPushButton* barButton(QPushButton* button, const char* id) {
    button->setObjectName(QStringLiteral("timebar.%1").arg(QLatin1String(id)));
    button->setFocusPolicy(Qt::TabFocus);
    theme::setCompact(button);
    return button;
}

QPushButton* step(TimeBar* bar, const char* id, theme::Glyph glyph, const QString& name) {
    auto* made = barButton(new QPushButton(theme::glyphIcon(glyph), {}, bar), id);
    made->setIconSize({16, 16});
    made->setAccessibleName(name);
    made->setToolTip(name);
    return made;
}

// The pause button carries its key.
class PauseButton : public QPushButton {
  public:
    explicit PauseButton(QWidget* parent) : QPushButton(parent) {}
    QString key;
    // As wide as the longer of its two words: the buttons after it stay where the hand is.
    QSize sizeHint() const override {
        const int hint = key.isEmpty() ? 0 : static_cast<int>(KeyHint::size(key).width()) + 8;
        const QFontMetrics metrics(font());
        return {24 + std::max(metrics.horizontalAdvance(TimeBar::tr("Pause view")), metrics.horizontalAdvance(TimeBar::tr("Resume"))) +
                    hint + 8,
                24};
    }

  protected:
    void paintEvent(QPaintEvent*) override {
        QStyleOptionButton option;
        initStyleOption(&option);
        QPainter p(this);
        style()->drawControl(QStyle::CE_PushButtonBevel, &option, &p, this);
        const theme::Tokens& t = theme::tokensOf(this);
        theme::paintIcon(p, icon(), QRect(7, (height() - 14) / 2, 14, 14), t);
        p.setFont(font());
        p.setPen(t.text);
        p.drawText(QRect(24, 0, width() - 28, height()), Qt::AlignVCenter | Qt::AlignLeft, text());
        if (key.isEmpty()) return;
        const QSizeF size = KeyHint::size(key);
        KeyHint::paint(p, QRectF(width() - size.width() - 7, (height() - size.height()) / 2, size.width(), size.height()), key, t);
    }
};

}  // namespace

TimeBar::TimeBar(QWidget* parent)
    : QWidget(parent),
      m_first(step(this, "first", theme::Glyph::StepFirst, tr("First event"))),
      m_back(step(this, "back", theme::Glyph::StepBack, tr("Previous event"))),
      m_pause(barButton(new PauseButton(this), "pause")),
      m_forward(step(this, "forward", theme::Glyph::StepForward, tr("Next event"))),
      m_last(step(this, "live", theme::Glyph::StepLast, tr("Live"))),
      m_range(barButton(new QPushButton(this), "range")),
      m_report(barButton(new QPushButton(tr("Report"), this), "report")),
      m_strip(new TimeStrip(this)) {
    setFixedHeight(grid::timeBar);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Time"));
    describe(this, QAccessible::ToolBar, [this] {
        QStringList parts{m_past ? accessibleDescription() : tr("Live"), m_past ? m_remark : QString(), m_range->accessibleName(), m_strip->accessibleDescription()};
        parts.removeAll(QString());
        return parts.join(u'\n');
    });
    connect(m_first, &QPushButton::clicked, this, &TimeBar::firstRequested);
    connect(m_back, &QPushButton::clicked, this, &TimeBar::stepBackRequested);
    connect(m_pause, &QPushButton::clicked, this, &TimeBar::pauseToggled);
    connect(m_forward, &QPushButton::clicked, this, &TimeBar::stepForwardRequested);
    connect(m_last, &QPushButton::clicked, this, &TimeBar::liveRequested);
    m_range->setToolTip(tr("Time range of the bar"));
    m_report->setAccessibleName(tr("Time range report"));
    m_report->setToolTip(tr("Report on a time range. Drag either end of the range to adjust it."));
    connect(m_report, &QPushButton::clicked, this, &TimeBar::reportRequested);
    connect(m_range, &QPushButton::clicked, this, [this] { emit rangeRequested(m_range->mapToGlobal(QPoint(0, 0))); });
    m_paused = true;
    setPaused(false);
}

void TimeBar::setPaused(bool paused) {
    if (m_paused == paused) return;
    m_paused = paused;
    m_pause->setText(paused ? tr("Resume") : tr("Pause view"));
    m_pause->setIcon(theme::glyphIcon(paused ? theme::Glyph::Play : theme::Glyph::Pause));
    m_pause->setAccessibleName(m_pause->text());
    place();
    update();
}

void TimeBar::setRange(const QString& text) {
    if (m_range->text() == text) return;
    m_range->setText(text);
    m_range->setAccessibleName(tr("Time range: %1").arg(text));
    place();
}

void TimeBar::setLive() {
    m_past = false;
    setAccessibleDescription({});
    update();
}

void TimeBar::setPast(const QString& time) {
    m_past = true;
    setAccessibleDescription(tr("PAST %1, read-only").arg(time));
    update();
}

void TimeBar::setActivity(const QList<float>& heights) {
    m_strip->heights = heights;
    m_strip->update();
}

void TimeBar::setMarks(const QList<TimeMark>& marks) {
    m_strip->marks = marks;
    QStringList names;
    for (const TimeMark& mark : marks) names << mark.name;
    m_strip->setAccessibleDescription(names.join(QStringLiteral(", ")));
    m_strip->update();
}

QList<TimeTick> TimeBar::ticks() const { return m_strip->ticks; }

void TimeBar::setTicks(const QList<TimeTick>& ticks) {
    m_strip->ticks = ticks;
    m_strip->update();
}

void TimeBar::setHead(double fraction) {
    if (m_strip->head == fraction) return;
    m_strip->head = fraction;
    m_strip->update();
}

void TimeBar::setTime(const QString& time, const QString& zone) {
    if (m_time == time && m_zone == zone) return;
    m_time = time;
    m_zone = zone;
    update(rect().adjusted(width() - timeRoom(), 0, 0, 0));
}

void TimeBar::setRemark(const QString& text) {
    if (m_remark == text) return;
    m_remark = text;
    update();
}

void TimeBar::setSpan(double from, double until) {
    if (m_strip->grabbed()) return;
    m_strip->span = std::pair(from, until);
    m_strip->update();
}

void TimeBar::clearSpan() {
    if (m_strip->grabbed()) return;
    m_strip->span.reset();
    m_strip->update();
}

int TimeBar::activityBars() const { return m_strip->bars(); }

QSize TimeBar::sizeHint() const { return {853, grid::timeBar}; }

namespace {

// Where the time stands: fixed from the right so that a growing strip or remark never moves it.
constexpr int zonedTime = 190, plainTime = 152, remarkRoom = 230, rangeRoom = 64, stripLeast = 60;

QString pastWord() { return TimeBar::tr("PAST, read-only"); }

}  // namespace

int TimeBar::stateRoom() const { return static_cast<int>(theme::tabularWidth(theme::font(TextRole::AxisStrong), pastWord())) + 22; }

int TimeBar::timeRoom() const { return width() >= 1100 ? zonedTime + remarkRoom : m_spared >= KeyAndZone ? plainTime : zonedTime; }

int TimeBar::stripLeft() const {
    constexpr int step = 24 + 4, steps = 4;
    return grid::pad + steps * step + m_pause->sizeHint().width() + 4 + 8 + stateRoom() + 8;
}

int TimeBar::stripRight() const {
    const bool range = m_spared < RangeToo && !m_range->text().isEmpty();
    return width() - timeRoom() - (range ? rangeRoom + 4 : 0) - m_report->sizeHint().width() - 4;
}

void TimeBar::place() {
    for (const Spared spared : {Nothing, KeyAndZone, RangeToo, StripToo}) {
        m_spared = spared;
        static_cast<PauseButton*>(m_pause)->key = spared >= KeyAndZone ? QString() : QStringLiteral("F8");
        if (stripRight() - stripLeft() >= stripLeast) break;
    }
    int x = grid::pad;
    const auto put = [&](QWidget* w, int width) {
        w->setGeometry(x, (height() - 24) / 2, width, 24);
        x += width + 4;
    };
    put(m_first, 24);
    put(m_back, 24);
    put(m_pause, m_pause->sizeHint().width());
    put(m_forward, 24);
    put(m_last, 24);
    const int left = stripLeft(), right = stripRight(), reportRoom = m_report->sizeHint().width();
    m_range->setVisible(m_spared < RangeToo && !m_range->text().isEmpty());
    m_range->setGeometry(right + 4, (height() - 24) / 2, rangeRoom, 24);
    m_report->setGeometry(width() - timeRoom() - reportRoom, (height() - 24) / 2, reportRoom, 24);
    const int before = m_strip->bars();
    m_strip->setVisible(m_spared < StripToo);
    m_strip->setGeometry(left, 1, std::max(stripLeast, right - left), height() - 1);
    if (m_strip->bars() != before) emit rangeResized();
}

void TimeBar::resizeEvent(QResizeEvent*) { place(); }

void TimeBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.panel);
    p.fillRect(QRect(0, 0, width(), 1), t.border);
    if (!m_past) return;
    const int x = m_last->geometry().right() + 13;
    theme::drawPastStrip(p, t, QRectF(x, (height() - 24) / 2, m_strip->x() - x - 8, 24), pastWord());
    const int timeX = width() - timeRoom() + 14;
    theme::drawTabular(p, QRect(timeX, 0, width() - timeX, height()), Qt::AlignVCenter | Qt::AlignLeft, m_time, TextRole::MonoStrong, t.text);
    const int after = timeX + qRound(theme::tabularWidth(p.font(), m_time)) + 8;
    QString zone = m_zone;  // beside a time with its day a narrow window has room for "+01:00" alone, or for none
    while (!zone.isEmpty() && after + theme::tabularWidth(theme::font(TextRole::Small), zone) > width()) zone.truncate(std::max<qsizetype>(zone.lastIndexOf(u' '), 0));
    theme::drawTabular(p, QRectF(after, 0, 110, height()), Qt::AlignVCenter | Qt::AlignLeft, zone, TextRole::Small, t.muted);
    if (width() < 1100) return;
    p.setFont(theme::font(TextRole::SmallStrong));
    p.setPen(t.text);
    const qreal zoneEnd = after + theme::tabularWidth(theme::font(TextRole::Small), m_zone) + 10;
    const QRectF room(zoneEnd, 0, width() - grid::pad - zoneEnd, height());
    theme::drawTabular(p, room, Qt::AlignVCenter | Qt::AlignRight, theme::elidedTabular(p.font(), m_remark, room.width()));
}

}  // namespace indoubt::console::widgets

#include "time_bar.moc"
