// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/mirror.h"

#include <filesystem>

#include "base/turn.h"
#include "cluster/config/log_shape.h"
#include "engine/runtime/paid_reader.h"

namespace indoubt::cluster {

storage::LogCallbacks Mirror::callbacks() {
    const auto locked = [this](auto change) {
        return [this, change](const auto& value) {
            const std::lock_guard lock(m_mutex);
            change(value);
            m_changed.notify_all();
        };
    };
    return {.synced = locked([this](const storage::SyncDone& done) { m_synced_lsn = done.lsn; }),
            .failed = locked([this](const base::Error& error) { m_failure = error; }),
            .answered = locked([this](const ports::PaidAnswer& answer) { m_answer = answer; }),
            .kept = locked([this](const ports::PaidList& list) { m_core->keys().drop(*list); })};
}

base::Result<std::shared_ptr<Mirror>> Mirror::open(const std::string& path, const runtime::CoreConfig& config,
                                                   std::uint64_t snapshot_records) {
    std::shared_ptr<Mirror> self(new Mirror);
    storage::LogOptions options;
    options.node = "mirror-" + config.self.name();
    options.paid_reader = [config] { return runtime::read_paid(config); };
    auto opened = storage::SqliteLog::open(path, std::move(options), self->callbacks());
    if (!opened) return opened.error();
    self->m_log = std::move(opened->log);
    const ports::Recovered& log = self->m_recovered = std::move(opened->recovered);
    if (const auto found = LogShape::of(nullptr, log).cluster; found && found->identity != config.shape->identity)
        return of_another_cluster(path);
    auto core = runtime::Core::replay_log(config, log);
    if (!core) return core.error();
    const auto last = self->m_log->read(std::max<std::uint64_t>(log.last_lsn, 1), 1);
    if (!last) return last.error();
    if (!last->empty()) self->m_last_recovered = last->front();
    self->m_last_recovered.node = config.self;
    self->m_incarnation = core->incarnation();
    self->m_core = std::move(core).value();
    self->m_safeguards.publish(*self->m_core, log.last_lsn);
    self->m_synced_lsn = log.last_lsn;
    self->m_snapshot_lsn = log.snapshot_lsn;
    self->m_snapshot_records = snapshot_records;
    return self;
}

base::Result<std::string> Mirror::set_aside(const std::string& path, std::int64_t now_ns) {
    const std::filesystem::path file = path, folder = file.parent_path() /
                                                      ("replaced-" + file.stem().string() + "-" + std::to_string(now_ns / 1'000'000));
    std::error_code error;
    std::filesystem::create_directory(folder, error);
    for (const char* suffix : {"-wal", "-shm", "", ".lock"})
        if (!error && std::filesystem::exists(path + suffix, error))
            std::filesystem::rename(path + suffix, folder / (file.filename().string() + suffix), error);
    if (error) return base::failed_precondition(msg("cannot move the mirror %1 aside: %2", path, error.message()));
    return folder.string();
}

Mirror::~Mirror() {
    if (m_log) m_log->close();
}

base::Result<> Mirror::append(const std::vector<ports::AppendPtr>& records) {
    constexpr std::size_t full_group = 256;  // smaller batches share a sync, because no payment waits for a mirror
    if (records.empty()) return base::Ok{};
    const base::Turn turn;
    const std::lock_guard lock(m_mutex);
    if (m_failure) return *m_failure;
    for (const auto& record : records) {
        if (auto replayed = m_core->follow(*record); !replayed) return *(m_failure = replayed.error());
        m_log->append(record, records.size() >= full_group && record == records.back());
        if (record->record()->kind != events::RecordKind::incarnation) continue;
        m_safeguards.publish(*m_core, record->lsn);  // first, so that no caller finds the node up without its loss
        m_incarnation = record->incarnation;
    }
    const std::uint64_t lsn = records.back()->lsn;
    m_safeguards.publish(*m_core, lsn);
    const bool snapshot_due = lsn - m_snapshot_lsn >= std::max<std::uint64_t>(m_snapshot_records, m_core->snapshot_entries());
    while (m_core->keys().to_hand_over() >= (snapshot_due ? 1 : ports::paid_list_keys)) {
        auto list = std::make_shared<const std::vector<ports::Paid>>(m_core->keys().hand_over(ports::paid_list_keys));
        if (m_collects) m_indexed.push_back(list);
        m_log->keep(std::move(list));
    }
    if (snapshot_due) m_log->snapshot(m_snapshot_lsn = lsn, m_core->snapshot());
    return base::Ok{};
}

bool Mirror::wait_for(std::uint64_t lsn, std::chrono::milliseconds most) const {
    std::unique_lock lock(m_mutex);
    return m_changed.wait_for(lock, most, [&] { return m_synced_lsn >= lsn || m_failure; }) && !m_failure;
}

std::optional<base::Error> Mirror::failure() const {
    const std::lock_guard lock(m_mutex);
    return m_failure;
}

std::optional<std::vector<base::Digest128>> Mirror::keys(std::optional<base::Digest128> after) {
    constexpr std::size_t page_keys = 8192;
    std::unique_lock lock(m_mutex);
    if (!after) return m_core->keys_in_memory();
    const std::uint64_t number = ++m_questions;
    lock.unlock();
    m_log->ask({number, *after, page_keys});
    lock.lock();
    if (!m_changed.wait_for(lock, std::chrono::seconds(10), [&] { return m_answer.number == number; })) return std::nullopt;
    std::vector<base::Digest128> keys;
    for (const ports::Paid& paid : std::exchange(m_answer.found, {})) keys.push_back(paid.key);
    return keys;
}

std::vector<base::Digest128> Mirror::take_indexed_keys(std::size_t delayed_lists) {
    const std::lock_guard lock(m_mutex);
    std::vector<base::Digest128> keys;
    for (; m_indexed.size() > delayed_lists; m_indexed.pop_front())
        for (const ports::Paid& paid : *m_indexed.front()) keys.push_back(paid.key);
    return keys;
}

bool Mirror::schedules_alone(const base::Digest128& key) const {
    const std::lock_guard lock(m_mutex);
    const auto* entry = m_core->scheduled().find(key);
    return entry && entry->holds_key() && entry->local();
}

events::Losses Mirror::losses() const {
    const std::lock_guard lock(m_mutex);
    return m_core->losses();
}

}  // namespace indoubt::cluster
