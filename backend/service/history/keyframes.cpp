// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/keyframes.h"

#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "base/give_way.h"
#include "service/hub/folded_logs.h"
#include "view/fold/history_gaps.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {
using namespace std::chrono_literals;
constexpr auto look_again = 250ms;
constexpr auto at_once = 5ms;  // so long it reads while the cluster is busy...
constexpr auto breath = 60ms;  // ...and then lets others have the processor: so it still keeps up with a thousand payments a second
constexpr int niceness = 10;
constexpr std::uint64_t clock_every = 64;  // records, or accounts that they open
constexpr std::int64_t minute_ns = 60'000'000'000;
constexpr std::uint64_t compression = 5;  // about so much smaller a state is in the file
constexpr std::uint64_t bytes_of_account = 64;

// By what is known of nodes, when their process ended.
struct LeftOver {
    std::set<NodeId> up;                            // or suspended, and no event says how they went down
    std::map<std::uint64_t, events::Event> faults;  // as they began
};
LeftOver left_over(const std::vector<events::Event>& marks) {
    LeftOver left;
    for (const auto& mark : marks) {
        if (mark.kind == events::EventKind::restart) left.up.insert(mark.node);
        if (mark.kind == events::EventKind::crash || view::begins_gap(mark)) left.up.erase(mark.node);
        if (mark.kind == events::EventKind::fault_on && mark.note()) left.faults[mark.note()->count] = mark;
        if (mark.kind == events::EventKind::fault_off && mark.note()) left.faults.erase(mark.note()->count);
    }
    return left;
}

events::Event fault_over(const events::Event& fault, std::int64_t hlc) {
    events::Event event;  // of no life: no node made it
    event.node = fault.node;
    event.seq = fault.note()->count;
    event.hlc = event.at_ns = hlc;
    event.kind = events::EventKind::fault_off;
    event.payload = fault.payload;
    return event;
}

// One that was exchanged, or has lost its end, tells something else there. Who is down is believed.
bool are_of_these_logs(Host& host, const std::vector<storage::Keyframe::Place>& places) {
    return std::ranges::all_of(places, [&host](const storage::Keyframe::Place& place) {
        if (place.lsn <= 1) return true;
        const auto last = host.records(place.node, place.lsn - 1, 1);
        if (!last) return last.error().code == base::ErrorCode::unavailable;
        return !last->events.empty() && last->events.front().lsn == place.lsn - 1 && last->events.front().hlc == place.last_hlc;
    });
}

// Logs have no gaps: fewer records were folded than they hold up to there.
bool left_some_out(const std::vector<storage::Keyframe::Place>& places, std::uint64_t records) {
    std::uint64_t written = 0;
    for (const auto& place : places) written += place.lsn - 1;
    return records < written;
}

}  // namespace

// What the thread knows while it reads.
class Keyframes::Follower {
  public:
    Follower(Host& host, storage::HistoryFile& file, const KeyframeSettings& settings) : m_host(host), m_file(file), m_settings(settings) {}

    void look();  // what is new, of logs and of nodes
    // For so long at most, or until `stopping`. True: nothing is left to read for now.
    bool read(std::chrono::steady_clock::time_point until, const std::atomic<bool>& stopping);
    bool busy() const { return m_busy; }  // others write meanwhile
    bool due() const;                     // a keyframe
    void write();
    Known known() const { return {std::max(m_hlc, m_edge), m_minutes}; }

  private:
    void end_of_before(std::vector<events::Event>& marks);
    void resume();
    void open_cursor();
    std::vector<storage::Keyframe::Place> places() const;
    void take(events::Event&& record);

    Host& m_host;
    storage::HistoryFile& m_file;
    const KeyframeSettings& m_settings;
    std::optional<LogCursor> m_cursor;
    FoldedLogs m_folded;
    std::map<NodeId, storage::Keyframe::Place> m_places;
    std::deque<events::Event> m_marks;  // not folded yet
    storage::HistoryFile::Minutes m_minutes;
    std::uint64_t m_records = 0, m_since = 0, m_state_bytes = 0, m_written = 0;
    std::int64_t m_hlc = 0, m_edge = 0;  // of the last record; everything up to the edge was read
    bool m_busy = false, m_begun = false;
};

std::vector<storage::Keyframe::Place> Keyframes::Follower::places() const {
    std::vector<storage::Keyframe::Place> places;
    for (const auto& [node, place] : m_places) places.push_back(place);
    return places;
}

void Keyframes::Follower::open_cursor() {
    LogPlaces places;
    for (const auto& [node, place] : m_places) places.push_back({node, place.lsn});
    m_cursor.emplace(m_host);
    m_cursor->go_to(places);
}

