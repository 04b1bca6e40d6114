// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/event_log.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "storage/disk/file_lock.h"
#include "storage/log/log_copy.h"

namespace indoubt::cluster {

base::Result<std::unique_ptr<EventLog>> EventLog::open(base::NodeId node, const std::string& path, const ClusterOptions& options,
                                                       std::vector<events::Event>& history) {
    constexpr std::size_t records_per_read = 2000;
    std::unique_ptr<EventLog> self(new EventLog(node));
    storage::LogOptions settings;
    settings.node = node.name();
    if (options.disk) settings.vfs = options.disk(node);
    settings.accept_loss = std::ranges::count(options.accept_loss, node) > 0;
    storage::LogCallbacks callbacks;
    callbacks.synced = [log = self.get()](const storage::SyncDone& done) {
        const std::lock_guard lock(log->m_mutex);
        log->m_synced = done;
        log->m_changed.notify_all();
    };
    callbacks.failed = [log = self.get()](const base::Error& error) {
        const std::lock_guard lock(log->m_mutex);
        log->m_failure = error;
        log->m_changed.notify_all();
    };
    auto opened = storage::SqliteLog::open(path, std::move(settings), std::move(callbacks));
    if (!opened) return opened.error();
    self->m_file = std::move(opened->log);
    self->m_incarnation = static_cast<base::Incarnation>(opened->last_incarnation);
    while (self->m_last_lsn < opened->recovered.last_lsn) {
        auto read = self->m_file->read(self->m_last_lsn + 1, records_per_read);
        if (!read) return read.error();
        if (read->empty() || !std::ranges::all_of(*read, &events::Event::record))
            return base::data_loss(msg("record %1 is empty; the database is corrupt", self->m_last_lsn + 1));
        for (events::Event& event : *read) {
            if (event.node != node)
                return base::failed_precondition(
                    msg("the database %1 contains the log of node %2; restore the original file", path, event.node.name()));
            if (event.record()->kind == events::RecordKind::order) self->m_order_hash = events::hash_value(*event.record());
            self->m_incarnation = std::max(self->m_incarnation, event.incarnation);
            self->m_last_lsn = event.lsn;
            history.push_back(std::move(event));
        }
    }
    if (opened->relocated) self->m_incarnation = storage::copied_life(self->m_incarnation, storage::FileLock::place_of(path));
    self->m_published_lsn = self->m_last_lsn;
    return self;
}

operators::NodeFacts EventLog::facts() const {
    const storage::LogStats stats = m_file->stats();
    const std::lock_guard lock(m_mutex);
    operators::NodeFacts facts;
    facts.node = m_id;
    facts.state = m_up && !m_failure ? "up" : "down";
    facts.incarnation = m_incarnation;
    facts.database = m_file->path();
    facts.last_lsn = stats.appended_lsn;
    facts.synced_lsn = stats.synced_lsn;
    facts.forced_writes = stats.forced_records;
    facts.syncs = stats.commit_syncs;
    facts.checkpoint_syncs = stats.checkpoint_syncs;
    if (m_failure) facts.problem = m_failure->message;
    return facts;
}

base::Result<operators::Host::Records> EventLog::read(std::uint64_t from_lsn, std::size_t most) const {
    auto found = m_file->read(from_lsn, most);
    if (!found) return found.error();
    return operators::Host::Records{std::move(*found), m_file->stats().synced_lsn};
}

void EventLog::number(events::Event& event, events::EventKind kind) {
    event.node = m_id;
    event.incarnation = m_incarnation;
    event.seq = ++m_seq;
    event.kind = kind;
}

base::Result<> EventLog::start(events::Event& restart) {
    if (auto begun = m_file->begin_incarnation(m_incarnation + 1); !begun) return begun;
    {
        const std::lock_guard lock(m_mutex);
        ++m_incarnation;
        m_up = true;
    }
    m_seq = 0;
    events::Note note;
    note.text = m_last_lsn == 0 ? msg("first start") : msg("replayed %1 records", m_last_lsn);
    note.count = m_last_lsn;
    annotate(restart, {}, std::move(note));
    restart.kind = events::EventKind::restart;
    restart.lsn = m_last_lsn;
    return base::Ok{};
}

void EventLog::end(events::Event& crash, const Text& why, events::NoteTopic topic) {
    events::Note note;
    note.text = why;
    note.topic = topic;
    annotate(crash, {}, std::move(note));
    crash.kind = events::EventKind::crash;
    const std::lock_guard lock(m_mutex);
    m_up = false;
}

void EventLog::annotate(events::Event& note, const base::Xid& xid, events::Note content) {
    number(note, events::EventKind::note);
    note.xid = xid;
    note.payload = std::make_shared<const events::Note>(std::move(content));
}

void EventLog::append(events::Event& event, events::Record record) {
    record.forced = true;
    if (record.kind == events::RecordKind::order) {  // operator actions form a hash chain, which `backup verify` checks
        auto chained = std::make_shared<events::OperatorNote>(*record.order);
        chained->previous = m_order_hash;
        record.order = std::move(chained);
        m_order_hash = events::hash_value(record);
    }
    number(event, events::EventKind::append);
    event.lsn = ++m_last_lsn;
    event.durable = true;
    event.xid = record.xid;
    event.payload = std::make_shared<const events::Record>(std::move(record));
    m_file->append(std::make_shared<const events::Event>(event), true);
}

base::Result<> EventLog::sync(events::Event& event) {
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, [this] { return m_synced.lsn >= m_last_lsn || m_failure; });
    if (m_failure) return base::Error{m_failure->code, msg("node %1: %2", m_id.name(), m_failure->message)};
    events::Note note;
    note.count = m_last_lsn - m_published_lsn;
    note.duration_ns = m_synced.duration_ns;
    annotate(event, {}, std::move(note));
    event.kind = events::EventKind::sync;
    event.lsn = m_published_lsn = m_last_lsn;
    return base::Ok{};
}

}  // namespace indoubt::cluster
