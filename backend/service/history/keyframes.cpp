// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/keyframes.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <map>
#include <utility>

#include "base/give_way.h"
#include "service/history/journal.h"
#include "service/hub/folded_logs.h"
#include "view/fold/flow_summary.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {
constexpr std::int64_t ns_per_second = 1'000'000'000, minute_ns = 60 * ns_per_second;
constexpr std::uint64_t compression = 5;  // the approximate compression ratio of a state in the file
constexpr std::uint64_t bytes_of_account = 64;
constexpr std::chrono::seconds keyframe_retry_interval{10};

// A log that was replaced or truncated has a different record at that position. The log of a node that is down is assumed to match.
bool are_of_these_logs(Host& host, const std::vector<storage::Keyframe::Place>& places) {
    return std::ranges::all_of(places, [&host](const storage::Keyframe::Place& place) {
        if (place.lsn <= 1) return true;
        const auto last = host.records(place.node, place.lsn - 1, 1);
        if (!last) return last.error().code == base::ErrorCode::unavailable;
        return !last->events.empty() && last->events.front().lsn == place.lsn - 1 && last->events.front().hlc == place.last_hlc;
    });
}

// Logs have no gaps, so records were skipped if fewer were folded than the logs hold up to these positions.
bool left_some_out(const std::vector<storage::Keyframe::Place>& places, std::uint64_t records) {
    std::uint64_t written = 0;
    for (const auto& place : places) written += place.lsn - 1;
    return records < written;
}

}  // namespace

// The fold between two keyframes.
class Keyframes::Builder {
  public:
    Builder(Host& host, storage::HistoryFile& file, const KeyframeSettings& settings) : m_host(host), m_file(file), m_settings(settings) {}

    bool read(std::uint64_t most, bool yields);                            // True: nothing is left to read for now.
    bool ready() const { return m_copying ? m_copying->reached : due(); }  // to write a keyframe
    Result<> write();
    Known known() const { return {std::max(m_hlc, m_edge), m_minutes}; }

  private:
    // The records are only counted, because the hub's view has folded them.
    struct Copying {
        std::int64_t complete_since = 0;          // Host::view_complete_since()
        std::int64_t first_second = 0;            // The view has the flow from here on.
        std::vector<events::Event> earlier_flow;  // before that second
        std::uint64_t begun_offset = 0;           // added to the view's count of payments, modulo 2^64
        std::optional<Hub::State> state = {};     // for the next keyframe, once its records are on disk
        bool reached = false;                     // The places are those of that state.
    };

    bool due() const;
    bool start_copying(const events::Event* next, std::int64_t edge);
    bool count_until(std::int64_t hlc);
    bool follow_view(std::int64_t edge);
    void restate_copy(const TakeEvent& take);
    void look();  // checks for new records and node events
    bool drop_outdated();
    void resume();
    void open_cursor();
    std::vector<storage::Keyframe::Place> places() const;
    void take(events::Event&& record);

    Host& m_host;
    storage::HistoryFile& m_file;
    const KeyframeSettings& m_settings;
    std::optional<LogCursor> m_cursor;
    FoldedLogs m_folded;  // empty while m_copying is set
    std::optional<Copying> m_copying;
    std::size_t m_copied_accounts = 0;
    std::map<NodeId, storage::Keyframe::Place> m_places;
    std::deque<events::Event> m_marks;  // not folded yet
    storage::HistoryFile::Minutes m_minutes;
    std::uint64_t m_records = 0, m_since = 0, m_state_bytes = 0;
    std::int64_t m_hlc = 0, m_edge = 0;  // the last record's time, and the time up to which everything was read
    std::int64_t m_marks_hlc = 0;        // the marks up to this time are folded, or in m_marks
    std::optional<std::chrono::steady_clock::time_point> m_retry_at;  // after a failed write, so that an idle cluster recovers too

    std::map<NodeId, std::int64_t> m_unreachable;  // since when, according to the marks
    events::Position m_checked;                    // the last mark that drop_outdated() has examined
};

