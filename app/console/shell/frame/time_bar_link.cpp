// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/time_bar_link.h"

#include <QEvent>
#include <QMenu>
#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "feed/text/wording.h"
#include "ui/widgets/time_bar.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

namespace {

constexpr std::int64_t s_ns = 1'000'000'000, minute_ns = 60 * s_ns;
constexpr int default_minutes = 15;
constexpr int ranges[] = {default_minutes, 60, 8 * 60, 24 * 60, 0};  // minutes; 0: all

theme::Glyph glyphOf(feed::TimeBarMark::Kind kind) {
    switch (kind) {
        case feed::TimeBarMark::Kind::Outage:
        case feed::TimeBarMark::Kind::Crash: return theme::Glyph::Crash;
        case feed::TimeBarMark::Kind::Restart: return theme::Glyph::Restart;
        case feed::TimeBarMark::Kind::Fault: return theme::Glyph::FaultTag;
        case feed::TimeBarMark::Kind::Cut: return theme::Glyph::Partition;
        case feed::TimeBarMark::Kind::Suspend: return theme::Glyph::Suspended;
    }
    return theme::Glyph::None;
}

struct HlcRange {
    std::int64_t from, until;
};

// The parts of a minute in which its records can have been written: between the first and the last record, and outside outages.
std::vector<HlcRange> recordedParts(const client::HistorySpan& span, const std::vector<HlcRange>& outages, std::int64_t begin) {
    std::int64_t from = std::max(begin, span.first_hlc);
    const std::int64_t until = std::min(begin + minute_ns, span.last_hlc + 1);
    std::vector<HlcRange> parts;
    auto outage = std::ranges::upper_bound(outages, from, {}, &HlcRange::until);
    for (; outage != outages.end() && outage->from < until; ++outage) {
        if (outage->from > from) parts.push_back({from, outage->from});
        from = std::max(from, outage->until);
    }
    if (from < until) parts.push_back({from, until});
    if (parts.empty()) parts.push_back({begin, begin + minute_ns});  // another daemon of the cluster wrote them
    return parts;
}

}  // namespace

TimeBarLink::TimeBarLink(const feed::Context& context, widgets::TimeBar* bar, QObject* parent) : QObject(parent), m_context(context), m_bar(bar) {
    auto* feed = context.feed;
    connect(bar, &widgets::TimeBar::firstRequested, feed, [feed] { feed->scrubToFirst(); });
    connect(bar, &widgets::TimeBar::stepBackRequested, this, [this] { step(-1); });
    connect(bar, &widgets::TimeBar::stepForwardRequested, this, [this] { step(1); });
    connect(bar, &widgets::TimeBar::pauseToggled, feed, [feed] { feed->togglePause(); });
    connect(bar, &widgets::TimeBar::liveRequested, feed, [feed] { feed->setLive(); });
    connect(bar, &widgets::TimeBar::scrubbed, this, &TimeBarLink::scrub);
    connect(bar, &widgets::TimeBar::rangeResized, this, &TimeBarLink::redraw);
    connect(feed, &feed::Feed::secondPassed, this, &TimeBarLink::redraw);
    connect(feed, &feed::Feed::cutFolded, this, [this](const QString& why) {
        if (why.isEmpty()) m_context.navigator->say(tr("That point in time is no longer in memory. Showing the earliest available one."), true);
        else m_context.navigator->say(tr("Cannot load that point in time from the cluster's logs. %1").arg(why), true);
    });
    connect(feed, &feed::Feed::spanChanged, this, &TimeBarLink::redraw);
    connect(bar, &widgets::TimeBar::rangeRequested, this, &TimeBarLink::offerRanges);
    connect(bar, &widgets::TimeBar::zoomed, this, &TimeBarLink::zoom);
    connect(feed, &feed::Feed::timeChanged, this, [this] {
        emit neededChanged();
        redraw();
        tick();
        followSteps();
    });
    connect(context.session, &feed::Session::preferencesChanged, this, &TimeBarLink::redraw);
    connect(bar, &widgets::TimeBar::reportRequested, this, [this] { m_context.navigator->run(QStringLiteral("report.incident")); });
    connect(bar, &widgets::TimeBar::spanEndMoved, this, [this](bool begin, double to) {
        (begin ? m_spanFrom : m_spanUntil) = m_from + static_cast<std::int64_t>(to * static_cast<double>(m_to - m_from));
        if (m_spanFrom > m_spanUntil) std::swap(m_spanFrom, m_spanUntil);
        drawSpan();
        emit spanChosen(m_spanFrom, m_spanUntil);
    });
    m_tick.setInterval(100);
    connect(&m_tick, &QTimer::timeout, this, &TimeBarLink::tick);
    connect(feed, &feed::Feed::idleChanged, this, [this, feed] { m_tick.setInterval(feed->idle() ? 1000 : 100); });
    bar->installEventFilter(this);
}

