// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/feed.h"

#include <QCoreApplication>
#include <QScopeGuard>
#include <algorithm>
#include <chrono>

#include "feed/stream/feed_inside.h"
#include "feed/text/localized.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::feed {

namespace {

std::int64_t wallNs() { return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count(); }
constexpr std::int64_t second_ns = 1'000'000'000, activity_seconds_max = 86'400;

}  // namespace

Feed::Feed(QObject* parent) : Feed(0, parent) {}

Feed::Feed(std::size_t eventsMax, QObject* parent) : QObject(parent), m_inside(std::make_unique<Inside>(this, eventsMax)), m_wallNs(wallNs) {
    qRegisterMetaType<FeedDelta>();
    if (auto* application = QCoreApplication::instance()) application->installEventFilter(this);
    connect(this, &Feed::timeChanged, this, &Feed::noteActivity);
    connect(this, &Feed::connectionChanged, this, &Feed::noteActivity);
    connect(&m_inside->ask, &QTimer::timeout, this, &Feed::askClock);
    connect(&m_inside->second, &QTimer::timeout, this, &Feed::secondPassed);
    connect(&m_inside->second, &QTimer::timeout, this, &Feed::askHosts);
    connect(&m_inside->second, &QTimer::timeout, this, &Feed::askSpan);
    m_inside->second.start();
    connect(&m_inside->play, &QTimer::timeout, this, &Feed::playOn);
}

Feed::~Feed() = default;

void Feed::setMemory(std::size_t bytes) { m_inside->engine.setMemory(bytes); }

void Feed::setPaymentsMax(std::size_t payments) { m_inside->engine.setPaymentsMax(payments); }

void Feed::attach(std::shared_ptr<client::OperatorClient> client) {
    auto* inside = m_inside.get();
    inside->client = client;
    inside->untilSpan = 0;
    m_attached = m_reading = true;
    m_wholeHlc = m_wallNs();  // until the cluster says more
    m_behind = m_rejectedPayments = false;
    // The new cluster is shown only when its state has been read. Until then, the previous one must not appear under the new name.
    if (m_source > 0) forget();
    inside->pollsHosts = true;
    noteActivity();
    inside->ask.start();
    inside->pool.start([inside, client, source = ++m_source] {
        inside->subscription.reset();
        inside->engine.restart(source);
        inside->subscription = client->watch(inside->engine, client::recent_state);
    });
    askSpan();
}

void Feed::forget() {
    ++m_source;
    m_span = {};
    m_oldMarks.clear();
    m_hosts.clear();
    m_hostedNodes.clear();
    Publication empty;
    empty.any = empty.restarted = empty.reading = true;
    empty.generation = m_generation;
    show(std::move(empty));
}

void Feed::detach() {
    auto* inside = m_inside.get();
    inside->client.reset();
    inside->ask.stop();
    noteActivity();
    m_attached = m_behind = false;
    inside->pool.start([inside] { inside->subscription.reset(); });
}

void Feed::inject(std::vector<events::Event> batch) { m_inside->engine.events(std::move(batch)); }

void Feed::drain() {
    Publication p;
    if (m_inside->engine.take(p)) p.source == m_source ? show(std::move(p)) : m_inside->engine.letGo(std::move(p));
}

