// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/replay_check.h"

#include <algorithm>
#include <map>

namespace indoubt::backup {

using events::RecordKind;

namespace {

constexpr std::size_t part_least = 20'000;  // records; larger states use larger parts, so that snapshots do not dominate the cost

using Lines = std::map<std::string, events::AccountLine>;

Lines lines_of(const std::vector<events::RecordPtr>& records) {
    Lines lines;
    for (const auto& record : records)
        if (record->kind == RecordKind::account)
            for (const auto& line : record->accounts) lines[line.name()] = line;
    return lines;
}

// The record hashes of each open payment, in order.
std::map<base::Xid, std::vector<std::uint64_t>> open_in(const std::vector<events::RecordPtr>& records) {
    std::map<base::Xid, std::vector<std::uint64_t>> open;
    for (const auto& record : records)
        if (!record->xid.empty()) open[record->xid].push_back(events::hash_value(*record));
    return open;
}

// The record hashes of each waiting or ended scheduled payment, by key.
std::map<std::string, std::vector<std::uint64_t>> scheduled_in(const std::vector<events::RecordPtr>& records) {
    std::map<std::string, std::vector<std::uint64_t>> scheduled;
    for (const auto& record : records)
        if (record->parking) scheduled[record->idempotency_key].push_back(events::hash_value(*record));
    return scheduled;
}

std::uint64_t last_order(const std::vector<events::RecordPtr>& records) {
    const auto found =
        std::find_if(records.begin(), records.end(), [](const auto& record) { return record->kind == RecordKind::counters; });
    return found == records.end() ? 0 : (*found)->low_water;
}

}  // namespace

ReplayCheck::ReplayCheck(base::NodeId node, storage::StoredSnapshot snapshot) : m_snapshot(std::move(snapshot)), m_part_most(part_least) {
    m_config.self = node;
    if (!m_snapshot.problem.empty())
        m_problems.push_back("its snapshot at record " + std::to_string(m_snapshot.lsn) + " cannot be read (" + m_snapshot.problem +
                             "); the whole log will be replayed at startup, which is slower but loses no data");
}

void ReplayCheck::hear(ports::AppendPtr event) {
    if (m_stuck) return;
    if (event->record()->shape) m_config.shape = event->record()->shape;
    m_part.last_lsn = event->lsn;
    m_part.last_hlc = event->hlc;
    m_part.tail.push_back(std::move(event));
    if (m_part.tail.size() >= m_part_most || m_part.last_lsn == m_snapshot.lsn) replay();
}

void ReplayCheck::finish() {
    if (!m_stuck && !m_part.tail.empty()) replay();
}

void ReplayCheck::replay() {
    runtime::Outputs outputs;
    auto core = runtime::Core::recover(m_config, m_part, 1, outputs);
    if (!core) {
        m_stuck = true;
        m_problems.push_back("its records cannot be replayed: " + core.error().message.english());
        return;
    }
    m_balances.clear();
    for (const auto& line : core->books().lines()) m_balances[line.currency] += line.posted_minor;
    m_unopened = core->losses().unopened();
    m_part.snapshot = core->snapshot().records();
    m_part.snapshot_lsn = m_part.last_lsn;
    m_part.tail.clear();
    m_part_most = std::max(part_least, core->snapshot_entries());
    if (m_part.last_lsn == m_snapshot.lsn && m_snapshot.problem.empty()) compare(m_part.snapshot);
}

// Compares the state recovered from the stored snapshot, so that its encoding does not matter.
void ReplayCheck::compare(const std::vector<events::RecordPtr>& computed) {
    ports::Recovered trusted = m_part;
    trusted.snapshot = std::move(m_snapshot.records);
    runtime::Outputs outputs;
    const auto core = runtime::Core::recover(m_config, trusted, 1, outputs);
    const std::string what = core ? difference(computed, core->snapshot().records()) : core.error().message.english();
    if (!what.empty())
        m_problems.push_back("its snapshot at record " + std::to_string(m_snapshot.lsn) + " does not match the preceding records: " + what);
}

std::string ReplayCheck::difference(const std::vector<events::RecordPtr>& computed, const std::vector<events::RecordPtr>& stored) const {
    const Lines right = lines_of(computed), found = lines_of(stored);
    for (const auto& [name, line] : right) {
        const auto other = found.find(name);
        if (other == found.end()) return "account " + name + " is missing from the snapshot";
        if (!(other->second == line))
            return "account " + name + " has " + base::text({other->second.posted_minor, other->second.currency}, true) +
                   " in the snapshot, but the records give " + base::text({line.posted_minor, line.currency}, true);
    }
    for (const auto& [name, line] : found)
        if (!right.contains(name)) return "no record opened account " + name;
    const auto open = open_in(computed), open_there = open_in(stored);
    for (const auto& [xid, records] : open)
        if (const auto other = open_there.find(xid); other == open_there.end() || other->second != records)
            return "payment " + xid.short_text() + " has a different state in the snapshot";
    for (const auto& [xid, records] : open_there)
        if (!open.contains(xid)) return "payment " + xid.short_text() + " is open in the snapshot, but finished according to the records";
    const auto scheduled = scheduled_in(computed), scheduled_there = scheduled_in(stored);
    for (const auto& [key, records] : scheduled)
        if (const auto other = scheduled_there.find(key); other == scheduled_there.end() || other->second != records)
            return "the scheduled payment with the key " + key + " has a different state in the snapshot";
    if (scheduled.size() != scheduled_there.size()) return "the snapshot contains scheduled payments that are not in the records";
    return last_order(computed) == last_order(stored) ? "" : "the hash chain of operator actions does not match";
}

}  // namespace indoubt::backup
