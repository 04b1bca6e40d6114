// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/feed_engine.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>

#include "feed/session/steady.h"
#include "feed/stream/time_marks.h"

namespace indoubt::console::feed {

namespace {

using Clock = std::chrono::steady_clock;
constexpr auto publish_interval = std::chrono::milliseconds(33);
// Each publication copies what has changed and repaints the lists. Above this rate of events, their rows pass too fast to be read anyway.
constexpr auto busy_publish_interval = std::chrono::milliseconds(200);
constexpr double busy_events_per_second = 4000;
constexpr auto patience = std::chrono::seconds(20);  // by then something is shown in any case
constexpr std::size_t slice_events = 4096;          // between two looks at orders: some milliseconds
constexpr std::size_t overlap_events_max = 16384;   // an heir begins so far back, so that what comes late finds its place in it
constexpr std::size_t measure_events = 8192;        // so many later the memory is counted anew
constexpr std::size_t keyframe_events = 8192;       // a moment between two folds half as many, some 10 ms; each keyframe holds what changed since the last
constexpr std::size_t window_events_min = 65536;    // where accounts alone fill the memory, so many events are kept all the same
constexpr auto retire_time = std::chrono::seconds(5);  // where nobody takes what is shown
constexpr std::size_t inbox_events_max = 8192;      // 900 bytes each: then whoever tells them waits, and the cluster leaves out what a slow viewer has no time for

// A reader that was away too long, or too slow, has missed events, and is told the state anew.
bool tellsAnew(const events::Event& event) {
    return event.kind == events::EventKind::gap && event.topic() == events::NoteTopic::state_resent;
}

}  // namespace

void addActivity(std::vector<ActivitySecond>& activity, std::int64_t second, quint32 events) {
    if (activity.empty() || activity.back().second < second) {
        activity.push_back({second, events});
        return;
    }
    const auto it = std::lower_bound(activity.begin(), activity.end(), second, [](const ActivitySecond& a, std::int64_t s) { return a.second < s; });
    if (it != activity.end() && it->second == second) it->events += events;
    else activity.insert(it, {second, events});
}

FeedEngine::FeedEngine(std::function<void()> wake, std::size_t eventsMax, std::function<base::MemoryUse()> memory)
    : m_wake(std::move(wake)), m_eventsMax(eventsMax == 0 ? std::size_t{1} << 31 : std::max<std::size_t>(eventsMax, 16)), m_memory(std::move(memory)), m_history(keyframe_events) {
    setMemory(console_bytes);
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "feed");
        run();
    });
}

template <class Change>
void FeedEngine::hand(Change change) {
    {
        const std::lock_guard lock(m_mutex);
        change();
    }
    m_something.notify_one();
}

FeedEngine::~FeedEngine() {
    hand([&] { m_stop = true; });
    m_room.notify_all();
    m_thread.join();
}

void FeedEngine::events(std::vector<events::Event>&& batch) {
    {
        std::unique_lock lock(m_mutex);
        m_room.wait(lock, [this] { return m_stop || m_inbox.size() < inbox_events_max; });
        if (m_inbox.empty()) m_inbox = std::move(batch);
        else m_inbox.insert(m_inbox.end(), std::make_move_iterator(batch.begin()), std::make_move_iterator(batch.end()));
    }
    m_something.notify_one();
}

void FeedEngine::connection(const Text& text) {
    hand([&] { m_connection = text; });
}

void FeedEngine::whole(bool all) {
    hand([&] { m_whole = all; });
}

void FeedEngine::told(const base::Xid& xid, std::vector<events::Event>&& events) {
    hand([&] { m_toldInbox.emplace_back(xid, std::move(events)); });
}

bool FeedEngine::start_over() {
    restart();
    return true;
}

void FeedEngine::restart(std::optional<quint64> source) {
    hand([&] {
        m_nextSource = source.value_or(m_nextSource);
        m_inbox.clear();
        m_toldInbox.clear();
        m_whole.reset();
        m_restartOrder = true;
    });
}

void FeedEngine::seek(quint64 number, quint64 events, quint64 generation) {
    hand([&] { m_seekOrder = Seek{number, events, generation}; });
}