void Feed::show(Publication p) {
    m_turnHlc = 0;
    noteActivity();
    // What was shown goes with the publication, and that is freed where it was made: thousands of shares of the state are.
    const auto rest = qScopeGuard([&] { m_inside->engine.letGo(std::move(p)); });
    if (p.restarted) {
        m_marks.clear();
        m_activity.clear();
        m_watermark = {};
        m_inside->newStream = true;
        askClock();
        m_paused = false;
        m_far = m_loading = false;
        m_stretch = {};
        m_inside->past.forget();
    }
    const quint64 before = p.folded ? 0 : m_total;
    std::optional<events::EventRef> aim;  // what a paused view stands behind, before the places change
    if (p.folded && !m_far && isPast() && m_target > 0 && m_target <= m_rows.size()) {
        const auto& row = m_rows.row(m_rows.at(static_cast<std::size_t>(m_target - 1)));
        aim = events::EventRef{m_rows.node(row), row.incarnation, row.seq};
    }
    std::swap(m_newest, p.newest);
    std::swap(m_rows, p.rows);
    m_total = m_rows.size();
    m_generation = p.generation;
    m_firstCut = p.firstCut;
    m_foldedAway = p.foldedAway;
    m_firstHlc = p.firstHlc;
    const bool other = std::exchange(m_reading, p.reading) != p.reading;
    m_marks.insert(m_marks.end(), p.marks.begin(), p.marks.end());
    for (const auto& second : p.activity) addActivity(m_activity, second.second, second.events);
    // The bar begins where time travel does.
    const std::int64_t oldest = std::max(p.firstHlc, m_activity.empty() ? 0 : (m_activity.back().second - activity_seconds_max) * second_ns);
    std::erase_if(m_activity, [&](const ActivitySecond& second) { return second.second < oldest / second_ns; });
    if (p.folded) std::erase_if(m_marks, [&](const TimeBarMark& mark) { return mark.hlc < oldest; });
    if (p.sinceHlc) m_wholeHlc = p.sinceHlc;
    if (p.arrivedAtNs) heard(p);
    if (p.connection) contact(m_stream = localized(*p.connection));
    emit arrived();
    if (isLive()) {
        const bool moved = p.any && (m_total != before || p.restarted || p.folded || !p.changed.empty());
        m_view = m_newest;
        m_shown = m_total;
        if (moved) {
            std::sort(p.changed.begin(), p.changed.end());
            p.changed.erase(std::unique(p.changed.begin(), p.changed.end()), p.changed.end());
            emit advanced({std::move(p.changed), std::min(p.firstRow, before), m_total, p.reordered, p.restarted || p.folded, p.restarted || p.folded, p.restarted});
        }
        if (other) emit timeChanged();
        return;
    }
    if (other) emit timeChanged();
    if (p.folded && m_far) {
        if (m_backTo) scrubToTime(*m_backTo);  // the places that were ordered are over
        return;
    }
    if (p.folded) {
        const auto place = aim ? placeOf(*aim) : std::nullopt;
        takeFolded(place ? *place + 1 : 0);
        return;
    }
    if (p.past && p.past->number == m_seekNumber) {
        const bool far = std::exchange(m_far, false);
        if (far) m_inside->past.forget();
        m_stretch = {};
        m_loading = false;
        m_view = std::move(p.past->view);
        stand(p.past->events, far);
        return;
    }
    // Late events may have gone in before the cut: the same moment is now one place further, and knows more.
    // A seek that is under way has left that moment, and must not be undone.
    if (!m_far && !m_loading && m_shown == m_target && (p.reordered || p.fetched) && m_shown > 0)
        if (const auto place = placeOf({m_cut.node, m_cut.incarnation, m_cut.seq}); place && (p.fetched || *place + 1 != m_shown)) seek(*place + 1);
}

QString Feed::notKnown() const {
    if (outOfTouch()) return tr("Unknown: connection lost.");
    return reading() ? tr("Loading events...") : QString();
}

std::int64_t Feed::liveHlc() const {
    if (m_lostHlc) return m_lostHlc;
    if (!m_standsInTurn) return runningHlc();
    if (m_turnHlc == 0) {
        m_turnHlc = runningHlc();
        QMetaObject::invokeMethod(
            const_cast<Feed*>(this), [this] { m_turnHlc = 0; }, Qt::QueuedConnection);
    }
    return m_turnHlc;
}
std::int64_t Feed::nowHlc() const { return isLive() ? liveHlc() : m_cutHlc; }

events::Position Feed::lastPosition() const {
    const view::EventRows& all = rows();
    if (m_shown == 0 || m_shown > all.size()) return {};
    return all.position(all.row(all.at(static_cast<std::size_t>(m_shown - 1))));
}

events::EventRef Feed::lastShown() const {
    const events::Position last = lastPosition();
    return {last.node, last.incarnation, last.seq};
}

std::optional<quint64> Feed::placeOf(const events::EventRef& event) const {
    const view::RowId id = rows().find(event);
    if (id == view::no_row) return std::nullopt;
    return rows().position_of(id);
}

std::vector<events::Event> Feed::eventsOf(const base::Xid& xid) const {
    std::vector<events::Event> events;
    const view::EventRows& all = rows();
    for (const view::RowId id : all.rows_of(xid))
        if (isLive() || all.position_of(id) < m_shown) events.push_back(all.event(id));
    return events;
}

void Feed::wantTrace(const base::Xid& xid) {
    auto* inside = m_inside.get();
    if (!inside->client || xid.empty() || view::is_request(xid)) return;
    inside->pool.start([inside, client = inside->client, xid] {
        // A service that has the trace no longer, or does not answer, changes nothing here: the pane says "not traced".
        if (!client->keep_trace(xid).ok()) return;
        auto events = client->timeline(xid);
        if (!events.ok() || events->empty()) return;
        inside->past.tell(xid, *events);
        inside->engine.told(xid, std::move(events.value()));
    });
}

}  // namespace indoubt::console::feed
