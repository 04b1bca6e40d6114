// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plots/time_series_plot.h"

#include <qcustomplot.h>

#include <QContextMenuEvent>
#include <QMenu>
#include <QPainter>
#include <QVBoxLayout>
#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "ui/plots/chart.h"
#include "ui/plots/plot_ticks.h"
#include "ui/plots/plot_values.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/document_window.h"

namespace indoubt::console::plots {

using theme::TextRole;

namespace {

constexpr int headHigh = 58, footHigh = 20, topRoom = 8, sideRoom = 13;
constexpr double labelGap = 13;

QColor inkOf(SeriesInk ink, const theme::Tokens& t) {
    switch (ink) {
        case SeriesInk::Committed: return t.committed;
        case SeriesInk::Aborted: return t.aborted;
        case SeriesInk::InDoubt: return t.inDoubt;
        case SeriesInk::Text: return t.text;
        case SeriesInk::Muted: return t.muted;
    }
    return t.text;
}

void openTable(QWidget* parent, const QString& title, const QStringList& heads, const QList<TableRow>& rows) {
    auto* window = new widgets::DocumentWindow("plotTable", title, parent);
    QList<widgets::Column> columns;
    for (const QString& head : heads) columns << widgets::Column{"", head, columns.isEmpty() ? -1 : 90, columns.isEmpty() ? Qt::AlignLeft : Qt::AlignRight};
    QList<widgets::CellRow> cells;
    for (const TableRow& row : rows) {
        cells << widgets::CellRow{{{row.time}}};
        for (const QString& value : row.values) cells.last().cells << widgets::Cell{value};
    }
    auto* model = new widgets::CellsModel(columns, window);
    model->setRows(cells);
    theme::tight<QVBoxLayout>(window)->addWidget(new widgets::DataTable("", title, model, window));
    window->resize(420, 480);
    window->show();
}

struct Series {
    SeriesStyle style;
    QVector<double> times, values;
};

}  // namespace

// The chart below the title and the big number.
struct TimeSeriesPlot::Impl : Chart {
    Impl(TimeSeriesPlot* owner, const QString& name) : Chart(owner), title(name) {
        widgets::describe(this, QAccessible::Client);  // The owner describes the chart.
        plot()->setNotAntialiasedElements(QCP::aeNone);
        plot()->setPlottingHint(QCP::phFastPolylines, false);
        plot()->xAxis->setTickLabelPadding(5);
        plot()->yAxis->setTickLabelPadding(7);
        connect(plot(), &QCustomPlot::afterReplot, this, [this] { ++replots; });
    }

    void build(const theme::Tokens& t) override;
    void placeAxes();
    void placeItems(const theme::Tokens& t);
    void placeLabels(const theme::Tokens& t);
    void fitValues();
    bool hasValues() const {
        return std::any_of(series.begin(), series.end(), [](const Series& s) { return std::any_of(s.values.begin(), s.values.end(), [](double v) { return std::isfinite(v); }); });
    }
    std::pair<double, double> highest() const {  // when, and how high
        std::pair<double, double> most{0, 0};
        for (const Series& s : series)
            for (qsizetype i = 0; i < s.values.size(); ++i)
                if (s.values[i] > most.second) most = {s.times[i], s.values[i]};
        return most;
    }
    QString aboveText(double value) const { return QStringLiteral("↑ ") + valueLabel(value, durations); }
    // Once for all that is set within one turn of the event loop: each of a dozen setters would lay out everything.
    void later() {
        if (std::exchange(waits, true)) return;
        QMetaObject::invokeMethod(this, [this] {
            waits = false;
            rebuild();
        }, Qt::QueuedConnection);
    }
    double yOf(double value) const { return std::clamp(pixelOf(0, std::max(value, low)).y() + 1, area().top(), area().bottom()); }
    QCPItemLine* line(QPointF start, QPointF end, const QColor& colour, Qt::PenStyle style, double thickness) {
        auto* made = new QCPItemLine(plot());
        for (const auto& [position, pixel] : {std::pair(made->start, start), std::pair(made->end, end)}) {
            position->setType(QCPItemPosition::ptAbsolute);
            position->setCoords(pixel);
        }
        QPen pen(colour, thickness, style, Qt::FlatCap);
        if (style == Qt::DotLine) pen.setDashPattern({1.4, 1.4});
        made->setPen(pen);
        made->setAntialiased(false);
        made->setClipToAxisRect(false);
        return made;
    }