bool TimeBarLink::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Hide) m_tick.stop();
    if (event->type() != QEvent::Show) return false;
    m_tick.start();
    m_from = 0;
    redraw();
    tick();
    return false;
}

void TimeBarLink::step(int by) {
    const auto& xid = m_context.selection->xid();
    if (xid.empty() || m_context.feed->view().index_of(xid) == view::View::npos) m_context.feed->stepEvents(by);
    else m_context.feed->stepPayment(xid, by);
}

// Who goes from event to event looks at the one just reached: it is chosen in every list and diagram. The payment stays chosen, whoever's
// event it is, and nothing that a step has chosen is left over when the view is live again.
void TimeBarLink::followSteps() {
    const auto& feed = *m_context.feed;
    if (feed.steps()) m_context.selection->selectEvent(m_stepped = feed.lastShown(), {});
    else if (feed.isLive() && !m_stepped.empty() && m_context.selection->event() == std::exchange(m_stepped, {})) m_context.selection->selectEvent({}, {});
}

// What was chosen, up to now; less while the cluster is young; more when the position is older: the bar always reaches now, or a click could
// not bring it back. A position that was within the bar stays where it is when time goes on.
void TimeBarLink::chooseRange() {
    const auto& feed = *m_context.feed;
    const std::int64_t now = feed.liveHlc(), shown = feed.nowHlc(), first = std::min(feed.firstHlc(), now - s_ns);
    std::int64_t span = m_minutes == 0 ? now - first : m_minutes * minute_ns;
    for (const std::int64_t minutes : {2, 5, 15})
        if (now - first < minutes * minute_ns) {
            span = std::min(span, minutes * minute_ns);
            break;
        }
    const std::int64_t before = std::exchange(m_from, now - span);
    m_to = now;
    if (feed.isPast() && shown < m_from) m_from = before != 0 && before <= shown ? before : std::max(shown - span / 4, std::min(first, shown));
}

void TimeBarLink::setRange(int minutes) {
    m_minutesBefore.reset();
    m_minutes = minutes;
    m_from = 0;
    redraw();
    tick();
}

static QString rangeText(int minutes) {
    if (minutes == 0) return TimeBarLink::tr("all", "the whole history");
    return minutes < 60 ? TimeBarLink::tr("%1 min").arg(minutes) : TimeBarLink::tr("%1 h").arg(minutes / 60);
}

void TimeBarLink::offerRanges(QPoint at) {
    auto* menu = new QMenu(m_bar);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const int minutes : ranges) {
        auto* action = menu->addAction(widgets::buttonText(rangeText(minutes)), this, [this, minutes] { setRange(minutes); });
        action->setCheckable(true);
        action->setChecked(minutes == m_minutes);
    }
    menu->addSeparator();
    menu->addAction(tr("Go to a time..."), this, [this] { m_context.navigator->run(QStringLiteral("time.go")); });
    menu->popup(at - QPoint(0, menu->sizeHint().height()));
}

void TimeBarLink::zoom(int direction) {
    const auto here = std::find(std::begin(ranges), std::end(ranges), m_minutes);
    const auto next = (here - std::begin(ranges)) - direction;
    if (next >= 0 && next < std::ssize(ranges)) setRange(ranges[next]);
}

void TimeBarLink::showSpan(std::int64_t fromHlc, std::int64_t untilHlc) {
    m_spanFrom = fromHlc;
    m_spanUntil = untilHlc;
    emit neededChanged();
    const std::int64_t back = m_context.feed->liveHlc() - fromHlc;
    if (m_minutes != 0 && back > m_minutes * minute_ns) {
        const auto enough = std::find_if(std::begin(ranges), std::end(ranges), [&](int minutes) { return minutes == 0 || minutes * minute_ns >= back; });
        const int before = m_minutesBefore.value_or(m_minutes);
        setRange(*enough);
        m_minutesBefore = before;
        return;
    }
    redraw();
}