std::vector<storage::Keyframe::Place> Keyframes::Builder::places() const {
    std::vector<storage::Keyframe::Place> places;
    for (const auto& [node, place] : m_places) places.push_back(place);
    return places;
}

void Keyframes::Builder::open_cursor() {
    LogPlaces places;
    for (const auto& [node, place] : m_places) places.push_back({node, place.lsn});
    m_cursor.emplace(m_host);
    m_cursor->go_to(places);
}

// Resumes from the latest valid keyframe. Records that were damaged when a keyframe was made may have been repaired since.
void Keyframes::Builder::resume() {
    m_folded = FoldedLogs();
    m_copying.reset();
    m_copied_accounts = 0;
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
    m_marks_hlc = m_hlc;
    open_cursor();
}

// The keyframes from the time in which a node was unreachable lack its late events, such as a crash. True: the fold must be resumed.
bool Keyframes::Builder::drop_outdated() {
    bool dropped = false;
    for (const events::Event& mark : m_marks) {
        if (events::position(mark) <= m_checked) continue;
        m_checked = events::position(mark);
        if (mark.topic() == events::NoteTopic::unreachable) m_unreachable.emplace(mark.node, mark.hlc);
        if (mark.topic() != events::NoteTopic::reachable) continue;
        if (const auto outage = m_unreachable.extract(mark.node)) {
            (void)m_file.drop_behind(outage.mapped() - 1);
            dropped = true;
        }
    }
    return dropped;
}

void Keyframes::Builder::look() {
    const std::int64_t edge = std::min(m_host.now_ns() - m_settings.behind_ns, m_host.appended_hlc());
    m_host.journal().flush();
    if (!m_cursor || (m_copying && m_copying->complete_since != m_host.view_complete_since())) {
        resume();
    } else if (!m_cursor->look_again()) {
        if (!left_some_out(places(), m_records) && are_of_these_logs(m_host, places()))
            open_cursor();
        else
            resume();  // a record was repaired, or a node has lost the end of its log and is overwriting it
    }
    if (auto marks = m_host.journal().node_events(m_marks_hlc + 1, edge)) {
        for (auto& mark : *marks)
            if (only_delivered_once(mark)) m_marks.push_back(std::move(mark));
        m_marks_hlc = std::max(m_marks_hlc, edge);
    }
    m_edge = edge;
}

void Keyframes::Builder::take(events::Event&& record) {
    for (; !m_marks.empty() && m_marks.front().hlc <= record.hlc; m_marks.pop_front()) m_folded.fold(std::move(m_marks.front()));
    if (record.record() && record.record()->kind == events::RecordKind::incarnation) m_host.journal().add({record});
    m_places[record.node] = {record.node, record.lsn + 1, record.hlc};
    m_hlc = record.hlc;
    ++m_minutes[record.hlc / minute_ns];
    ++m_records;
    ++m_since;
    m_folded.fold(std::move(record));
}

bool Keyframes::Builder::read(std::uint64_t most, bool yields) {
    look();
    if (drop_outdated()) {
        resume();
        return false;
    }
    const std::int64_t edge = std::exchange(m_edge, m_hlc);
    for (std::uint64_t work = 0; !m_copying && work < most && !due();) {
        const events::Event* next = m_cursor->peek();
        if (start_copying(next, edge)) break;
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
        if (yields) base::let_others_pass();
    }
    return m_copying && follow_view(edge);
}