// From the latest keyframe that is true. What was damaged when one was made may have been made good since.
void Keyframes::Follower::resume() {
    m_folded = FoldedLogs();
    m_places.clear();
    m_minutes.clear();
    m_records = m_since = m_state_bytes = 0;
    m_hlc = m_edge = 0;
    const auto is_true = [this](const storage::Keyframe& one) {
        return !left_some_out(one.places, one.records) && are_of_these_logs(m_host, one.places);
    };
    if (auto keyframe = m_file.latest(is_true)) {
        if (auto state = wire::decode_events(keyframe->state, wire::Origin::own)) {
            m_folded = FoldedLogs(std::move(*state));
            for (const auto& place : keyframe->places) m_places[place.node] = place;
            m_records = keyframe->records;
            m_state_bytes = keyframe->state.size();
            m_hlc = keyframe->hlc;
        }
    }
    (void)m_file.drop_behind(m_hlc);
    m_marks.clear();
    for (auto& mark : m_file.marks(m_hlc + 1, std::numeric_limits<std::int64_t>::max()))
        if (only_delivered_once(mark)) m_marks.push_back(std::move(mark));
    open_cursor();
}

// A process that was killed left no event that says its nodes went with it: the last record is the last that is known of those that were
// up. And every fault ends with its process.
void Keyframes::Follower::end_of_before(std::vector<events::Event>& marks) {
    std::int64_t start = std::numeric_limits<std::int64_t>::max();
    for (const auto& mark : marks)
        if (mark.kind == events::EventKind::restart) start = std::min(start, mark.hlc);
    if (m_begun || start == std::numeric_limits<std::int64_t>::max()) return;
    m_begun = true;
    const auto before = m_file.marks(0, start - 1);
    const LeftOver left = left_over(before);
    if (left.up.empty() && left.faults.empty()) return;
    LogCursor cursor(m_host);
    cursor.go_behind(start - 1);
    const auto record = cursor.previous();
    const std::int64_t end = std::max(before.back().hlc, record ? record->hlc : 0) + 1;
    for (const NodeId node : left.up) marks.push_back(view::gap_from(node, end));
    for (const auto& [id, fault] : left.faults) marks.push_back(fault_over(fault, left.up.empty() ? end : start - 1));
}

void Keyframes::Follower::look() {
    const std::int64_t edge = m_host.now_ns() - m_settings.behind_ns;
    auto marks = m_host.hub().take_node_events();
    end_of_before(marks);
    (void)m_file.add_marks(marks);
    if (!m_cursor) {
        resume();
    } else {
        std::sort(marks.begin(), marks.end(), sooner);
        for (auto& mark : marks)
            if (mark.hlc > m_hlc && only_delivered_once(mark)) m_marks.push_back(std::move(mark));
        if (!m_cursor->look_again()) {
            if (!left_some_out(places(), m_records) && are_of_these_logs(m_host, places()))
                open_cursor();
            else
                resume();  // a record was made good; or a node has started without the end of its log, and writes other records there
        }
    }
    m_edge = edge;
    const std::uint64_t written = m_cursor->written();
    m_busy = written > std::exchange(m_written, written);
}

void Keyframes::Follower::take(events::Event&& record) {
    for (; !m_marks.empty() && m_marks.front().hlc <= record.hlc; m_marks.pop_front()) m_folded.fold(std::move(m_marks.front()));
    if (record.record() && record.record()->kind == events::RecordKind::incarnation) (void)m_file.add_marks({record});
    m_places[record.node] = {record.node, record.lsn + 1, record.hlc};
    m_hlc = record.hlc;
    ++m_minutes[record.hlc / minute_ns];
    ++m_records;
    ++m_since;
    m_folded.fold(std::move(record));
}

bool Keyframes::Follower::read(std::chrono::steady_clock::time_point until, const std::atomic<bool>& stopping) {
    look();
    const std::int64_t edge = std::exchange(m_edge, m_hlc);
    for (std::uint64_t work = 0; !stopping && !due();) {
        const events::Event* next = m_cursor->peek();
        if (!next || next->hlc > edge) {
            m_edge = edge;
            return true;
        }
        if (next->hlc < m_hlc) {  // its node was down when the others were read
            (void)m_file.drop_behind(next->hlc - 1);
            resume();
            return false;
        }
        work += 1 + (next->record() ? next->record()->accounts.size() : 0);
        take(std::move(*m_cursor->next()));
        if (m_busy) until += base::let_others_pass();
        if (work < clock_every) continue;
        if (std::chrono::steady_clock::now() > until) return false;
        work = 0;
    }
    return false;
}

