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
    QCPGraph* graph = nullptr;
};

}  // namespace

struct TimeSeriesPlot::Impl {
    explicit Impl(TimeSeriesPlot* owner, const QString& name) : self(owner), title(name), plot(new QCustomPlot(owner)) {
        plot->setAttribute(Qt::WA_TransparentForMouseEvents);
        plot->setFocusPolicy(Qt::NoFocus);
        plot->setPlottingHint(QCP::phFastPolylines, false);
        plot->axisRect()->setAutoMargins(QCP::msNone);
        for (QCPAxis* axis : {plot->xAxis, plot->yAxis}) {
            axis->setTickLength(0);
            axis->setTickPen(QPen(Qt::NoPen));
            axis->setSubTicks(false);
            axis->setTickLabelPadding(axis == plot->xAxis ? 5 : 7);
        }
        valueTicker = QSharedPointer<QCPAxisTickerText>(new QCPAxisTickerText);
        clockTicker = QSharedPointer<QCPAxisTickerText>(new QCPAxisTickerText);
        plot->yAxis->setTicker(valueTicker);
        plot->xAxis->setTicker(clockTicker);
        plot->xAxis->grid()->setVisible(false);
        QObject::connect(plot, &QCustomPlot::afterReplot, owner, [this] { ++replots; });
    }

    void restyle();
    void layout();
    void placeItems();
    void placeLabels();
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
        QMetaObject::invokeMethod(self, [this] { now(); }, Qt::QueuedConnection);
    }
    void now() {
        if (!std::exchange(waits, false)) return;
        layout();
        placeItems();
        placeLabels();
        plot->replot(QCustomPlot::rpQueuedRefresh);
    }
    QRectF axisBox() const {
        const QMargins m = plot->axisRect()->margins();
        return QRectF(m.left(), m.top(), std::max(1, plot->width() - m.left() - m.right()),
                      std::max(1, plot->height() - m.top() - m.bottom()));
    }
    double pixelOf(double value) const {
        const QRectF box = axisBox();
        double part = 0;
        if (scale == Scale::Logarithmic)
            part = (std::log10(std::max(value, low)) - std::log10(low)) / (std::log10(high) - std::log10(low));
        else
            part = (value - low) / (high - low);
        return box.bottom() - std::clamp(part, 0.0, 1.0) * box.height();
    }
    static void place(QCPItemPosition* position, QPointF pixel) {
        position->setType(QCPItemPosition::ptAbsolute);
        position->setCoords(pixel);
    }
    QCPItemLine* line(QPointF start, QPointF end, const QColor& colour, Qt::PenStyle style, double width) {
        auto* made = new QCPItemLine(plot);
        place(made->start, start);
        place(made->end, end);
        QPen pen(colour, width, style, Qt::FlatCap);
        if (style == Qt::DotLine) pen.setDashPattern({1.4, 1.4});
        made->setPen(pen);
        made->setAntialiased(false);
        made->setClipToAxisRect(false);
        items << made;
        return made;
    }
    QCPItemText* words(const QString& text, const QFont& font, const QColor& colour, Qt::Alignment where) {
        auto* made = new QCPItemText(plot);
        made->setText(text);
        made->setFont(font);
        made->setColor(colour);
        made->setPositionAlignment(where);
        made->setClipToAxisRect(false);
        made->position->setType(QCPItemPosition::ptAbsolute);
        items << made;
        return made;
    }

    TimeSeriesPlot* self;
    QString title, number, unit;
    QCustomPlot* plot;
    QSharedPointer<QCPAxisTickerText> valueTicker, clockTicker;
    std::vector<Series> series;
    QList<Marker> markers;
    QList<QCPAbstractItem*> items;  // rebuilt with every change of markers, threshold or size
    Scale scale = Scale::Linear;
    bool durations = false, fixedRange = false, waits = false;
    bool placed = false;  // before the first window no time is known, and nothing can be missing
    double low = 0, high = 4, from = 0, to = 1;
    int offsetMinutes = 0, replots = 0;
    double threshold = std::numeric_limits<double>::quiet_NaN();
    QString thresholdName, gapText, unknownText, endLabel;
    double gapFrom = 0, unknownTo = 0;
    int right = 47;
};

void TimeSeriesPlot::Impl::restyle() {
    const theme::Tokens& t = theme::tokensOf(self);
    plot->setBackground(QBrush(t.surface));
    const QFont axis = theme::font(TextRole::Axis);
    for (QCPAxis* a : {plot->xAxis, plot->yAxis}) {
        a->setTickLabelFont(axis);
        a->setTickLabelColor(t.muted);
        a->setBasePen(a == plot->xAxis ? QPen(t.border, 1) : QPen(Qt::NoPen));
    }
    plot->yAxis->grid()->setPen(QPen(t.divider, 1));
    plot->yAxis->grid()->setZeroLinePen(QPen(t.border, 1));
    for (Series& s : series) {
        const QColor ink = inkOf(s.style.ink, t);
        // A thick antialiased line costs ten times a thin one; that is noticed only with many points.
        QPen pen(ink, s.times.size() > 5000 ? 1.0 : 1.4);
        if (s.style.dashed) pen.setDashPattern({3, 2});
        s.graph->setPen(pen);
        s.graph->setBrush(s.style.filled ? QBrush(t.chartFill(ink)) : QBrush(Qt::NoBrush));
        s.graph->setAntialiased(true);
        s.graph->setAntialiasedFill(false);
    }
    later();
}

