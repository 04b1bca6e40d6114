// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/timeline_canvas.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>
#include <QWheelEvent>
#include <cmath>

#include "ui/theme/fonts.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"

namespace indoubt::console::timeline {
namespace {

constexpr double zoomStep = 1.25;
constexpr int leastDrag = 4, laneStep = 27;

}  // namespace

TimelineCanvas::TimelineCanvas(QWidget* parent) : QWidget(parent), m_scene(std::make_shared<const Scene>()), m_laneBar(new QScrollBar(Qt::Vertical, this)) {
    setObjectName(QStringLiteral("timelineCanvas"));
    setFocusPolicy(Qt::StrongFocus);
    setProperty("indoubtEnds", true);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Timeline"));
    m_laneBar->hide();
    m_laneBar->setSingleStep(laneStep);
    m_laneBar->setCursor(Qt::ArrowCursor);
    connect(m_laneBar, &QScrollBar::valueChanged, this, [this] { invalidate(); });
    m_motion.setStartValue(0.0);
    m_motion.setEndValue(1.0);
    m_motion.setEasingCurve(QEasingCurve::OutCubic);
    connect(&m_motion, &QVariantAnimation::valueChanged, this, [this] { invalidate(); });
    connect(&m_motion, &QVariantAnimation::finished, this, [this] { invalidate(); });
    if (auto* theme = theme::Theme::installed()) connect(theme, &theme::Theme::changed, this, [this] { invalidate(); });
}

void TimelineCanvas::setScene(ScenePtr scene, const QString& key) {
    const bool other = key != m_key;
    const bool follow = !other && atEnd();
    m_scene = scene ? std::move(scene) : std::make_shared<const Scene>();
    m_key = key;
    if (other) {
        m_marks.clear();
        m_highlight = {};
        m_hover = -1;
        m_laneBar->setValue(0);
        m_fitted = true;
        m_motion.stop();
    } else {
        m_highlight = highlightOf(*m_scene, m_highlight.event);
        if (m_hover >= static_cast<int>(m_scene->events.size())) m_hover = -1;
    }
    if (m_scene->open && !m_scene->events.empty()) m_nowNs = std::max(m_nowNs, m_scene->events.back().hlcNs);
    const double before = m_axis.length(m_window.scale);
    rebuildAxis();
    if (!m_fitted && follow) m_window.offset += std::max(0.0, m_axis.length(m_window.scale) - before);
    clampWindow();
    arrangeLaneBar();
    updateGeometry();
    invalidate();
}

void TimelineCanvas::setNow(qint64 hlcNs) {
    if (hlcNs == m_nowNs) return;
    m_nowNs = hlcNs;
    if (!m_scene->open) return;
    const bool follow = atEnd();
    const double before = m_axis.length(m_window.scale);
    rebuildAxis();
    if (!m_fitted && follow) m_window.offset += std::max(0.0, m_axis.length(m_window.scale) - before);
    clampWindow();
    invalidate();
}

void TimelineCanvas::setCompact(bool compact) {
    m_compact = compact;
    rebuildAxis();
    clampWindow();
    arrangeLaneBar();
    updateGeometry();
    invalidate();
}

void TimelineCanvas::setStory(const Story& story) {
    m_story = story;
    arrangeLaneBar();
    invalidate();
}

void TimelineCanvas::setEmptyText(const QString& text) {
    m_emptyText = text;
    update();
}

void TimelineCanvas::setSelectedEvent(int event) {
    if (event == m_highlight.event) return;
    m_highlight = highlightOf(*m_scene, event);
    if (event >= 0 && static_cast<std::size_t>(event) < m_scene->titles.size()) {
        setAccessibleDescription(
            tr("Event %1 of %2: %3").arg(event + 1).arg(m_scene->events.size()).arg(m_scene->titles[static_cast<std::size_t>(event)]));
        bringIntoView(event);
    } else {
        setAccessibleDescription({});
    }
    update();
}

void TimelineCanvas::setAxisKind(AxisKind kind) {
    if (kind == m_axisKind) return;
    m_previousAxis = m_axis;
    m_previousWindow = m_window;
    m_axisKind = kind;
    rebuildAxis();
    // Another axis has another measure: the whole is shown again, so that nothing is lost from sight.
    m_fitted = true;
    clampWindow();
    const auto* theme = theme::Theme::installed();
    const int duration = theme ? theme->transitionMs() : 0;
    m_motion.stop();
    if (duration > 0 && isVisible() && !m_scene->events.empty()) {
        m_motion.setDuration(duration);
        m_motion.start();
    }
    invalidate();
    emit axisKindChanged(kind);
}

void TimelineCanvas::rebuildAxis() {
    const qint64 now = m_scene->open ? m_nowNs : 0;
    m_axis = axisOf(*m_scene, m_axisKind, now, geometryNow().foldPx(m_scene->stretches.size()));
}

Geometry TimelineCanvas::geometryNow() const {
    // A tour's words stand above the first lane.
    const double words = m_story.regions.empty() ? 0 : 8;
    Geometry g = Geometry::fitting(QSizeF(width(), height() - words), static_cast<int>(m_scene->lanes.size()), m_compact);
    g.size = size();
    g.top += words;
    if (const double over = g.contentHeight() - g.size.height(); over > 0) g.top -= std::min(over, words);  // the last lane's holds before more air above
    if (g.contentHeight() - g.size.height() >= 1) g.size.rwidth() -= m_laneBar->sizeHint().width();
    g.scrollY = m_laneBar->value();
    return g;
}

void TimelineCanvas::arrangeLaneBar() {
    const Geometry g = geometryNow();
    const int left = static_cast<int>(g.size.width()), top = static_cast<int>(g.ruler);
    m_laneBar->setGeometry(left, top, width() - left, height() - top);
    m_laneBar->setRange(0, std::max(0, static_cast<int>(g.contentHeight()) - height()));
    m_laneBar->setPageStep(height() - top);
    m_laneBar->setVisible(m_laneBar->maximum() > 0 && !m_scene->events.empty());
}

Projection TimelineCanvas::projectionNow(const Geometry& g) const {
    Projection p;
    p.axis = &m_axis;
    p.window = m_window;
    p.origin = g.head + g.left;
    p.visibleFrom = g.head;
    p.visibleTo = g.size.width();
    if (m_motion.state() == QAbstractAnimation::Running) {
        p.previous = &m_previousAxis;
        p.previousWindow = m_previousWindow;
        p.progress = m_motion.currentValue().toDouble();
    }
    return p;
}

DiagramFrame TimelineCanvas::frameNow() {
    if (!m_layoutValid) {
        m_geometry = geometryNow();
        m_projection = projectionNow(m_geometry);
        m_layout = layOut(*m_scene, m_projection, m_geometry, m_nowNs);
        m_layoutValid = true;
    }
    return {*m_scene, m_projection, m_geometry, m_layout};
}

void TimelineCanvas::invalidate() {
    m_layoutValid = m_staticValid = false;
    update();
}

void TimelineCanvas::clampWindow() {
    const Geometry g = geometryNow();
    const double fitScale = m_axis.scaleToFit(g.fitWidth());
    if (m_fitted) {
        // A lone event, or a few at once, must not be blown up over the whole width.
        m_window.scale = std::min(fitScale, m_axisKind == AxisKind::Order ? 160.0 : 60'000.0);
        m_window.offset = 0;
        return;
    }
    const double most = m_axisKind == AxisKind::Order ? 2000 : 60'000;
    m_window.scale = std::clamp(m_window.scale, std::min(fitScale * 0.5, most), most);
    const double length = m_axis.length(m_window.scale);
    m_window.offset = std::clamp(m_window.offset, std::min(0.0, -g.fitWidth() * 0.5), std::max(0.0, length - g.fitWidth() * 0.5));
}

bool TimelineCanvas::atEnd() const {
    if (m_fitted || m_scene->events.empty()) return true;
    const Geometry g = geometryNow();
    return m_axis.length(m_window.scale) - m_window.offset <= g.fitWidth() + 24 && m_axis.length(m_window.scale) >= m_window.offset;
}

void TimelineCanvas::zoomBy(double factor, double anchorX) {
    if (m_scene->events.empty()) return;
    const Geometry g = geometryNow();
    const Projection p = projectionNow(g);
    // Anchor by place, not by time: in a fold time runs faster than the eye.
    const double content = anchorX - p.origin + m_window.offset;
    const qint64 time = m_axis.timeAt(content, m_window.scale);
    const Place place = m_axis.at(time);
    const double beside = content - place.x(m_window.scale);
    m_fitted = false;
    m_window.scale *= factor;
    clampWindow();
    m_window.offset = place.x(m_window.scale) + beside - (anchorX - p.origin);
    clampWindow();
    invalidate();
}

void TimelineCanvas::zoomBy(double factor) {
    const Geometry g = geometryNow();
    double anchor = g.head + g.plotWidth() / 2;
    if (m_pointer.x() > g.head && underMouse())
        anchor = m_pointer.x();
    else if (m_highlight.event >= 0) {
        const double at = projectionNow(g).x(m_highlight.event);
        if (at > g.head && at < g.size.width()) anchor = at;
    }
    zoomBy(factor, anchor);
}

void TimelineCanvas::panBy(double px) {
    if (m_scene->events.empty()) return;
    m_fitted = false;
    m_window.offset += px;
    clampWindow();
    invalidate();
}

void TimelineCanvas::fit() {
    m_fitted = true;
    clampWindow();
    invalidate();
}

void TimelineCanvas::stepEvent(int by) {
    const int count = static_cast<int>(m_scene->events.size());
    if (count == 0) return;
    const int next = m_highlight.event < 0 ? (by > 0 ? 0 : count - 1) : std::clamp(m_highlight.event + by, 0, count - 1);
    setSelectedEvent(next);
    emit eventChosen(next);
}

void TimelineCanvas::addMark() {
    if (m_scene->events.empty()) return;
    const Geometry g = geometryNow();
    const Projection p = projectionNow(g);
    qint64 at = 0;
    if (underMouse() && m_pointer.x() > g.head)
        at = m_axis.timeAt(m_pointer.x() - p.origin + m_window.offset, m_window.scale);
    else if (m_highlight.event >= 0)
        at = m_scene->events[static_cast<std::size_t>(m_highlight.event)].hlcNs;
    else
        return;
    const double x = p.at(m_axis.at(at));
    const auto near = std::find_if(m_marks.begin(), m_marks.end(), [&](qint64 ns) { return std::abs(p.at(m_axis.at(ns)) - x) < 6; });
    if (near != m_marks.end())
        m_marks.erase(near);
    else
        m_marks.insert(std::lower_bound(m_marks.begin(), m_marks.end(), at), at);
    update();
}

void TimelineCanvas::bringIntoView(int event) {
    if (m_fitted) return;  // all is in view; before the first layout there is no width to judge by
    const Geometry g = geometryNow();
    const double at = projectionNow(g).x(event);
    if (at >= g.head + 16 && at <= g.size.width() - 16) return;
    m_window.offset += at - (g.head + g.plotWidth() * 0.35);
    m_fitted = false;
    clampWindow();
    invalidate();
}

double TimelineCanvas::x(int event) const { return projectionNow(geometryNow()).x(event); }

QPointF TimelineCanvas::pointOf(int event) const {
    const Geometry g = geometryNow();
    return {projectionNow(g).x(event), g.laneY(m_scene->events[static_cast<std::size_t>(event)].lane)};
}

QSize TimelineCanvas::sizeHint() const {
    const int lanes = std::max<int>(2, static_cast<int>(m_scene->lanes.size()));
    if (m_compact) return {640, 36 + (lanes - 1) * theme::grid::lanePitchDesk + theme::grid::lane + 9};
    return {900, 57 + (lanes - 1) * theme::grid::lanePitchTimeline + theme::grid::lane + 14};
}

QSize TimelineCanvas::minimumSizeHint() const {
    const int lanes = std::clamp<int>(static_cast<int>(m_scene->lanes.size()), 2, 4);
    return {360, (m_compact ? 36 : 57) + (lanes - 1) * theme::grid::lanePitchDesk + theme::grid::lane + 9};
}

QSize TimelineCanvas::exportSize() const {
    const Geometry g = geometryNow();
    return QSize(std::max(width(), 900), std::max(height(), static_cast<int>(std::ceil(g.contentHeight())) + 4));
}

void TimelineCanvas::paintWhole(QPainter& painter, const QSize& size, const theme::Tokens& tokens) const {
    painter.fillRect(QRect(QPoint(), size), tokens.surface);
    const Geometry g = Geometry::fitting(size, static_cast<int>(m_scene->lanes.size()), m_compact);
    const Axis axis = axisOf(*m_scene, m_axisKind, m_scene->open ? m_nowNs : 0, g.foldPx(m_scene->stretches.size()));
    Projection p;
    p.axis = &axis;
    p.window.scale = axis.scaleToFit(g.fitWidth());
    p.origin = g.head + g.left;
    p.visibleFrom = g.head;
    p.visibleTo = size.width();
    const Layout layout = layOut(*m_scene, p, g, m_nowNs);
    const DiagramFrame frame{*m_scene, p, g, layout};
    paintPlot(painter, frame, tokens, m_story);
    paintLaneHeads(painter, frame, tokens, m_axisKind == AxisKind::Clock);
}

void TimelineCanvas::drawStatic(const theme::Tokens& tokens, qreal ratio) {
    const QSize pixels(static_cast<int>(std::ceil(width() * ratio)), static_cast<int>(std::ceil(height() * ratio)));
    if (m_static.size() != pixels) m_static = QPixmap(pixels);
    m_static.setDevicePixelRatio(ratio);
    m_static.fill(tokens.surface);
    QPainter painter(&m_static);
    paintVisible(painter, tokens);
    m_staticValid = true;
}

void TimelineCanvas::paintVisible(QPainter& painter, const theme::Tokens& tokens) {
    if (m_scene->events.empty()) return;
    const DiagramFrame frame = frameNow();
    paintPlot(painter, frame, tokens, m_story);
    if (!m_scene->lanes.empty()) paintLaneHeads(painter, frame, tokens, m_axisKind == AxisKind::Clock);
}

void TimelineCanvas::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const theme::Tokens& tokens = theme::tokensOf(this);
    if (m_scene->events.empty()) {
        painter.fillRect(rect(), tokens.surface);
        painter.setFont(theme::font(theme::TextRole::Body));
        painter.setPen(tokens.muted);
        painter.drawText(rect().adjusted(24, 24, -24, -24), Qt::AlignHCenter | Qt::AlignVCenter | Qt::TextWordWrap, m_emptyText);
        return;
    }
    // A picture of this widget may be finer than its screen.
    const qreal ratio = std::max(devicePixelRatioF(), painter.deviceTransform().m11());
    if (!m_staticValid || m_static.devicePixelRatio() != ratio) drawStatic(tokens, ratio);
    painter.drawPixmap(0, 0, m_static);
    const DiagramFrame frame = frameNow();
    if (!m_marks.empty()) paintUserMarks(painter, frame, tokens, m_marks);
    paintHighlight(painter, frame, tokens, m_highlight);
    if (m_pointer.x() > frame.geometry.head && !m_dragging && underMouse()) {
        QColor line = tokens.muted;
        line.setAlphaF(0.5f);
        painter.fillRect(QRectF(std::round(m_pointer.x()), frame.geometry.ruler, 1, height()), line);
        if (m_axisKind != AxisKind::Order) {
            const qint64 ns =
                m_axis.timeAt(m_pointer.x() - frame.projection.origin + m_window.offset, m_window.scale) - m_scene->events.front().hlcNs;
            const qint64 step = std::max<qint64>(1, niceStepNs(1e6 / std::max(1e-9, m_window.scale)));
            const QString text = tickText(ns, step);
            painter.setFont(theme::font(theme::TextRole::AxisStrong));
            const double w = theme::tabularWidth(painter.font(), text) + 10;
            QRectF box(m_pointer.x() - w / 2, 3, w, frame.geometry.ruler - 4);
            // A tick's label it stands over goes as a whole: the half of it would read as another time.
            const Projection& pr = frame.projection;
            const double shift = pr.origin - pr.window.offset;
            for (const Tick& tick : pr.axis->ticks(pr.window.scale, pr.visibleFrom - shift, pr.visibleTo - shift)) {
                const double half = theme::tabularWidth(theme::font(theme::TextRole::Axis), tick.text) / 2 + 2, x = std::round(shift + tick.x);
                if (x + half > box.left() && x - half < box.right()) painter.fillRect(QRectF(x - half, 3, 2 * half, frame.geometry.ruler - 4), tokens.surface);
            }
            box.moveLeft(std::clamp(box.left(), frame.geometry.head + 2, width() - w - 2));
            painter.fillRect(box, tokens.panel);
            painter.setPen(tokens.text);
            theme::drawTabular(painter, box, Qt::AlignCenter, text);
        }
        if (m_hover >= 0) paintReadout(painter, frame.geometry.plot(), m_pointer, readoutOf(m_hover), tokens);
    }
    if (hasFocus()) {
        painter.setPen(QPen(tokens.accent, 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(QRectF(0.5, 0.5, width() - 1, height() - 1));
    }
}

Readout TimelineCanvas::readoutOf(int event) const {
    const auto index = static_cast<std::size_t>(event);
    const AxisEvent& e = m_scene->events[index];
    Readout out;
    out.strong = QStringLiteral("#%1  %2").arg(event + 1).arg(index < m_scene->titles.size() ? m_scene->titles[index] : QString());
    const SceneLane& lane = m_scene->lanes[static_cast<std::size_t>(e.lane)];
    out.lines << QStringLiteral("%1, %2   %3").arg(lane.id, lane.name, tickText(e.hlcNs - m_scene->events.front().hlcNs, 1000));
    if (index < m_scene->details.size() && !m_scene->details[index].isEmpty()) out.lines << m_scene->details[index];
    for (const SceneSpan& span : m_scene->spans)
        if (span.lane == e.lane && span.from == event &&
            (span.kind == SceneSpan::Kind::InDoubt || span.kind == SceneSpan::Kind::Blocked || span.kind == SceneSpan::Kind::Waiting))
            out.lines << spanWord(*m_scene, span, m_nowNs);
    return out;
}

void TimelineCanvas::resizeEvent(QResizeEvent*) {
    arrangeLaneBar();
    rebuildAxis();
    clampWindow();
    invalidate();
}

void TimelineCanvas::changeEvent(QEvent* event) {
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange) invalidate();
    QWidget::changeEvent(event);
}

void TimelineCanvas::wheelEvent(QWheelEvent* event) {
    const QPoint angle = event->angleDelta();
    if (angle.x() != 0 || event->modifiers() & Qt::ShiftModifier) {
        panBy(-(angle.x() != 0 ? angle.x() : angle.y()) * 0.75);
    } else if (event->modifiers() & Qt::AltModifier || (event->position().x() < geometryNow().head)) {
        scrollLanes(-angle.y() / 2);
    } else {
        zoomBy(std::pow(zoomStep, angle.y() / 120.0), event->position().x());
    }
    event->accept();
}

void TimelineCanvas::scrollLanes(int px) { m_laneBar->setValue(m_laneBar->value() + px); }

void TimelineCanvas::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return QWidget::mousePressEvent(event);
    m_pressed = event->position();
    m_pressedWindow = m_window;
    m_pressedScrollY = m_laneBar->value();
    m_dragging = false;
}

void TimelineCanvas::mouseMoveEvent(QMouseEvent* event) {
    m_pointer = event->position();
    if (event->buttons() & Qt::LeftButton && m_pressed.x() >= 0) {
        const QPointF moved = event->position() - m_pressed;
        if (!m_dragging && moved.manhattanLength() >= leastDrag && !m_scene->events.empty()) {
            m_dragging = true;
            setCursor(Qt::ClosedHandCursor);
        }
        if (m_dragging) {
            m_fitted = false;
            m_window.offset = m_pressedWindow.offset - moved.x();
            m_laneBar->setValue(m_pressedScrollY - qRound(moved.y()));
            clampWindow();
            invalidate();
        }
        return;
    }
    const int hover = m_scene->events.empty() ? -1 : hitEvent(frameNow(), m_pointer);
    if (hover != m_hover) {
        m_hover = hover;
        setCursor(hover >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
    update();
}

void TimelineCanvas::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return QWidget::mouseReleaseEvent(event);
    const bool click = !m_dragging && m_pressed.x() >= 0;
    m_dragging = false;
    m_pressed = {-1, -1};
    setCursor(Qt::ArrowCursor);
    if (!click || m_scene->events.empty()) return;
    const int hit = hitEvent(frameNow(), event->position());
    if (hit < 0) return;
    setSelectedEvent(hit);
    emit eventChosen(hit);
}

void TimelineCanvas::mouseDoubleClickEvent(QMouseEvent* event) {
    if (!m_scene->events.empty() && hitEvent(frameNow(), event->position()) < 0) fit();
}

void TimelineCanvas::leaveEvent(QEvent*) {
    m_pointer = {-1, -1};
    m_hover = -1;
    update();
}

void TimelineCanvas::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Copy)) return emit copyRequested();
    const int key = event->key();
    const bool plain = !(event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
    const bool letter = (key >= Qt::Key_A && key <= Qt::Key_Z) || key == Qt::Key_Comma || key == Qt::Key_Period;  // they can be switched off
    if (!plain || (letter && !m_singleKeys)) return QWidget::keyPressEvent(event);
    switch (key) {
        case Qt::Key_W:
        case Qt::Key_Plus:
            return zoomBy(zoomStep);
        case Qt::Key_S:
        case Qt::Key_Minus:
            return zoomBy(1 / zoomStep);
        case Qt::Key_A:
        case Qt::Key_D:
            return panBy(geometryNow().plotWidth() * (key == Qt::Key_A ? -0.15 : 0.15));
        case Qt::Key_F:
            return fit();
        case Qt::Key_X:
            return setAxisKind(static_cast<AxisKind>((static_cast<int>(m_axisKind) + 1) % 3));
        case Qt::Key_M:
            return addMark();
        case Qt::Key_Comma:
        case Qt::Key_Left:
            return stepEvent(-1);
        case Qt::Key_Period:
        case Qt::Key_Right:
            return stepEvent(1);
        case Qt::Key_Home:
        case Qt::Key_End:
            return stepEvent(key == Qt::Key_Home ? -1'000'000 : 1'000'000);
        case Qt::Key_Up:
        case Qt::Key_Down:
            return scrollLanes(key == Qt::Key_Up ? -laneStep : laneStep);
        case Qt::Key_Return:
        case Qt::Key_Enter:
            return;
        default:
            QWidget::keyPressEvent(event);
    }
}

}  // namespace indoubt::console::timeline