void TimeBarLink::endSpan() {
    m_spanFrom = m_spanUntil = 0;
    m_bar->clearSpan();
    emit neededChanged();
    if (m_minutesBefore) setRange(*m_minutesBefore);
}

void TimeBarLink::drawSpan() {
    if (m_spanFrom != 0) m_bar->setSpan(fraction(m_spanFrom), fraction(m_spanUntil));
}

void TimeBarLink::redraw() {
    if (m_bar->isHidden()) return;
    chooseRange();
    m_bar->setRange(rangeText(m_minutes));
    drawActivity();
    drawMarks();
    drawTicks();
    drawSpan();
}

// Of the newest time memory tells each second, traces included; of what was before the cluster tells each minute, in records. Where they meet they
// are brought to one scale.
void TimeBarLink::drawActivity() {
    const auto& feed = *m_context.feed;
    const int bars = std::max(m_bar->activityBars(), 1);
    std::vector<double> counts(static_cast<std::size_t>(bars), 0);
    const auto add = [&](std::int64_t fromHlc, std::int64_t untilHlc, double count) {  // it may cover several bars: spread it
        const double from = fraction(fromHlc) * bars, to = fraction(untilHlc) * bars;
        if (to <= 0 || from >= bars) return;
        const int first = std::max(0, static_cast<int>(from)), last = std::min(bars - 1, static_cast<int>(std::ceil(to)) - 1);
        for (int b = first; b <= last; ++b) counts[static_cast<std::size_t>(b)] += count / std::max(1.0, to - from);
    };
    const auto& seconds = feed.activity();
    const auto& minutes = feed.span().activity;
    const std::int64_t known = feed.windowHlc() / s_ns;
    double here = 0, there = 0;
    for (const auto& one : seconds)
        if (one.second >= known && !minutes.empty() && one.second < minutes.back().first) here += one.events;
    for (const auto& [begin, records] : minutes)
        if (begin >= known && begin < minutes.back().first) there += static_cast<double>(records);
    const double scale = here > 0 && there > 0 ? here / there : 1;
    for (const auto& one : seconds)
        if (minutes.empty() || one.second >= known) add(one.second * s_ns, (one.second + 1) * s_ns, one.events);
    std::vector<HlcRange> outages;
    for (const auto& mark : feed.oldMarks())
        if (mark.kind == feed::TimeBarMark::Kind::Outage) outages.push_back({mark.hlc, mark.until_hlc});
    for (const auto& [begin, records] : minutes) {
        if (begin >= known || begin * s_ns + minute_ns <= m_from) continue;
        const auto parts = recordedParts(feed.span(), outages, begin * s_ns);
        double length = 0;
        for (const auto& part : parts) length += static_cast<double>(part.until - part.from);
        for (const auto& part : parts)
            if (const std::int64_t until = std::min(part.until, known * s_ns); until > part.from)
                add(part.from, until, static_cast<double>(records) * scale * static_cast<double>(until - part.from) / length);
    }
    const double most = *std::max_element(counts.begin(), counts.end());
    QList<float> heights(bars, 0.0F);
    for (int b = 0; b < bars; ++b)
        if (most > 0 && counts[static_cast<std::size_t>(b)] > 0) heights[b] = static_cast<float>(0.15 + 0.85 * counts[static_cast<std::size_t>(b)] / most);
    m_bar->setActivity(heights);
}