bool Keyframes::Follower::due() const {
    if (m_since < m_settings.every_records) return false;
    const std::uint64_t bytes = std::max(m_state_bytes, m_folded.accounts() * bytes_of_account);  // of the first, nobody knows yet
    return m_since >= m_settings.records_max || bytes / compression <= m_since * m_settings.bytes_per_record;
}

void Keyframes::Follower::write() {
    storage::Keyframe keyframe;
    keyframe.hlc = m_hlc;
    keyframe.records = m_records;
    keyframe.places = places();
    keyframe.state.reserve(m_state_bytes + m_state_bytes / 16);
    m_folded.restate([&keyframe](events::Event&& event) { wire::add_event_to_batch(keyframe.state, event); });
    m_state_bytes = keyframe.state.size();
    m_since = 0;
    if (m_file.add(keyframe, m_minutes)) m_minutes.clear();  // else the next one has them too
}

Keyframes::Keyframes(Host& host, std::string path, KeyframeSettings settings)
    : m_host(host), m_path(std::move(path)), m_settings(settings) {
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "history");
        base::give_way(niceness);
        run();
    });
}

Keyframes::~Keyframes() {
    stop();
    if (m_file) (void)m_file->add_marks(m_host.hub().take_node_events());
}

void Keyframes::stop() {
    {
        std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_changed.notify_all();
    if (m_thread.joinable()) m_thread.join();
}

void Keyframes::run() {
    auto file = storage::HistoryFile::open(m_path, m_host.facts().shape.identity);
    if (!file) {  // the disk is full, or read-only: then moments are folded from the first record on
        std::lock_guard lock(m_mutex);
        m_broken = true;
        m_changed.notify_all();
        return;
    }
    m_file = std::move(file).value();
    Follower follower(m_host, *m_file, m_settings);
    follower.look();
    {
        std::lock_guard lock(m_mutex);
        m_ready = true;
        m_changed.notify_all();
    }
    while (!m_stopping) {
        const bool all = follower.read(std::chrono::steady_clock::now() + (follower.busy() ? at_once : look_again), m_stopping);
        std::unique_lock lock(m_mutex);
        if (follower.due()) follower.write();  // the lock: its minutes move from here to the file
        m_known = follower.known();
        m_changed.notify_all();
        if (all)
            m_changed.wait_for(lock, look_again, [this] { return m_stopping || m_hurried; });
        else if (follower.busy())
            m_changed.wait_for(lock, breath, [this] { return m_stopping || m_hurried; });
        m_hurried = false;
    }
}

bool Keyframes::wait_for_marks(std::int64_t most_ms) const {
    std::unique_lock lock(m_mutex);
    m_changed.wait_for(lock, std::chrono::milliseconds(most_ms), [this] { return m_ready || m_broken || m_stopping; });
    return m_ready;
}

std::optional<storage::Keyframe> Keyframes::before(std::int64_t hlc, const LogPlaces& places) const {
    if (!m_ready) return std::nullopt;
    return m_file->latest([&](const storage::Keyframe& keyframe) {
        const auto early = [&](const LogPlace& place) {
            const auto held = std::ranges::find_if(keyframe.places, [&](const auto& one) { return one.node == place.node; });
            return held == keyframe.places.end() || held->lsn <= place.lsn;
        };
        // Its own thread may not have looked yet at the logs that somebody has put there.
        return keyframe.hlc < hlc && std::ranges::all_of(places, early) && are_of_these_logs(m_host, keyframe.places);
    });
}

std::vector<events::Event> Keyframes::marks(std::int64_t from_hlc, std::int64_t until_hlc) const {
    return m_ready ? m_file->marks(from_hlc, until_hlc) : std::vector<events::Event>();
}

Keyframes::Known Keyframes::known() const {
    std::lock_guard lock(m_mutex);
    Known known = m_known;
    if (m_ready)
        for (const auto& [minute, records] : m_file->minutes()) known.minutes[minute] += records;
    return known;
}

bool Keyframes::catch_up(std::int64_t most_ms) {
    const std::int64_t wanted = m_host.now_ns() - m_settings.behind_ns;
    std::unique_lock lock(m_mutex);
    m_hurried = true;
    m_changed.notify_all();
    const bool done = m_changed.wait_for(lock, std::chrono::milliseconds(most_ms), [&] { return m_known.hlc >= wanted || m_stopping; });
    return done && !m_stopping;
}

}  // namespace indoubt::operators
