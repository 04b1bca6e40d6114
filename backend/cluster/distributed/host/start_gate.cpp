// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/start_gate.h"

#include <algorithm>
#include <filesystem>

#include "storage/disk/directory_files.h"
#include "wire/codec.h"

namespace indoubt::cluster {

base::Result<StartGate> StartGate::of(const FoundLog& found, const runtime::CoreConfig& config, bool accepts_loss) {
    const ports::Recovered& log = found.recovered();
    const auto core = runtime::Core::replay_log(config, log);
    if (!core) return core.error();
    StartGate gate;
    gate.m_node = found.node;
    gate.m_restored = found.is_unstarted_restore();
    if (gate.m_restored) gate.m_backup_ns = storage::restored_ns(std::filesystem::path(found.database).parent_path());
    // The incarnation to which a restore has skipped does not show that the log has passed the earlier ones.
    const base::Incarnation begun = found.files.remembered && !gate.m_restored ? found.last_begun() : 0;
    gate.m_summary = {log.last_lsn, log.last_hlc, std::max(core->incarnation(), begun)};
    for (const auto& record : core->snapshot().records())
        if (!record->xid.empty() || record->kind == events::RecordKind::finished ||
            (record->kind == events::RecordKind::lost && record->accounts.empty()))
            wire::add_record_to_batch(gate.m_summary.records, *record);
    gate.m_missing = found.files.missing;
    // A mirror has a lock file too, but that does not name the incarnations in the log. Unlike copied(), this still shows after a
    // start that was refused.
    const bool from_mirror = (accepts_loss || found.last_begun() == 0) && found.last_begun() < core->incarnation();
    gate.m_replaced = log.last_lsn == 0 || found.files.copied || !found.files.remembered || from_mirror;
    gate.m_doubtful = gate.m_replaced || gate.m_restored || accepts_loss;
    gate.m_accepts_loss = accepts_loss;
    return gate;
}

void StartGate::hear(const KnownWrites& latest) {
    if (const auto own = std::ranges::find(latest.logs, m_node.name(), &KnownWrite::writer); own != latest.logs.end()) m_known = *own;
    m_latest_backup_ns = latest.backup_ns;
}

StartGate::Decision StartGate::decide(const Hosts& all, const Hosts& answering, bool overdue) const {
    if (!m_accepts_loss && !loss().what.empty()) return Decision::refuse;
    if (m_restored && answering.count < all.count) return Decision::wait;  // Only a host's own answer names its backup.
    const Hosts& needed = m_doubtful ? all : answering;
    const bool compared = std::ranges::all_of(needed.gateways, [&](const std::string& gateway) {
        const auto verdict = m_verdicts.find(gateway);
        return verdict != m_verdicts.end() && verdict->second.hosts_compared >= needed.count;
    });
    // What a mirror still has is not lost, and the other logs could not replace all of it.
    if (compared && !gateway_ahead().empty()) return Decision::refuse;
    return compared || (overdue && !m_doubtful) ? Decision::start : Decision::wait;
}

std::string StartGate::gateway_ahead() const {
    std::string longest;
    for (const auto& [gateway, verdict] : m_verdicts)
        if (verdict.diverged && (longest.empty() || verdict.mirror_lsn > m_verdicts.at(longest).mirror_lsn)) longest = gateway;
    return longest;
}

Text StartGate::waiting_text() const {
    return m_doubtful ? msg("its log is new, copied or incomplete, so it waits until the gateways have reached all hosts")
                      : msg("it waits until the gateways have compared its log with their mirrors");
}

runtime::Loss StartGate::loss() const {
    runtime::Loss loss;
    loss.last_life = std::max(m_summary.incarnation, static_cast<base::Incarnation>(m_known.generation));
    if (m_missing) {
        loss.what = m_missing->what;
        loss.durable_lsn = m_missing->durable_lsn;
    }
    std::map<base::NodeId, base::Xid> newest;
    for (const auto& [gateway, verdict] : m_verdicts) {
        if (loss.what.empty()) loss.what = verdict.missing;
        loss.last_life = std::max(loss.last_life, verdict.last_incarnation);
        loss.term = std::max(loss.term, verdict.raft_term);
        for (const base::Xid& xid : verdict.newest) newest[xid.coordinator] = std::max(newest[xid.coordinator], xid);
    }
    for (const auto& [manager, xid] : newest) loss.newest.push_back(xid);
    // A later incarnation may have a shorter log, if it has accepted a loss.
    if (loss.what.empty() && m_summary.incarnation <= m_known.generation && m_summary.last_lsn < m_known.position)
        loss.what = msg("records are missing: its log ends at record %1, but it had reported record %2 to the other hosts",
                        m_summary.last_lsn, m_known.position);
    if (loss.what.empty() && is_from_earlier_backup()) loss.what = msg("its log was restored from an earlier backup than another host");
    if (loss.what.empty()) loss.what = m_missing_from_note;
    // A mirror that replaces a lost log can lack its last records, even if no other log shows that.
    if (loss.what.empty() && m_accepts_loss && m_replaced) loss.what = msg("its log was replaced and may lack its last records");
    return loss;
}

}  // namespace indoubt::cluster