// The change happens before the first payment of a second, so that each second's flow comes from one source. It comes before accounts are
// opened if it can, because the fold would hold a second table of them. A short history is cheaper to fold than to fold again at each
// failure.
bool Keyframes::Builder::start_copying(const events::Event* next, std::int64_t edge) {
    constexpr std::int64_t near_ns = 3 * ns_per_second;
    const std::int64_t next_hlc = next ? std::min(next->hlc, edge) : edge, second = next_hlc / ns_per_second;
    const bool opens_accounts = next && next->record() && !next->record()->accounts.empty();
    if ((second <= m_hlc / ns_per_second && !opens_accounts) || edge - next_hlc > near_ns) return false;
    const std::int64_t since = m_host.view_complete_since();
    if (since == 0 || next_hlc <= since || left_some_out(places(), m_records)) return false;
    // The view counts a commit that a restart has recovered at the time of the restart.
    if (second == since / ns_per_second && m_folded.view().begun() > 0) return false;
    const auto has_payments = [](const view::FlowBucket& bucket) { return bucket.begun + bucket.committed + bucket.aborted > 0; };
    if (std::ranges::any_of(m_folded.view().flow(second), has_payments)) return false;
    const std::size_t accounts = m_host.hub().with_view([](const view::View& view) { return view.account_count(); });
    if (m_records + accounts < m_settings.every_records) return false;
    const std::uint64_t begun_before = m_host.hub().with_view([second](const view::View& view) {
        std::uint64_t begun = view.begun();
        for (const view::FlowBucket& bucket : view.flow(second)) begun -= bucket.begun;
        return begun;
    });
    m_copying = {since, second, {}, m_folded.view().begun() - begun_before};
    if (m_folded.flow_since() < second) m_copying->earlier_flow = view::flow_summary(m_folded.view(), m_folded.flow_since(), 0);
    m_folded = FoldedLogs();
    return true;
}

// Moves past the records up to that time, minute by minute, without reading most of them. False: a log cannot be read.
bool Keyframes::Builder::count_until(std::int64_t hlc) {
    for (const events::Event* next = m_cursor->peek(); next && next->hlc <= hlc; next = m_cursor->peek()) {
        const std::int64_t minute = next->hlc / minute_ns;
        m_cursor->skip_to(std::min(hlc, (minute + 1) * minute_ns - 1));
        for (const LogPlace& place : m_cursor->places()) {
            storage::Keyframe::Place& known = m_places[place.node];
            if (place.lsn == known.lsn) continue;
            const auto last = m_host.records(place.node, place.lsn - 1, 1);
            if (!last || last->events.empty()) return false;
            const std::uint64_t count = place.lsn - known.lsn;
            known = {place.node, place.lsn, last->events.front().hlc};
            m_hlc = std::max(m_hlc, known.last_hlc);
            m_minutes[minute] += count;
            m_records += count;
            m_since += count;
        }
    }
    return m_cursor->unread().empty();
}

// True: nothing is left to do for now.
bool Keyframes::Builder::follow_view(std::int64_t edge) {
    m_marks.clear();  // The view has them.
    m_copied_accounts = m_host.hub().with_view([](const view::View& view) { return view.account_count(); });
    auto& state = m_copying->state;
    if (!state && due()) state = m_host.hub().state();
    const bool reached = state && state->hlc - 1 <= edge;
    const std::int64_t until = reached ? state->hlc - 1 : edge;
    if (!count_until(until)) {
        resume();
        return false;
    }
    m_edge = until;
    if (!reached) return true;
    const auto is_at_its_place = [this](const view::NodeRow& node) { return m_places[node.node].lsn == node.last_lsn + 1; };
    m_copying->reached = std::ranges::all_of(state->copy.tables().nodes(), is_at_its_place);
    if (m_copying->reached)
        m_hlc = std::max(m_hlc, until);  // The state may end with a node event.
    else
        state.reset();  // Some of its records are not on disk yet.
    return !m_copying->reached;
}

// A keyframe has no trace events, and says that all its records are on disk.
void Keyframes::Builder::restate_copy(const TakeEvent& take) {
    const StateCopy copy = std::move(std::exchange(m_copying->state, std::nullopt)->copy);
    m_copying->reached = false;
    for (const events::Event& event : m_copying->earlier_flow) take(events::Event(event));
    for (auto& event : copy.flow(m_copying->first_second, copy.tables().begun() + m_copying->begun_offset)) take(std::move(event));
    copy.restate([&take](events::Event&& event) {
        if (event.kind != events::EventKind::append && !event.xid.empty()) return;
        event.durable = false;
        take(std::move(event));
    });
    for (const view::NodeRow& node : copy.tables().nodes()) {
        events::Event last;
        last.node = node.node;
        last.incarnation = node.incarnation;
        last.hlc = m_places[node.node].last_hlc;
        last.lsn = node.last_lsn;
        take(sync_after(last));
    }
}