void TimeSeriesPlot::Impl::fitValues() {
    if (fixedRange) return;
    QVector<double> all;
    for (const Series& s : series) all << s.values;
    const double most = durations && scale == Scale::Linear ? usualMost(all) : mostOf(all);  // one slow payment would press all others flat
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

void TimeSeriesPlot::Impl::layout() {
    plot->setGeometry(0, headHigh, self->width(), std::max(40, self->height() - headHigh));
    const QFontMetricsF metrics(theme::font(TextRole::Axis));
    const QList<Tick> values = scale == Scale::Logarithmic ? decadeTicks(low, high, durations) : linearTicks(low, high, durations);
    double widest = 16;
    valueTicker->clear();
    const bool measured = hasValues() || fixedRange || std::isfinite(threshold);  // else the axis counts nothing yet
    for (const Tick& tick : values) {
        valueTicker->addTick(tick.at, measured ? tick.label : QString());
        widest = std::max(widest, metrics.horizontalAdvance(tick.label));
    }
    double names = 0;
    for (const Series& s : series) names = std::max(names, metrics.horizontalAdvance(s.style.name));
    if (!thresholdName.isEmpty())
        names = std::max(names, QFontMetricsF(theme::font(TextRole::AxisStrong)).horizontalAdvance(thresholdName));
    right = static_cast<int>(std::ceil(names)) + 11;
    plot->axisRect()->setMargins(QMargins(static_cast<int>(std::ceil(widest)) + 8 + 4, topRoom, std::max(right, 16), footHigh));
    plot->yAxis->setScaleType(scale == Scale::Logarithmic ? QCPAxis::stLogarithmic : QCPAxis::stLinear);
    plot->yAxis->setRange(low, high);
    plot->xAxis->setRange(from / 1000, to / 1000);
    clockTicker->clear();
    if (!placed) return;
    const QList<Tick> clock = timeTicks(from, to, offsetMinutes, axisBox().width(), 42, endLabel.isEmpty() ? TimeSeriesPlot::tr("now", "where the time axis ends") : endLabel);
    constexpr double apart = 6;
    for (const Tick& tick : clock) {
        const double needed = (metrics.horizontalAdvance(tick.label) + metrics.horizontalAdvance(clock.last().label)) / 2 + apart;
        if (tick.at == to || (to - tick.at) / (to - from) * axisBox().width() >= needed) clockTicker->addTick(tick.at / 1000, tick.label);
    }
}

void TimeSeriesPlot::Impl::placeItems() {
    for (QCPAbstractItem* item : items) plot->removeItem(item);
    items.clear();
    const theme::Tokens& t = theme::tokensOf(self);
    const QRectF box = axisBox();
    const auto xOf = [&](double ms) { return std::round(box.left() + std::clamp((ms - from) / (to - from), 0.0, 1.0) * box.width()); };
    if (std::isfinite(threshold)) {
        QCPItemLine* limit = line({box.left(), pixelOf(threshold)}, {box.right(), pixelOf(threshold)}, t.text, Qt::DashLine, 1);
        QPen pen = limit->pen();
        pen.setDashPattern({4, 3});
        limit->setPen(pen);
    }
    const auto gap = [&](double begin, double end, const QString& text) {
        if (text.isEmpty() || end <= begin) return;
        auto* shade = new QCPItemRect(plot);
        shade->setPen(QPen(Qt::NoPen));
        shade->setBrush(QBrush(t.panel));
        shade->setClipToAxisRect(false);
        place(shade->topLeft, {begin, box.top()});
        place(shade->bottomRight, {end, box.bottom()});
        shade->setLayer(QStringLiteral("background"));
        items << shade;
        const auto crosses = [&](const Marker& marker) { return std::abs(xOf(marker.atMs) - (begin + end) / 2) < 8; };
        if (end - begin <= 16 || std::ranges::any_of(markers, crosses)) return;
        QCPItemText* said = words(text, theme::font(TextRole::Axis), t.muted, Qt::AlignCenter);
        said->setRotation(-90);
        said->setBrush(QBrush(t.panel));  // the threshold's line goes on behind it
        said->position->setCoords((begin + end) / 2, box.center().y());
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
            words(name, theme::font(TextRole::Axis), t.muted, Qt::AlignTop | Qt::AlignLeft)->position->setCoords(label.topLeft());
        }
        if (!crash) continue;
        for (const double rise : {-4.0, 4.0})
            line({x - 4, box.top() - rise}, {x + 4, box.top() + rise}, t.blocked, Qt::SolidLine, 2)->setAntialiased(true);
    }
    if (const auto [at, value] = highest(); value > high) {
        const bool left = xOf(at) < box.center().x();
        QCPItemText* above = words(aboveText(value), theme::font(TextRole::Axis), t.text, Qt::AlignTop | (left ? Qt::AlignLeft : Qt::AlignRight));
        above->setBrush(QBrush(t.surface));
        above->position->setCoords(xOf(at) + (left ? 4 : -4), box.top());
    }
    if (placed && !hasValues() && !std::isfinite(threshold) && gapText.isEmpty() && (unknownText.isEmpty() || unknownTo <= from))
        words(TimeSeriesPlot::tr("no data"), theme::font(TextRole::Axis), t.muted, Qt::AlignCenter)->position->setCoords(box.center());
}