void TimeBarLink::drawMarks() {
    const auto& feed = *m_context.feed;
    const auto zone = m_context.session->zone();
    const double room = 4.0 / std::max(m_bar->activityBars(), 1);  // signs that would cover each other: the first one is drawn
    QList<widgets::TimeMark> marks;
    const auto add = [&](const feed::TimeBarMark& mark) {
        if (mark.until_hlc != 0 || mark.hlc < m_from || mark.hlc > m_to) return;
        const double at = fraction(mark.hlc);
        if (m_minutes != default_minutes && !marks.isEmpty() && at - marks.back().at < room) return;
        marks.push_back({at, glyphOf(mark.kind), QStringLiteral("%1 %2").arg(mark.text, feed::momentText(mark.hlc, m_to, zone))});
    };
    for (const auto& mark : feed.oldMarks())
        if (mark.hlc < feed.windowHlc() && (feed.marks().empty() || mark.hlc < feed.marks().front().hlc)) add(mark);
    for (const auto& mark : feed.marks()) add(mark);
    // Outages of the daemon are never in the live stream, and may have begun before the visible range.
    for (const auto& mark : feed.oldMarks()) {
        if (mark.until_hlc <= m_from || mark.hlc > m_to) continue;
        const QString name = tr("%1: down from %2 to %3").arg(mark.text, feed::momentText(mark.hlc, m_to, zone), feed::momentText(mark.until_hlc, m_to, zone));
        marks.push_back({fraction(std::max(mark.hlc, m_from)), glyphOf(mark.kind), name, fraction(std::min(mark.until_hlc, m_to))});
    }
    m_bar->setMarks(marks);
}

void TimeBarLink::drawTicks() {
    const auto zone = m_context.session->zone();
    const double span = static_cast<double>(m_to - m_from);
    QList<widgets::TimeTick> ticks;
    std::int64_t step = minute_ns;
    for (const std::int64_t minutes : {1, 2, 5, 15, 30, 60, 240, 1440, 7 * 1440, 30 * 1440, 90 * 1440, 365 * 1440})
        if (step = minutes * minute_ns; span / static_cast<double>(step) <= 4.0) break;
    const bool days = step >= 1440 * minute_ns;
    const std::int64_t offset = days ? feed::offsetMinutes(m_from, zone) * minute_ns : 0;  // a day begins when its clocks say so
    for (std::int64_t at = ((m_from + offset) / step + 1) * step - offset; at < m_to; at += step)
        if (fraction(at) < 0.94) ticks.push_back({fraction(at), days ? feed::dueShort(at, m_to + 2 * 1440 * minute_ns, zone) : feed::timeText(at, zone, feed::Precision::Minutes)});
    ticks.push_back({1.0, tr("now", "where the time axis ends")});
    m_bar->setTicks(ticks);
}

// What is on its way, or may be missing, is said where the time stands; nothing moves for it.
QString TimeBarLink::pastRemark() const {
    const auto& feed = *m_context.feed;
    if (feed.loading()) return tr("loading from disk");
    if (!feed.isFar()) return feed::counted(feed.newEvents(), tr("+1 new event"), tr("+%1 new events"));
    if (!feed.stretch().missing.isEmpty()) return feed.stretch().missing;
    const auto zone = m_context.session->zone();
    return tr("from disk: %1 to %2").arg(feed::timeText(feed.stretch().fromHlc, zone, feed::Precision::Seconds), feed::timeText(feed.stretch().untilHlc, zone, feed::Precision::Seconds));
}

void TimeBarLink::tick() {
    if (m_bar->isHidden()) return;
    const auto& feed = *m_context.feed;
    m_bar->setPaused(feed.isPast() && !feed.plays());
    if (feed.isLive()) {
        m_bar->setLive();
        return m_bar->setHead(1.0);
    }
    const auto zone = m_context.session->zone();
    const std::int64_t now = feed.nowHlc();
    m_bar->setPast(feed::momentText(now, feed.liveHlc(), zone, feed::Precision::Milliseconds));
    m_bar->setHead(std::clamp(static_cast<double>(now - m_from) / static_cast<double>(std::max<std::int64_t>(m_to - m_from, 1)), 0.0, 1.0));
    m_bar->setRemark(pastRemark());
    const QString time = feed::timeText(now, zone);  // beside its day there is no room for thousandths
    m_bar->setTime(time.contains(u' ') ? feed::timeText(now, zone, feed::Precision::Seconds) : time, feed::zoneText(now, zone));
}

void TimeBarLink::scrub(double fraction) {
    if (fraction >= 0.999) m_context.feed->setLive();
    else m_context.feed->scrubToTime(m_from + static_cast<std::int64_t>(fraction * static_cast<double>(m_to - m_from)));
}

}  // namespace indoubt::console::shell