bool Keyframes::Builder::due() const {
    if (m_retry_at && m_records > 0 && std::chrono::steady_clock::now() >= *m_retry_at) return true;
    if (m_since < m_settings.every_records) return false;
    const std::uint64_t bytes = std::max(
        m_state_bytes, (m_folded.view().account_count() + m_copied_accounts) * bytes_of_account);  // estimated for the first keyframe
    return m_since >= m_settings.records_max || bytes / compression <= m_since * m_settings.bytes_per_record;
}

Result<> Keyframes::Builder::write() {
    storage::Keyframe keyframe;
    keyframe.hlc = m_hlc;
    keyframe.records = m_records;
    keyframe.places = places();
    keyframe.state.reserve(m_state_bytes + m_state_bytes / 16);
    const auto encode = [&keyframe](events::Event&& event) { wire::add_event_to_batch(keyframe.state, event); };
    if (m_copying)
        restate_copy(encode);
    else
        m_folded.restate(encode);
    m_state_bytes = keyframe.state.size();
    m_since = 0;
    auto added = m_file.add(keyframe, m_minutes);
    if (added) m_minutes.clear();  // otherwise the next keyframe includes them
    m_retry_at = added ? std::nullopt : std::optional(std::chrono::steady_clock::now() + keyframe_retry_interval);
    return added;
}

Keyframes::Keyframes(Host& host, std::string path, KeyframeSettings settings)
    : m_host(host), m_path(std::move(path)), m_settings(settings) {}

Keyframes::~Keyframes() = default;

void Keyframes::open() const {
    auto opened = storage::HistoryFile::open(m_path, m_host.facts().shape.identity);
    set_unwritable(opened ? Text() : opened.error().message);
    const std::lock_guard lock(m_file_mutex);
    if (opened) m_file = std::move(opened).value();
}

storage::HistoryFile* Keyframes::file() const {
    std::call_once(m_opened, [this] { open(); });
    const std::lock_guard lock(m_file_mutex);
    return m_file.get();
}

void Keyframes::set_unwritable(Text why) const {
    const std::lock_guard lock(m_file_mutex);
    m_unwritable = std::move(why);
}

Text Keyframes::unwritable() const {
    const std::lock_guard lock(m_file_mutex);
    return m_unwritable;
}

bool Keyframes::follow(std::uint64_t most, bool yields) {
    if (!file()) open();
    if (!file()) return true;
    if (!m_builder) m_builder = std::make_unique<Builder>(m_host, *m_file, m_settings);
    const bool all = m_builder->read(most, yields);
    const std::lock_guard lock(m_mutex);
    if (m_builder->ready()) {  // under the lock, because the minutes move from the builder to the file
        const auto written = m_builder->write();
        set_unwritable(written ? Text() : written.error().message);
    }
    m_known = m_builder->known();
    return all;
}

std::optional<storage::Keyframe> Keyframes::before(std::int64_t hlc, const LogPlaces& places) const {
    if (!file()) return std::nullopt;
    return m_file->latest([&](const storage::Keyframe& keyframe) {
        const auto early = [&](const LogPlace& place) {
            const auto held = std::ranges::find_if(keyframe.places, [&](const auto& one) { return one.node == place.node; });
            return held == keyframe.places.end() || held->lsn <= place.lsn;
        };
        // The logs may have been replaced since the follower last checked them.
        return keyframe.hlc < hlc && std::ranges::all_of(places, early) && are_of_these_logs(m_host, keyframe.places);
    });
}

Keyframes::Known Keyframes::known() const {
    std::lock_guard lock(m_mutex);
    Known known = m_known;
    if (file())
        for (const auto& [minute, records] : m_file->minutes()) known.minutes[minute] += records;
    return known;
}

}  // namespace indoubt::operators
