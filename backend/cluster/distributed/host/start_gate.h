// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a node may start with the log that its host has found. A replaced or restored disk cannot reveal that itself, so the
// gateways compare the log with their mirrors first, and the other hosts report how far it went. Not thread-safe.
#pragma once
#include <map>
#include <set>

#include "cluster/distributed/messages/messages.h"
#include "cluster/node/life.h"
#include "engine/runtime/repair_records.h"

namespace indoubt::cluster {

class StartGate {
  public:
    static base::Result<StartGate> of(const FoundLog& found, const runtime::CoreConfig& config, bool accepts_loss);

    const LogSummary& summary() const { return m_summary; }
    void hear(const std::string& gateway, LogVerdict verdict) { m_verdicts[gateway] = std::move(verdict); }
    void hear(const KnownWrites& latest);
    void hear_from_note(Text missing) { m_missing_from_note = std::move(missing); }  // PositionKeeper::missing_from()

    struct Hosts {
        std::size_t count = 0;
        std::set<std::string> gateways = {};
    };
    enum class Decision : std::uint8_t { wait, start, refuse };
    // A new, copied or restored log needs `all` hosts. Any other needs those that are `answering`, and none once the wait is `overdue`.
    Decision decide(const Hosts& all, const Hosts& answering, bool overdue) const;
    Text waiting_text() const;
    std::string gateway_ahead() const;  // the one with the longest mirror that has records which the log lacks, or empty
    bool is_from_earlier_backup() const { return m_backup_ns != 0 && m_backup_ns < m_latest_backup_ns; }  // than another host
    runtime::Loss loss() const;  // `what` is empty if none was found

  private:
    base::NodeId m_node;
    LogSummary m_summary;
    KnownWrite m_known;
    std::optional<storage::MissingRecords> m_missing;
    Text m_missing_from_note;
    std::int64_t m_backup_ns = 0, m_latest_backup_ns = 0;  // The first is 0 unless the log is restored and has not started.
    bool m_restored = false, m_replaced = false, m_doubtful = false, m_accepts_loss = false;
    std::map<std::string, LogVerdict> m_verdicts;
};

}  // namespace indoubt::cluster
