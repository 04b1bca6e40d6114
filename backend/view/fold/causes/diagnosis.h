// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the reason why a payment makes no progress. It only reads the tables that it is given, and must not outlive them.
#pragma once
#include <optional>
#include <vector>

#include "view/fold/causes/cause_history.h"
#include "view/fold/tables/fault_table.h"
#include "view/fold/tables/node_logs.h"
#include "view/fold/tables/node_table.h"

namespace indoubt::view {

class Diagnosis {
  public:
    Diagnosis(const NodeTable& nodes, const NodeLogs& logs, const PaymentTable& payments, const FaultTable& faults,
              const CauseHistory& causes)
        : m_nodes(nodes), m_logs(logs), m_payments(payments), m_faults(faults), m_causes(causes) {}

    std::optional<Reason> why_open(Slot slot, const Transaction& tx, std::int64_t now_hlc) const;
    std::vector<Reason> all_reasons(std::int64_t now_hlc) const;  // Of all open payments that have one.

  private:
    std::optional<Reason> broken_node(NodeId id) const;
    std::optional<Reason> broken_link(const Transaction& tx) const;
    std::optional<Reason> no_majority(const Transaction& tx) const;
    bool ended_lost_majority(const Outage& outage, const Transaction& tx) const;
    bool delayed(const Outage& outage, const Transaction& tx) const;
    std::optional<Reason> held_message(Slot slot) const;
    std::optional<Reason> broken_accounts(const Transaction& tx, std::int64_t now_hlc) const;
    std::optional<Reason> behind_accounts(const Transaction& tx) const;
    std::optional<Reason> repaired(const Transaction& tx, std::int64_t now_hlc) const;
    std::optional<Reason> why_in_doubt(Slot slot, const Transaction& tx, std::int64_t now_hlc) const;
    std::optional<Reason> why_unsettled(Slot slot, const Transaction& tx, std::int64_t now_hlc) const;
    std::optional<Reason> why_no_votes(Slot slot, const Transaction& tx, std::int64_t now_hlc) const;
    std::int64_t lost_since(const Transaction& tx) const;  // When its coordinator found records missing; 0 if unknown.

    const NodeTable& m_nodes;
    const NodeLogs& m_logs;
    const PaymentTable& m_payments;
    const FaultTable& m_faults;
    const CauseHistory& m_causes;
};

std::optional<Reason> why_forced(const Transaction& tx);  // Heuristic damage or a heuristic outcome that is still open.

}  // namespace indoubt::view