    QString title, number, unit;
    std::vector<Series> series;
    QList<Marker> markers;
    Scale scale = Scale::Linear;
    bool durations = false, waits = false;
    bool placed = false;  // before the first window no time is known, and nothing can be missing
    double low = 0, high = 4, from = 0, to = 1;
    int offsetMinutes = 0, replots = 0;
    double threshold = std::numeric_limits<double>::quiet_NaN();
    QString thresholdName, gapText, unknownText, endLabel;
    double gapFrom = 0, unknownTo = 0;
};

void TimeSeriesPlot::Impl::build(const theme::Tokens& t) {
    placeAxes();
    plot()->xAxis->setBasePen(QPen(t.border, 1));  // also before it has ticks
    for (const Series& s : series) {
        const QColor ink = inkOf(s.style.ink, t);
        // A thick antialiased line costs ten times a thin one; that is noticed only with many points.
        QPen pen(ink, s.times.size() > 5000 ? 1.0 : 1.4);
        if (s.style.dashed) pen.setDashPattern({3, 2});
        const Line points = lineOf(s.times, s.values);
        QCPGraph* graph = plot()->addGraph();
        graph->setData(points.seconds, points.values, true);
        graph->setPen(pen);
        if (s.style.filled) graph->setBrush(t.chartFill(ink));
        graph->setAntialiasedFill(false);
    }
    placeItems(t);
    placeLabels(t);
}

void TimeSeriesPlot::Impl::fitValues() {
    QVector<double> all;
    for (const Series& s : series) all << s.values;
    const double most = durations && scale == Scale::Linear ? usualMost(all) : highest().second;  // one slow payment would press all others flat
    if (scale == Scale::Logarithmic) {
        low = 1;
        high = 100'000;
        while (high < most && high < 1e9) high *= 10;
        return;
    }
    // Upwards at once, downwards only when most of the room stands empty: an axis that follows every value cannot be read.
    double top = roundTop(std::max(most, std::isfinite(threshold) ? threshold : 0) * 1.02);
    if (!durations) top = std::ceil(top / 4) * 4;  // Counts have whole ticks.
    if (top > high || most < high * 0.3) high = top;
    low = 0;
}

void TimeSeriesPlot::Impl::placeAxes() {
    const QFontMetricsF metrics(theme::font(TextRole::Axis));
    const QList<Tick> values = scale == Scale::Logarithmic ? decadeTicks(low, high, durations) : linearTicks(low, high, durations);
    double widest = 16;
    Axis x{from / 1000, to / 1000}, y{low, high, {}, scale == Scale::Logarithmic};
    const bool measured = hasValues() || std::isfinite(threshold);  // else the axis counts nothing yet
    for (const Tick& tick : values) {
        y.ticks.insert(tick.at, measured ? tick.label : QString());
        widest = std::max(widest, metrics.horizontalAdvance(tick.label));
    }
    double names = 0;
    for (const Series& s : series) names = std::max(names, metrics.horizontalAdvance(s.style.name));
    if (!thresholdName.isEmpty())
        names = std::max(names, QFontMetricsF(theme::font(TextRole::AxisStrong)).horizontalAdvance(thresholdName));
    const QMargins margins(qCeil(widest) + 8 + 4, topRoom, std::max(qCeil(names) + 11, 16), footHigh);
    if (!placed) return setAxes(margins, x, y);
    const double room = std::max(1, width() - margins.left() - margins.right());
    const QList<Tick> clock = timeTicks(from, to, offsetMinutes, room, 42, endLabel.isEmpty() ? TimeSeriesPlot::tr("now", "where the time axis ends") : endLabel);
    constexpr double apart = 6;
    for (const Tick& tick : clock) {
        const double needed = (metrics.horizontalAdvance(tick.label) + metrics.horizontalAdvance(clock.last().label)) / 2 + apart;
        if (tick.at == to || (to - tick.at) / (to - from) * room >= needed) x.ticks.insert(tick.at / 1000, tick.label);
    }
    setAxes(margins, x, y);
}

void TimeSeriesPlot::Impl::placeItems(const theme::Tokens& t) {
    const QRectF box = area();
    const auto xOf = [&](double ms) { return std::round(box.left() + std::clamp((ms - from) / (to - from), 0.0, 1.0) * box.width()); };
    if (std::isfinite(threshold)) {
        QCPItemLine* limit = line({box.left(), yOf(threshold)}, {box.right(), yOf(threshold)}, t.text, Qt::DashLine, 1);
        QPen pen = limit->pen();
        pen.setDashPattern({4, 3});
        limit->setPen(pen);
    }
    const auto gap = [&](double begin, double end, const QString& text) {
        if (text.isEmpty() || end <= begin) return;
        addBox({QPointF(begin, box.top()), QPointF(end, box.bottom())}, t.panel);
        plot()->item()->setLayer(QStringLiteral("background"));
        const auto crosses = [&](const Marker& marker) { return std::abs(xOf(marker.atMs) - (begin + end) / 2) < 8; };
        if (end - begin <= 16 || std::ranges::any_of(markers, crosses)) return;
        QCPItemText* said = addText({(begin + end) / 2, box.center().y()}, Qt::AlignCenter, text, t.muted);
        said->setRotation(-90);
        said->setBrush(QBrush(t.panel));  // the threshold's line goes on behind it
    };
    gap(xOf(gapFrom), box.right(), gapText);
    gap(box.left(), xOf(unknownTo), unknownText);
    QList<QRectF> labels;
    for (const Marker& marker : markers) {
        if (marker.atMs < from || marker.atMs > to) continue;
        const double x = xOf(marker.atMs);
        const bool crash = marker.kind == MarkerKind::Crash;
        const Qt::PenStyle style = crash ? Qt::SolidLine : marker.kind == MarkerKind::Restart ? Qt::DotLine : Qt::DashLine;
        line({x, box.bottom()}, {x, box.top()}, crash ? t.blocked : t.muted, style, 1.5);
        // A name stands beside its line, below those that it would cover.
        const QFontMetricsF metrics(theme::font(TextRole::Axis));
        const QString name = metrics.elidedText(marker.name, Qt::ElideRight, 140);
        QRectF label(x + 6, box.top(), metrics.horizontalAdvance(name), labelGap);
        if (label.right() > box.right()) label.moveRight(x - 6);
        while (std::ranges::any_of(labels, [&](const QRectF& other) { return other.intersects(label); })) label.translate(0, labelGap);
        if (!name.isEmpty() && label.bottom() <= box.top() + 3 * labelGap) {
            labels << label;
            addText(label.topLeft(), Qt::AlignTop | Qt::AlignLeft, name, t.muted);
        }
        if (!crash) continue;
        for (const double rise : {-4.0, 4.0})
            line({x - 4, box.top() - rise}, {x + 4, box.top() + rise}, t.blocked, Qt::SolidLine, 2)->setAntialiased(true);
    }
    if (const auto [at, value] = highest(); value > high) {
        const bool left = xOf(at) < box.center().x();
        const QPointF anchor(xOf(at) + (left ? 4 : -4), box.top());
        addText(anchor, Qt::AlignTop | (left ? Qt::AlignLeft : Qt::AlignRight), aboveText(value), t.text)->setBrush(t.surface);
    }
    if (placed && !hasValues() && !std::isfinite(threshold) && gapText.isEmpty() && (unknownText.isEmpty() || unknownTo <= from))
        addText(box.center(), Qt::AlignCenter, TimeSeriesPlot::tr("no data"), t.muted);
}

void TimeSeriesPlot::Impl::placeLabels(const theme::Tokens& t) {
    // Names at the right end, each beside its line, pushed apart where lines meet.
    struct Label {
        QString text;
        double y;
        bool strong;
        SeriesInk ink = SeriesInk::Text;
    };
    std::vector<Label> labels;
    for (const Series& s : series) {
        double last = std::numeric_limits<double>::quiet_NaN();
        for (qsizetype i = s.values.size() - 1; i >= 0 && !std::isfinite(last); --i) last = s.values[i];
        if (!s.style.name.isEmpty() && std::isfinite(last)) labels.push_back({s.style.name, yOf(last), false, s.style.ink});
    }
    if (std::isfinite(threshold) && !thresholdName.isEmpty()) labels.push_back({thresholdName, yOf(threshold), true});
    std::stable_sort(labels.begin(), labels.end(), [](const Label& a, const Label& b) { return a.y < b.y; });
    const QRectF box = area();
    for (size_t i = 1; i < labels.size(); ++i) labels[i].y = std::max(labels[i].y, labels[i - 1].y + labelGap);
    double limit = box.bottom() - 6;  // clear of the clock below
    for (size_t i = labels.size(); i-- > 0; limit = labels[i].y - labelGap) labels[i].y = std::min(labels[i].y, limit);
    for (const Label& label : labels)
        addText({box.right() + 5, label.y}, Qt::AlignLeft, label.text, inkOf(label.ink, t), label.strong ? TextRole::AxisStrong : TextRole::Axis);
}

TimeSeriesPlot::TimeSeriesPlot(const QString& title, QWidget* parent) : QWidget(parent), m_impl(std::make_unique<Impl>(this, title)) {
    setAccessibleName(title);
    widgets::describe(this, QAccessible::Chart, [this] { return asText(); });
    setFocusPolicy(Qt::TabFocus);
    setProperty("indoubtRing", true);
}

TimeSeriesPlot::~TimeSeriesPlot() = default;

void TimeSeriesPlot::setBigNumber(const QString& value, const QString& unit) {
    if (m_impl->number == value && m_impl->unit == unit) return;
    m_impl->number = value;
    m_impl->unit = unit;
    update(0, 0, width(), headHigh);
}

void TimeSeriesPlot::setScale(Scale scale) {
    m_impl->scale = scale;
    m_impl->fitValues();
    m_impl->later();
}

void TimeSeriesPlot::setDurations(bool durations) {
    m_impl->durations = durations;
    m_impl->later();
}

int TimeSeriesPlot::addSeries(const SeriesStyle& style) {
    m_impl->series.push_back({style, {}, {}});
    m_impl->later();
    return static_cast<int>(m_impl->series.size()) - 1;
}

void TimeSeriesPlot::setData(int series, const QVector<double>& timesMs, const QVector<double>& values) {
    Q_ASSERT(series >= 0 && series < static_cast<int>(m_impl->series.size()) && timesMs.size() == values.size());
    Series& s = m_impl->series[static_cast<size_t>(series)];
    s.times = timesMs;
    s.values = values;
    m_impl->fitValues();
    m_impl->later();
}

void TimeSeriesPlot::setEndLabel(const QString& label) {
    m_impl->endLabel = label;
    m_impl->later();
}

void TimeSeriesPlot::setWindow(double fromMs, double toMs) {
    if (!(toMs > fromMs)) return;
    m_impl->from = fromMs;
    m_impl->to = toMs;
    m_impl->placed = true;
    m_impl->later();
}

void TimeSeriesPlot::setOffsetMinutes(int minutes) {
    m_impl->offsetMinutes = minutes;
    m_impl->later();
}

void TimeSeriesPlot::setThreshold(double value, const QString& name) {
    m_impl->threshold = value;
    m_impl->thresholdName = name;
    m_impl->fitValues();
    m_impl->later();
}

void TimeSeriesPlot::setMarkers(const QList<Marker>& markers) {
    m_impl->markers = markers;
    m_impl->later();
}

void TimeSeriesPlot::setGapText(double fromMs, const QString& text) {
    m_impl->gapFrom = fromMs;
    m_impl->gapText = text;
    m_impl->later();
}

void TimeSeriesPlot::setUnknownUntil(double toMs, const QString& text) {
    m_impl->unknownTo = toMs;
    m_impl->unknownText = text;
    m_impl->later();
}

QList<TableRow> TimeSeriesPlot::asTable() const {
    std::map<double, QList<QString>> byTime;
    const qsizetype columns = static_cast<qsizetype>(m_impl->series.size());
    for (qsizetype c = 0; c < columns; ++c) {
        const Series& s = m_impl->series[static_cast<size_t>(c)];
        for (qsizetype i = 0; i < s.times.size(); ++i) {
            if (s.times[i] < m_impl->from || s.times[i] > m_impl->to) continue;
            QList<QString>& row = byTime[s.times[i]];
            if (row.isEmpty()) row.resize(columns);
            row[c] = std::isfinite(s.values[i]) ? QString::number(s.values[i], 'f', std::abs(s.values[i]) < 100 ? 2 : 0) : QString();
        }
    }
    QList<TableRow> rows;
    for (auto& [time, values] : byTime) rows << TableRow{timeLabel(time, m_impl->offsetMinutes, true), std::move(values)};
    return rows;
}

QString TimeSeriesPlot::asText() const {
    QStringList parts{QStringLiteral("%1 %2").arg(m_impl->number, m_impl->unit).trimmed()};
    for (const Series& s : m_impl->series)
        if (!s.values.isEmpty() && std::isfinite(s.values.last()))
            parts << QStringLiteral("%1 %2").arg(s.style.name, valueLabel(s.values.last(), m_impl->durations));
    if (const double most = m_impl->highest().second; most > m_impl->high) parts << m_impl->aboveText(most);
    for (const Marker& marker : m_impl->markers)
        if (!marker.name.isEmpty()) parts << marker.name;
    if (m_impl->unknownTo > m_impl->from) parts << m_impl->unknownText;
    parts.removeAll(QString());
    return QStringLiteral("%1: %2").arg(m_impl->title, parts.join(QStringLiteral(", ")));
}

QSize TimeSeriesPlot::sizeHint() const { return {240, 268}; }
QSize TimeSeriesPlot::minimumSizeHint() const { return {150, 150}; }
int TimeSeriesPlot::replotCount() const { return m_impl->replots; }

void TimeSeriesPlot::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.surface);
    theme::drawText(p, QRect(sideRoom, 9, width() - 2 * sideRoom, 18), Qt::AlignVCenter | Qt::AlignLeft, m_impl->title, TextRole::Small, t.muted);
    p.setFont(theme::font(TextRole::Counter));
    p.setPen(t.text);
    const double x = sideRoom + theme::drawTabularAt(p, QPointF(sideRoom, 46), m_impl->number) + 6;
    p.setFont(theme::font(TextRole::Small));
    p.setPen(t.muted);
    const QString unit = QFontMetricsF(p.font()).elidedText(m_impl->unit, Qt::ElideRight, std::max(0.0, width() - sideRoom - x));
    theme::drawTabularAt(p, QPointF(x, 46), unit);
}

void TimeSeriesPlot::resizeEvent(QResizeEvent*) { m_impl->setGeometry(0, headHigh, width(), std::max(40, height() - headHigh)); }

void TimeSeriesPlot::contextMenuEvent(QContextMenuEvent* event) {
    QStringList heads{tr("time")};
    for (const Series& s : m_impl->series) heads << s.style.name;
    QMenu menu(this);
    connect(menu.addAction(tr("Copy as table")), &QAction::triggered, this, [this, heads] {
        QString text = widgets::clipboardRow(heads) + QLatin1Char('\n');
        for (const TableRow& row : asTable()) text += widgets::clipboardRow(QStringList(row.time) + row.values) + QLatin1Char('\n');
        widgets::copyText(text);
    });
    connect(menu.addAction(tr("Show as table")), &QAction::triggered, this, [this, heads] { openTable(this, m_impl->title, heads, asTable()); });
    menu.exec(event->globalPos());
}

}  // namespace indoubt::console::plots
