// SPDX-License-Identifier: GPL-3.0-or-later
// Once a settlement agent is named, every payment between banks gets a leg on the clearing account of each of them, in every currency
// (payments/clearing/payments.h). Thread-safe.
#pragma once
#include <atomic>
#include <functional>
#include <mutex>
#include <set>
#include <utility>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

// Opens the accounts that settlement lacks, at the agent first. Only the failure of a node that `is_required` selects is an error, and
// stops the rest. It blocks.
Result<> open_settlement_accounts(Host& host, NodeId agent, const events::OperatorNote& by, const std::function<bool(NodeId)>& is_required);
events::OperatorNote note_of_missing_accounts();  // for openings that no operator has asked for

events::PaymentPtr without_clearing_legs(events::PaymentPtr payment);

class ClearingAccounts {
  public:
    explicit ClearingAccounts(Host& host) : m_host(host) {}

    // False: call open_for() first.
    bool is_ready_for(const events::Payment& payment) { return m_knows_banks && missing_for(payment).empty(); }
    // Brings the view up to date, and opens what is missing. It blocks, and every error is UNAVAILABLE.
    Result<> open_for(const events::Payment& payment);
    // Whether a bank that is up still lacks the clearing account for a currency that the cluster has accounts in.
    bool lacks_accounts(const events::Payment& payment);

    // A leg on an account that does not exist makes its bank vote NO, so no payment can commit uncleared.
    events::PaymentPtr with_legs(events::PaymentPtr payment) const;

  private:
    using Position = std::pair<NodeId, base::Currency>;
    std::vector<Position> missing_for(const events::Payment& payment);  // at the banks that are up

    Host& m_host;
    std::atomic<bool> m_knows_banks = false;  // The view has had a bank's accounts, so it shows whether there is an agent.
    std::mutex m_mutex;
    std::set<Position> m_open;  // A clearing account is never closed.
};

}  // namespace indoubt::operators
