// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/flow_pane.h"

#include <QComboBox>
#include <QSettings>
#include <QStackedLayout>
#include <QTimer>
#include <QVBoxLayout>
#include <cmath>

#include "feed/text/wording.h"
#include "ui/plots/time_series_plot.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::watch {

namespace {

QString rate(double perSecond) { return perSecond >= 100 ? feed::countText(static_cast<std::uint64_t>(std::lround(perSecond))) : QString::number(perSecond, 'f', perSecond > 0 ? 1 : 0); }

plots::MarkerKind markerOf(feed::TimeBarMark::Kind kind) {
    switch (kind) {
        case feed::TimeBarMark::Kind::Outage:
        case feed::TimeBarMark::Kind::Crash: return plots::MarkerKind::Crash;
        case feed::TimeBarMark::Kind::Restart: return plots::MarkerKind::Restart;
        default: return plots::MarkerKind::Fault;
    }
}

// "41" + "s", "3.2" + "ms": the number large, its unit beside it.
std::pair<QString, QString> lengthParts(double ms) {
    const QString text = feed::ageText(static_cast<std::int64_t>(ms * 1e6));
    const auto space = text.indexOf(u' ');
    if (space != text.lastIndexOf(u' ')) return {text, {}};  // both numbers of "1 min 3 s" have the same size
    return {text.left(space), text.mid(space + 1)};
}

}  // namespace

FlowPane::FlowPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("flowPane"));
    m_head = new widgets::PaneHead(tr("Flow"), this);
    m_range = new widgets::SegmentedControl({tr("1 min"), tr("15 min"), tr("1 h"), tr("24 h")}, this);
    m_range->setAccessibleName(tr("Time shown by the charts"));
    m_range->setCurrentIndex(QSettings().value(QStringLiteral("watch/flow"), 0).toInt());
    auto* chart = new QComboBox(this);
    chart->addItems({tr("Outcomes"), tr("Latency"), tr("Waiting")});
    chart->setObjectName(QStringLiteral("flowChart"));
    chart->setAccessibleName(tr("Chart"));
    m_head->addRight(chart);
    m_head->addRight(m_range);
    m_throughput = new plots::TimeSeriesPlot(tr("Throughput"), this);
    m_commit = m_throughput->addSeries({tr("paid"), plots::SeriesInk::Committed, true, false});
    m_abort = m_throughput->addSeries({tr("failed"), plots::SeriesInk::Aborted, false, false});
    m_rejected = m_throughput->addSeries({tr("rejected"), plots::SeriesInk::Muted, true, true});
    m_latency = new plots::TimeSeriesPlot(tr("Latency"), this);
    m_latency->setDurations(true);
    m_p99 = m_latency->addSeries({tr("p99"), plots::SeriesInk::Muted, false, true});
    m_p50 = m_latency->addSeries({tr("p50"), plots::SeriesInk::Text, false, false});
    m_abortP50 = m_latency->addSeries({tr("failed"), plots::SeriesInk::Aborted, false, true});
    m_oldest = new plots::TimeSeriesPlot(tr("Longest wait for a decision"), this);
    m_age = m_oldest->addSeries({tr("oldest"), plots::SeriesInk::InDoubt, true, false});
    m_oldest->setScale(plots::Scale::Logarithmic);
    m_oldest->setDurations(true);
    m_oldest->setThreshold(base::limits::stuck_after_ms, tr("stuck"));

    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    auto* charts = new QStackedLayout;
    outer->addLayout(charts, 1);
    for (auto* plot : {m_throughput, m_latency, m_oldest}) charts->addWidget(plot);
    connect(chart, &QComboBox::currentIndexChanged, charts, &QStackedLayout::setCurrentIndex);
    connect(m_range, &widgets::SegmentedControl::currentChanged, this, [this](int index) {
        QSettings().setValue(QStringLiteral("watch/flow"), index);
        refresh();
    });
    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        if (delta.restarted) m_liveSince = 0;
    });
    connect(context.feed, &feed::Feed::secondPassed, this, &FlowPane::refresh);
    connect(context.feed, &feed::Feed::timeChanged, this, &FlowPane::refresh);
}

const FlowWindow& FlowPane::window() const { return flowWindows[static_cast<std::size_t>(m_range->currentIndex())]; }

FlowPane::Known FlowPane::knownSince() const {
    constexpr std::int64_t second_ns = 1'000'000'000;
    const feed::Feed& feed = *m_context.feed;
    const std::int64_t first = feed.firstHlc() / second_ns;
    std::int64_t since = feed.wholeHlc() / second_ns + 1;
    if (feed.isFar()) since = feed.view().flow_since() != 0 ? feed.view().flow_since() : feed.stretch().fromHlc / second_ns + 1;
    if (m_past) since = std::min(since, m_past->from_s);
    const bool more = feed.span().first_hlc != 0 && since > first + 1;
    return {more ? since : first, more};
}