bool FeedEngine::take(Publication& publication) {
    const std::lock_guard lock(m_mutex);
    m_onItsWay = false;
    if (!m_published.any) return false;
    publication = std::move(m_published);
    m_published = {};
    return true;
}

void FeedEngine::letGo(Publication&& before) {
    const std::lock_guard lock(m_mutex);
    m_gone.push_back(std::move(before));
}

void FeedEngine::run() {
    auto interval = publish_interval;
    auto last = Clock::now() - interval;
    std::size_t absorbed = 0;  // since `last`
    const auto publishIfDue = [&] {
        const std::chrono::duration<double> passed = Clock::now() - last;
        if (passed < interval) return;
        const bool busy = static_cast<double>(std::exchange(absorbed, 0)) > busy_events_per_second * passed.count();
        interval = busy && !m_reading ? busy_publish_interval : publish_interval;
        publish();
        last = Clock::now();
    };
    while (true) {
        std::vector<events::Event> batch;
        decltype(m_toldInbox) told;
        std::vector<Publication> gone;
        std::optional<bool> whole;
        {
            std::unique_lock lock(m_mutex);
            const auto ready = [this] { return m_stop || m_restartOrder || m_seekOrder || m_connection || m_whole || !m_inbox.empty() || !m_toldInbox.empty(); };
            if (m_dirty) m_something.wait_until(lock, last + interval, ready);
            else if (m_held) m_something.wait_until(lock, m_beganAt + patience, ready);
            else if (m_retired) m_something.wait_until(lock, m_retiredAt + retire_time, ready);
            else m_something.wait(lock, ready);
            if (m_stop) return;
            if (m_restartOrder) {
                m_restartOrder = false;
                m_source = m_nextSource;
                m_history = view::History(keyframe_events);
                m_heir.reset();
                m_draft = {};
                m_draft.restarted = true;
                m_beganAt = Clock::now();
                m_reading = m_held = true;
                m_seenDown.clear();
                m_heardHlc = 0;
                m_missed.reset();
                m_dirty = true;
            }
            if (m_connection) {
                m_draft.connection = std::move(m_connection);
                m_connection.reset();
                m_dirty = true;
            }
            batch.swap(m_inbox);
            told.swap(m_toldInbox);
            gone.swap(m_gone);
            whole.swap(m_whole);
        }
        m_room.notify_all();
        if (whole == false) m_reading = m_dirty = true;
        const bool taken = std::any_of(gone.begin(), gone.end(), [this](const Publication& before) { return before.generation == m_generation; });
        gone.clear();
        if (m_retired && (taken || Clock::now() - m_retiredAt >= retire_time)) m_retired.reset();
        const std::int64_t arrived = steadyNs();
        const std::size_t slice = std::min(slice_events, m_eventsMax / 8);  // a slice is what the bound may be passed by
        for (std::size_t from = 0; from < batch.size(); from += slice) {
            m_draft.arrivedAtNs = arrived;  // each part that is shown says up to when it tells
            absorb(batch, from, std::min(batch.size(), from + slice));
            foldOld();
            answerSeek();
            absorbed += std::min(slice, batch.size() - from);
            publishIfDue();
        }
        if (whole == true) m_reading = m_held = false, m_dirty = true;
        seeWhetherWhole();
        for (auto& [xid, events] : told) tell(xid, std::move(events));
        answerSeek();
        if (m_dirty) publishIfDue();
    }
}