void TimeSeriesPlot::Impl::placeLabels() {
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
        if (!s.style.name.isEmpty() && std::isfinite(last)) labels.push_back({s.style.name, pixelOf(last), false, s.style.ink});
    }
    if (std::isfinite(threshold) && !thresholdName.isEmpty()) labels.push_back({thresholdName, pixelOf(threshold), true});
    std::stable_sort(labels.begin(), labels.end(), [](const Label& a, const Label& b) { return a.y < b.y; });
    const QRectF box = axisBox();
    for (size_t i = 1; i < labels.size(); ++i) labels[i].y = std::max(labels[i].y, labels[i - 1].y + labelGap);
    double limit = box.bottom() - 6;  // clear of the clock below
    for (size_t i = labels.size(); i-- > 0; limit = labels[i].y - labelGap) labels[i].y = std::min(labels[i].y, limit);
    const theme::Tokens& t = theme::tokensOf(self);
    for (const Label& label : labels)
        words(label.text, theme::font(label.strong ? TextRole::AxisStrong : TextRole::Axis), inkOf(label.ink, t), Qt::AlignLeft | Qt::AlignVCenter)
            ->position->setCoords(box.right() + 5, label.y);
}

TimeSeriesPlot::TimeSeriesPlot(const QString& title, QWidget* parent) : QWidget(parent), m_impl(std::make_unique<Impl>(this, title)) {
    setAccessibleName(title);
    widgets::describe(this, QAccessible::Chart, [this] { return asText(); });
    setFocusPolicy(Qt::TabFocus);
    setProperty("indoubtRing", true);
    m_impl->restyle();
    // Where its own palette stays as it is, the new theme sends no event.
    if (const auto* theme = theme::Theme::installed()) connect(theme, &theme::Theme::changed, this, &TimeSeriesPlot::takeTheme);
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

void TimeSeriesPlot::setValueRange(double low, double high) {
    m_impl->low = low;
    m_impl->high = high;
    m_impl->fixedRange = true;
    m_impl->later();
}

int TimeSeriesPlot::addSeries(const SeriesStyle& style) {
    Series s;
    s.style = style;
    s.graph = m_impl->plot->addGraph();
    s.graph->setAdaptiveSampling(true);
    m_impl->series.push_back(s);
    m_impl->restyle();
    return static_cast<int>(m_impl->series.size()) - 1;
}

void TimeSeriesPlot::setData(int series, const QVector<double>& timesMs, const QVector<double>& values) {
    Q_ASSERT(series >= 0 && series < static_cast<int>(m_impl->series.size()) && timesMs.size() == values.size());
    Series& s = m_impl->series[static_cast<size_t>(series)];
    s.times = timesMs;
    s.values = values;
    const Line line = lineOf(timesMs, values);
    s.graph->setData(line.seconds, line.values, true);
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
    p.setFont(theme::font(TextRole::Small));
    p.setPen(t.muted);
    p.drawText(QRect(sideRoom, 9, width() - 2 * sideRoom, 18), Qt::AlignVCenter | Qt::AlignLeft, m_impl->title);
    p.setFont(theme::font(TextRole::Counter));
    p.setPen(t.text);
    const double x = sideRoom + theme::drawTabularAt(p, QPointF(sideRoom, 46), m_impl->number) + 6;
    p.setFont(theme::font(TextRole::Small));
    p.setPen(t.muted);
    const QString unit = QFontMetricsF(p.font()).elidedText(m_impl->unit, Qt::ElideRight, std::max(0.0, width() - sideRoom - x));
    theme::drawTabularAt(p, QPointF(x, 46), unit);
}

void TimeSeriesPlot::resizeEvent(QResizeEvent*) {
    m_impl->plot->setGeometry(0, headHigh, width(), std::max(40, height() - headHigh));
    m_impl->later();
}

void TimeSeriesPlot::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && m_impl != nullptr) takeTheme();
}

void TimeSeriesPlot::takeTheme() {
    m_impl->restyle();
    m_impl->now();  // the ground is of the new theme at once, and so must be what stands on it
}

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
