// SPDX-License-Identifier: GPL-3.0-or-later
// External accounts in virtual time. They outlive the crashes of their node, and so do the calls that are on their way to them.
#pragma once
#include <deque>
#include <functional>
#include <map>

#include "base/prng.h"
#include "verify/simulation/accounts_model.h"
#include "verify/simulation/coverage.h"
#include "verify/simulation/scheduler.h"

namespace indoubt::simulation {

class SimulatedAccounts final : public ports::Accounts {
  public:
    SimulatedAccounts(Scheduler& scheduler, base::Prng& prng) : m_scheduler(scheduler), m_prng(prng) {}

    void call(ports::AccountsCall call) override;
    void end_by_hand(const base::Xid& xid, events::Outcome outcome);

    // Receives the answers to later calls. Each incarnation of the node sets its own.
    std::function<void(ports::AccountsAnswer)> answered;
    bool down = false;                     // Every call fails without an effect.
    std::int64_t unreliable_until_ns = 0;  // Until then, some calls are declined, slow or lost, or take effect after their timeout.
    // If this is not 0, every branch locks the same row until it ends, like a nostro account. A Prepare waits for it for this long.
    std::int64_t row_lock_timeout_ns = 0;

    struct History {
        int prepares = 0;
        std::int64_t prepared_ns = -1, ended_ns = -1;
        bool by_hand = false;
    };
    const AccountsModel& model() const { return m_model; }
    const std::map<base::Xid, History>& history() const { return m_history; }
    const Coverage& coverage() const { return m_coverage; }

  private:
    ports::AccountsAnswer execute(const ports::AccountsCall& call, bool votes_yes);

    void lock_row(const ports::AccountsCall& call, const std::function<void(ports::AccountsAnswer)>& reply);
    void pass_row_on();

    std::deque<std::pair<base::Xid, std::function<void()>>> m_row_waiters;
    Scheduler& m_scheduler;
    base::Prng& m_prng;
    AccountsModel m_model;
    std::map<base::Xid, History> m_history;
    Coverage m_coverage;
};

}  // namespace indoubt::simulation