// A restarted daemon replays only its logs, which lack rejections and presumed aborts.
void FlowPane::readPast() {
    constexpr std::int64_t second_ns = 1'000'000'000, settled_s = 2;
    const feed::Feed& feed = *m_context.feed;
    if (m_asking || !m_context.executor->hasClient() || !feed.connected() || feed.reading()) return;
    if (m_liveSince == 0) m_liveSince = feed.liveHlc() / second_ns + 1;
    const std::int64_t until = std::min(m_liveSince, feed.nowHlc() / second_ns + 1);
    const std::pair range(until - window().spanSeconds, until);
    if (range == m_pastAsked || feed.liveHlc() / second_ns < until + settled_s) return;
    m_asking = true;
    const summary::Span span{range.first * second_ns, until * second_ns - 1};
    m_context.executor->run(
        this, {}, [span](client::OperatorClient& client) { return client.summarise({span}, {}); },
        [this, range](const base::Result<summary::RangeSummary>& found) {
            m_asking = false;
            m_pastAsked = range;
            // Where the read model is incomplete, the chart says that the time is not loaded.
            m_past = found && found->complete_until.exact() ? std::make_shared<const summary::Flow>(found->flow) : nullptr;
            if (!m_past) QTimer::singleShot(std::chrono::seconds(30), this, [this] { m_pastAsked = {}; });
            refresh();
        });
}

void FlowPane::refresh() {
    if (m_counting || !isVisible()) return;
    m_counting = true;
    readPast();
    const Known since = knownSince();
    const std::int64_t then = m_context.feed->pastHlc();
    // The read model dates a commit by its write and the view by its sync, so joining them can count a commit twice.
    // A view of all events needs no join.
    const bool whole = m_context.feed->wholeHlc() == 0 && !m_context.feed->isFar();
    auto work = [view = m_context.feed->view(), now = m_context.feed->nowHlc(), window = window(), since, before = whole ? nullptr : m_past] {
        return flowSeries(view, now, window, since.second, since.more, before.get());
    };
    m_context.executor->background(this, {}, work, [this, since, then](const FlowSeries& series) {
        m_counting = false;
        if (m_context.feed->pastHlc() != then) return refresh();  // another moment is shown by now
        show(series, since);
    });
}

void FlowPane::show(const FlowSeries& counted, const Known& since) {
    const bool known = !m_context.feed->partly();
    const FlowSeries series = known ? counted : FlowSeries{};  // a line at 0 would say that nothing was paid
    const std::int64_t now = m_context.feed->nowHlc();
    const auto& range = window();
    const QString until = !m_context.feed->actable() ? feed::timeText(now, m_context.session->zone(), feed::Precision::Seconds) : QString();
    m_head->setRemark(until.isEmpty() ? QString() : tr("up to %1").arg(until));
    const double to = static_cast<double>(now) / 1e6, from = to - static_cast<double>(range.spanSeconds) * 1000.0;
    QList<plots::Marker> markers;
    for (const auto* marks : {&m_context.feed->oldMarks(), &m_context.feed->marks()})
        for (const auto& mark : *marks)
            if (const double at = static_cast<double>(mark.hlc) / 1e6; at >= from && at <= to && std::ranges::count(markers, at, &plots::Marker::atMs) == 0)
                markers.push_back({at, markerOf(mark.kind), mark.text});
    for (auto* plot : {m_throughput, m_latency, m_oldest}) {
        plot->setOffsetMinutes(feed::offsetMinutes(now, m_context.session->zone()));
        plot->setWindow(from, to);
        plot->setEndLabel(until.isEmpty() ? QString() : tr("then"));
        plot->setMarkers(markers);
        plot->setGapText(from, known ? QString() : tr("loading"));
        plot->setUnknownUntil(static_cast<double>(since.second) * 1000, known && since.more ? tr("not loaded", "in a chart: the time before what is known") : QString());
        if (!known) plot->setBigNumber(QStringLiteral("?"), tr("loading"));
    }
    m_throughput->setData(m_commit, series.times, series.commits);
    m_throughput->setData(m_abort, series.times, series.aborts);
    m_throughput->setData(m_rejected, series.times, series.rejections);
    m_latency->setData(m_p50, series.times, series.p50);
    m_latency->setData(m_p99, series.times, series.p99);
    m_latency->setData(m_abortP50, series.times, series.abortP50);
    m_oldest->setData(m_age, series.times, series.oldest);
    if (!known) return;

    const bool stopped = series.commitsNow == 0 && series.commitsBefore >= 1;
    constexpr int roomy = 450;  // narrower charts have room for a unit, and none for more words
    const bool brief = width() < roomy;
    if (series.commitsNow < 0) m_throughput->setBigNumber(QStringLiteral("?"), tr("unknown"));
    else m_throughput->setBigNumber(rate(series.commitsNow), brief ? tr("per s") : stopped ? tr("paid/s, was %1").arg(rate(series.commitsBefore)) : tr("paid/s"));
    if (series.p50Now >= 0) {
        const auto [number, unit] = lengthParts(series.p50Now);
        m_latency->setBigNumber(number, brief ? unit : tr("%1 p50 of paid payments").arg(unit));
        m_latency->setGapText(0, {});
    } else if (series.lastCommitSecond > 0) {
        m_latency->setBigNumber(tr("none"), tr("since %1", "the last commit; after: none").arg(feed::timeText(series.lastSettledSecond * 1'000'000'000, m_context.session->zone(), brief ? feed::Precision::Minutes : feed::Precision::Seconds)));
        m_latency->setGapText(static_cast<double>(std::max(series.lastSettledSecond + 1, since.second) * 1000), stopped ? tr("nothing paid") : QString());
    } else {
        m_latency->setBigNumber(since.more ? QStringLiteral("?") : tr("none"), since.more ? tr("unknown") : tr("nothing paid yet"));
        m_latency->setGapText(0, {});
    }
    const auto [number, unit] = lengthParts(series.oldestNow);
    m_oldest->setBigNumber(series.oldestNow > 0 ? number : QStringLiteral("0"), series.oldestNow > 0 ? unit : tr("ms"));
}

}  // namespace indoubt::console::watch
