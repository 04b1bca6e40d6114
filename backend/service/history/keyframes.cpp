// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/keyframes.h"

#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include "base/give_way.h"
#include "service/history/journal.h"
#include "service/hub/folded_logs.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {
constexpr std::int64_t minute_ns = 60'000'000'000;
constexpr std::uint64_t compression = 5;  // the approximate compression ratio of a state in the file
constexpr std::uint64_t bytes_of_account = 64;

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

    bool read(std::uint64_t most, bool yields);  // True: nothing is left to read for now.
    bool due() const;                            // whether a keyframe is due
    void write();
    Known known() const { return {std::max(m_hlc, m_edge), m_minutes}; }

  private:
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
    FoldedLogs m_folded;
    std::map<NodeId, storage::Keyframe::Place> m_places;
    std::deque<events::Event> m_marks;  // not folded yet
    storage::HistoryFile::Minutes m_minutes;
    std::uint64_t m_records = 0, m_since = 0, m_state_bytes = 0;
    std::int64_t m_hlc = 0, m_edge = 0;  // the last record's time, and the time up to which everything was read
    std::int64_t m_marks_hlc = 0;        // the marks up to this time are folded, or in m_marks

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
    if (!m_cursor) {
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
    for (std::uint64_t work = 0; work < most && !due();) {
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
        if (yields) base::let_others_pass();
    }
    return false;
}

bool Keyframes::Builder::due() const {
    if (m_since < m_settings.every_records) return false;
    const std::uint64_t bytes = std::max(m_state_bytes, m_folded.accounts() * bytes_of_account);  // estimated for the first keyframe
    return m_since >= m_settings.records_max || bytes / compression <= m_since * m_settings.bytes_per_record;
}

void Keyframes::Builder::write() {
    storage::Keyframe keyframe;
    keyframe.hlc = m_hlc;
    keyframe.records = m_records;
    keyframe.places = places();
    keyframe.state.reserve(m_state_bytes + m_state_bytes / 16);
    m_folded.restate([&keyframe](events::Event&& event) { wire::add_event_to_batch(keyframe.state, event); });
    m_state_bytes = keyframe.state.size();
    m_since = 0;
    if (m_file.add(keyframe, m_minutes)) m_minutes.clear();  // otherwise the next keyframe includes them
}

Keyframes::Keyframes(Host& host, std::string path, KeyframeSettings settings)
    : m_host(host), m_path(std::move(path)), m_settings(settings) {}

Keyframes::~Keyframes() = default;

storage::HistoryFile* Keyframes::file() const {
    std::call_once(m_opened, [this] {
        if (auto opened = storage::HistoryFile::open(m_path, m_host.facts().shape.identity)) m_file = std::move(opened).value();
    });
    return m_file.get();
}

bool Keyframes::follow(std::uint64_t most, bool yields) {
    if (!file()) return true;
    if (!m_builder) m_builder = std::make_unique<Builder>(m_host, *m_file, m_settings);
    const bool all = m_builder->read(most, yields);
    const std::lock_guard lock(m_mutex);
    if (m_builder->due()) m_builder->write();  // under the lock, because the minutes move from the builder to the file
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
