// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/journal.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "base/text.h"
#include "service/host/host.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/history_gaps.h"

namespace indoubt::operators {
namespace {

using storage::JournalFile;

constexpr std::chrono::seconds write_interval{1};
constexpr std::int64_t heartbeat_interval_ns = 10'000'000'000;
constexpr int hub_waits_max = 4;                        // of half a second each
constexpr std::size_t unwritten_entries_max = 100'000;  // while the file cannot be written

// The state of nodes and faults after a sequence of node events.
struct LastRun {
    std::set<NodeId> running;                       // up or suspended
    std::map<std::uint64_t, events::Event> faults;  // active ones, by rule number
    std::optional<events::Event> last;
    // Released versions recorded no outages, so they are inferred from the nodes' events.
    std::vector<view::DaemonOutage> inferred;
    std::optional<view::DaemonOutage> down;

    void take(events::Event&& event) {
        using events::EventKind;
        const bool stopped = event.topic() == events::NoteTopic::shutdown;
        if (event.kind == EventKind::restart) running.insert(event.node);
        if (event.kind == EventKind::crash || view::begins_gap(event)) running.erase(event.node);
        if (event.kind == EventKind::fault_on && event.note()) faults[event.note()->count] = event;
        if (event.kind == EventKind::fault_off && event.note()) faults.erase(event.note()->count);
        if (!down && (stopped || view::begins_gap(event))) down = view::DaemonOutage{event.hlc, 0, stopped};
        if (down && event.kind == EventKind::restart) {
            inferred.push_back({down->from_hlc, event.hlc, down->clean});
            down.reset();
        }
        last = std::move(event);
    }
};

events::Event end_of_fault(const events::Event& fault, std::int64_t hlc) {
    events::Event event = view::synthetic_event(events::EventKind::fault_off, fault.node, hlc, {});
    event.seq = fault.note()->count;
    event.payload = fault.payload;
    return event;
}

// The events that close the previous run of the daemon: its outage, and the end of its nodes and faults.
std::vector<events::Event> end_of_last_run(const JournalFile& file, const Journal::Start& start, const Host& host) {
    const std::int64_t now_hlc = host.now_ns();
    LastRun run;
    (void)file.read(JournalFile::Table::node_events, 0, Journal::end_of_time,
                    [&run](events::Event&& event) { run.take(std::move(event)); });
    if (!run.last) return {};
    const auto& state = file.state_at_open();
    const bool released = state.beat == JournalFile::Beat::none;
    const bool clean = released ? run.down && run.down->clean : state.beat == JournalFile::Beat::stopped;
    const std::int64_t end = std::max({state.beat_hlc, start.last_record_hlc, run.last->hlc}) + 1;

    std::vector<events::Event> closing;
    if (released)
        for (const auto& outage : run.inferred) closing.push_back(view::outage_event(run.last->node, outage));
    if (end >= std::min(start.hlc, now_hlc)) return closing;  // The clock was set back, so the length of the outage is unknown.
    closing.push_back(view::outage_event(run.last->node, {end, now_hlc, clean}));
    const Text why = closing.back().note()->text;
    if (!host.hosts().empty()) run.running.clear();  // The nodes may have kept running while this gateway was stopped.
    // Without a heartbeat, the nodes may have run for long after their last record.
    for (const NodeId node : run.running)
        closing.push_back(released ? view::gap_from(node, end)
                                   : view::synthetic_event(events::EventKind::crash, node, end, why, events::NoteTopic::shutdown));
    for (const auto& [id, fault] : run.faults) closing.push_back(end_of_fault(fault, end));
    return closing;
}

}  // namespace

Journal::Journal(Host& host, Hooks hooks)
    : m_host(host),
      m_hooks(std::move(hooks)),
      m_task(base::real_clock(), "journal", write_interval, [this] { write(When::changed_or_due); }) {}

Journal::~Journal() = default;

void Journal::warn(const Text& what) const {
    if (m_hooks.warn && !what.empty()) m_hooks.warn(what);
}

void Journal::open(const Start& start) {
    const std::uint64_t cluster = m_host.facts().shape.identity;
    auto file = JournalFile::open(m_host.data_file(storage::journal_file), cluster, m_host.now_ns());
    if (!file) {
        m_open_error =
            msg("the journal cannot be opened, so earlier outages, faults and rejections are unknown and new ones are not saved: %1",
                file.error().message);
        warn(m_open_error);
        const std::lock_guard lock(m_unwritable_mutex);
        m_unwritable = msg("%1; restart the daemon once that is repaired", m_open_error);
        file = JournalFile::open({}, cluster, 0);
        if (!file) return;
    }
    m_file = std::move(file).value();
    warn(m_file->set_aside());
    // The logs prove an earlier run, but the journal is new: it was deleted, or the restored backup had none.
    if (start.last_record_hlc != 0 && m_file->state_at_open().beat == JournalFile::Beat::none)
        if (const auto imported = node_events(); imported && imported->empty())
            m_unwritten.lost_until_hlc = m_lost_until_hlc = m_host.now_ns();
    m_unwritten.node_events = end_of_last_run(*m_file, start, m_host);
    write(When::always);
}

void Journal::start() { m_task.start(); }

void Journal::close() {
    m_task.stop();
    write(When::last);
}

void Journal::flush() { write(When::changed); }

void Journal::sync() {
    if (m_hooks.publish) m_hooks.publish();
    for (int waits = 0; waits < hub_waits_max; ++waits)
        if (m_host.hub().catch_up()) break;
    flush();
}

void Journal::add(const std::vector<events::Event>& marks) {
    {
        const std::lock_guard lock(m_mutex);
        m_unwritten.node_events.insert(m_unwritten.node_events.end(), marks.begin(), marks.end());
    }
    flush();
}

void Journal::write(When when) {
    const std::lock_guard lock(m_mutex);
    if (!m_file || m_closed) return;
    for (auto& event : m_host.hub().take_node_events()) {
        if (event.xid.empty()) {
            (view::turned_away(event) != 0 ? m_unwritten.rejections : m_unwritten.node_events).push_back(std::move(event));
            continue;
        }
        m_unwritten.faulted.push_back(event.xid);
        m_traces.add_faulted(event.xid);
    }
    if ((when == When::changed_or_due || when == When::last) && m_unwritten.traces.empty())
        m_unwritten.traces = m_traces.take(m_host.hub(), *m_file, when == When::last);
    for (auto& record : m_host.hub().take_lost_records()) m_unwritten.lost_records.push_back(std::move(record));
    const bool due = std::abs(m_host.now_ns() - m_beat_hlc) >= heartbeat_interval_ns;
    if (m_unwritten.empty() && (when == When::changed || (when == When::changed_or_due && !due))) return;
    m_closed = when == When::last;
    const auto written = m_file->append(m_unwritten, m_closed ? JournalFile::Beat::stopped : JournalFile::Beat::running, m_host.now_ns());
    if (m_open_error.empty()) {
        const std::lock_guard unwritable_lock(m_unwritable_mutex);
        m_unwritable = written ? Text() : msg("the history file %1 cannot be written: %2", storage::journal_file, written.error().message);
    }
    if (written) {
        m_unwritten = {};
        m_beat_hlc = m_host.now_ns();
        m_write_error.clear();
        return;
    }
    if (m_write_error.empty()) {
        m_write_error =
            msg("the journal cannot be written, so recent outages, faults and rejections are missing: %1", written.error().message);
        warn(m_write_error);
    }
    if (m_unwritten.node_events.size() + m_unwritten.rejections.size() + m_unwritten.lost_records.size() + m_unwritten.faulted.size() >
        unwritten_entries_max) {
        m_lost_until_hlc = m_host.now_ns();
        m_unwritten = {.lost_until_hlc = m_lost_until_hlc};
    }
}

base::Result<std::vector<events::Event>> Journal::node_events(std::int64_t from_hlc, std::int64_t until_hlc) const {
    std::vector<events::Event> found;
    if (!m_file) return found;
    const auto keep = [&found](events::Event&& event) { found.push_back(std::move(event)); };
    if (auto read = m_file->read(JournalFile::Table::node_events, from_hlc, until_hlc, keep); !read) return read.error();
    return found;
}

base::Result<> Journal::rejections(std::int64_t from_hlc, std::int64_t until_hlc, const JournalFile::Visit& visit) const {
    if (!m_file) return base::Ok{};
    return m_file->read(JournalFile::Table::rejections, from_hlc, until_hlc, visit);
}

std::vector<events::Event> Journal::trace_of(const base::Xid& xid) const {
    return m_file ? m_file->trace_of(xid) : std::vector<events::Event>();
}

bool Journal::is_faulted(const base::Xid& xid) const { return m_file && m_file->is_faulted(xid); }

std::vector<JournalFile::Faulted> Journal::faulted_after(std::int64_t sequence, std::size_t limit) const {
    return m_file ? m_file->faulted_after(sequence, limit) : std::vector<JournalFile::Faulted>();
}

std::vector<JournalFile::Lost> Journal::lost_after(std::int64_t sequence, std::size_t limit) const {
    return m_file ? m_file->lost_after(sequence, limit) : std::vector<JournalFile::Lost>();
}

Text Journal::unwritable() const {
    const std::lock_guard lock(m_unwritable_mutex);
    return m_unwritable;
}

Text Journal::missing(std::int64_t from_hlc) const {
    if (!m_file || !m_open_error.empty()) return m_open_error;
    const std::lock_guard lock(m_mutex);
    if (!m_write_error.empty() || std::max(m_lost_until_hlc, m_file->state_at_open().lost_until_hlc) <= from_hlc) return m_write_error;
    return msg("a part of the journal was lost, so outages, faults and rejections may be missing");
}

}  // namespace indoubt::operators