void FeedEngine::absorb(std::vector<events::Event>& batch, std::size_t from, std::size_t to) {
    const std::size_t before = m_history.size();
    if (!m_draft.any) m_draft.firstRow = before;
    for (std::size_t i = from; i < to; ++i) {
        const events::Event& event = batch[i];
        if (tellsAnew(event)) {
            beginAnew(event);
            continue;
        }
        if (m_missed && event.hlc >= m_missed->hlc) goOn();
        const bool again = m_missed && event.hlc <= m_missedFromHlc;
        m_heardHlc = std::max(m_heardHlc, event.hlc);
        const events::Position newest = m_history.now().last_position();
        if (!m_history.append(event)) continue;
        if (m_heir) m_heir->append(event);
        if (events::position(event) < newest) {
            // Late: it took a place ahead, everything from there on has moved by one.
            m_draft.reordered = true;
            m_draft.firstRow = std::min<quint64>(m_draft.firstRow, m_history.events().lower_bound(events::position(event)));
        }
        if (again) continue;
        addActivity(m_draft.activity, event.hlc / 1'000'000'000, 1);
        if (const auto mark = markOf(event, m_seenDown)) m_draft.marks.push_back(*mark);
    }
    m_draft.any = m_draft.any || m_history.size() != before;
    m_dirty = m_dirty || m_draft.any;
}

// Newer events than the stream's are left to it: a view that has some of them and not the others would be of no moment that ever was.
void FeedEngine::tell(const base::Xid& xid, std::vector<events::Event> events) {
    std::erase_if(events, [this](const events::Event& event) { return event.hlc > m_heardHlc; });
    if (events.empty()) return;
    const std::size_t before = m_history.size();
    if (!m_draft.any) m_draft.firstRow = before;
    m_history.tell(xid, events);
    if (m_heir) m_heir->tell(xid, events);
    if (m_history.size() != before) {
        m_draft.reordered = true;
        m_draft.firstRow = std::min<quint64>(m_draft.firstRow, m_history.events().lower_bound(events::position(events.front())));
    }
    m_draft.any = m_draft.fetched = m_dirty = true;
}

void FeedEngine::setMemory(std::size_t consoleBytes) {
    m_allowance.change(consoleBytes);
    m_bytesMax = std::max(consoleBytes - std::min(consoleBytes, other_bytes), window_bytes_min) * 5 / 9;
    m_something.notify_one();
}

double FeedEngine::full() {
    judge();
    const std::size_t all = m_bytesMax, bytesMax = static_cast<std::size_t>(static_cast<double>(all) * m_part);
    const std::size_t payments = std::min(m_paymentsMax.load(), bytesMax * 2 / 5 / view::History::payment_bytes);
    const std::size_t size = m_history.size(), own = size - m_history.first_cut();  // what is told of open payments from before is not ours to bound
    const bool anew = all != m_measuredFor || size < m_measuredAt || size - m_measuredAt >= measure_events;
    if (anew || payments != m_payments) {
        m_payments = payments;
        m_history.now().set_retained_max(payments);
        if (m_heir) m_heir->now().set_retained_max(payments);
    }
    if (anew) {
        m_measuredFor = all;
        m_measuredAt = size;
        measure(bytesMax);
    }
    const double byEvents = static_cast<double>(own) / static_cast<double>(m_eventsMax);
    return own < window_events_min ? byEvents : std::max(byEvents, m_byBytes);
}

// The history's size is an estimate. If the process still uses too much memory, keep less. While a window that was replaced is still there
// nobody can tell.
void FeedEngine::judge() {
    const auto now = Clock::now();
    if (m_retired || now - m_judgedAt < base::memory_judged_every) return;
    m_judgedAt = now;
    m_part = base::part_of_share(m_part, m_memory());
}

void FeedEngine::measure(std::size_t bytesMax) {
    const std::size_t state = m_history.state_bytes();
    m_byBytes = static_cast<double>(m_history.event_bytes()) / static_cast<double>(bytesMax - std::min(state, bytesMax * 3 / 4));
    const base::MemoryUse use = m_memory();
    base::give_spare_back(use);
    if (!m_retired && use.tight()) m_byBytes = 1;
}

void FeedEngine::foldOld() {
    const double used = full();
    const std::size_t size = m_history.size();
    if (!m_heir && used >= 0.5) m_heir = m_history.after(size - std::min({size, overlap_events_max, m_eventsMax / 4}));
    if (!m_heir || used < 1) return;
    replaceBy(std::move(*m_heir));
}

void FeedEngine::replaceBy(view::History&& history) {
    m_measuredAt = 0;
    m_retired = std::move(m_history);
    m_retiredAt = Clock::now();
    m_history = std::move(history);
    m_heir.reset();
    ++m_generation;
    m_draft.past.reset();
    m_draft.any = m_draft.folded = m_draft.reordered = m_dirty = true;
    m_draft.firstRow = 0;
}

// The state names what is open now. What was open here and has ended meanwhile nobody will ever mention again: it would wait for ever.
void FeedEngine::beginAnew(const events::Event& gap) {
    replaceBy(view::History(keyframe_events));
    m_missed = gap;
    m_missedFromHlc = m_heardHlc;
    m_draft.sinceHlc = gap.hlc;
    m_reading = true;
}

// The state is told, and what comes now is new.
void FeedEngine::goOn() {
    if (m_heir) m_heir->append(*m_missed);
    m_history.append(*std::exchange(m_missed, std::nullopt));
    m_reading = false;
    m_draft.any = m_dirty = true;
}

void FeedEngine::answerSeek() {
    std::optional<Seek> order;
    {
        const std::lock_guard lock(m_mutex);
        order.swap(m_seekOrder);
    }
    if (!order || order->generation != m_generation) return;
    // Before the earliest state that is known there is none to show.
    const quint64 events = std::clamp<quint64>(order->events, m_history.first_cut(), m_history.size());
    m_draft.past = Publication::Past{order->number, events, m_history.at(static_cast<std::size_t>(events))};
    m_dirty = true;
    publish();  // a person waits for it
}

// Payments of yesterday are told from their beginning on. Until their end has come too they would look stuck, so nothing is shown before the
// service says that it has told all.
void FeedEngine::seeWhetherWhole() {
    const bool late = Clock::now() - m_beganAt >= patience, broken = m_draft.connection && !m_draft.connection->empty();
    if (!m_reading || late || broken) m_held = false;
}

void FeedEngine::publish() {
    if (!m_dirty || (m_held && m_history.size() > 0)) return;
    m_dirty = false;
    m_draft.reading = m_reading;
    auto changed = m_history.now().take_changed();
    m_draft.changed.insert(m_draft.changed.end(), changed.begin(), changed.end());
    m_draft.newest = m_history.now();
    m_draft.rows = m_history.events();
    m_draft.lastHlc = m_history.now().last_hlc();
    m_draft.heardHlc = m_heardHlc;
    m_draft.generation = m_generation;
    m_draft.source = m_source;
    m_draft.firstCut = m_history.first_cut();
    m_draft.foldedAway = m_history.folded_away();
    if (m_draft.firstCut > 0) m_draft.firstHlc = m_draft.rows.row(m_draft.rows.at(static_cast<std::size_t>(m_draft.firstCut) - 1)).hlc;
    m_draft.any = true;
    bool wake = false;
    {
        const std::lock_guard lock(m_mutex);
        if (!m_published.any || m_draft.restarted) {
            m_published = std::move(m_draft);
        } else {
            auto& p = m_published;
            p.newest = std::move(m_draft.newest);
            p.rows = std::move(m_draft.rows);
            p.changed.insert(p.changed.end(), m_draft.changed.begin(), m_draft.changed.end());
            p.firstRow = std::min(p.firstRow, m_draft.firstRow);
            p.reordered = p.reordered || m_draft.reordered;
            p.fetched = p.fetched || m_draft.fetched;
            p.marks.insert(p.marks.end(), m_draft.marks.begin(), m_draft.marks.end());
            for (const auto& second : m_draft.activity) addActivity(p.activity, second.second, second.events);
            p.lastHlc = m_draft.lastHlc;
            p.heardHlc = m_draft.heardHlc;
            p.reading = m_draft.reading;
            if (m_draft.arrivedAtNs) p.arrivedAtNs = m_draft.arrivedAtNs;
            if (m_draft.sinceHlc) p.sinceHlc = m_draft.sinceHlc;
            if (m_draft.connection) p.connection = std::move(m_draft.connection);
            p.generation = m_draft.generation;
            p.firstCut = m_draft.firstCut;
            p.foldedAway = m_draft.foldedAway;
            p.firstHlc = m_draft.firstHlc;
            if (m_draft.folded) {
                p.folded = true;
                p.past.reset();
            }
            if (m_draft.past) p.past = std::move(m_draft.past);
        }
        if (!m_onItsWay) wake = m_onItsWay = true;
    }
    m_draft = {};
    m_draft.firstRow = m_history.size();
    if (wake) m_wake();
}

}  // namespace indoubt::console::feed
