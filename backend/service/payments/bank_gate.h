// SPDX-License-Identifier: GPL-3.0-or-later
// The stage of payment admission that keeps new payments away from a bank that cannot take them. It acts only before a payment has an XID.
//
// - A payment for a draining bank is held for at most ten seconds, and is then rejected.
// - Only a few Submit calls wait for an absent bank, because each holds its payer's money and a connection. Streams are exempt.
// - A payment whose key may have been used is never rejected, because its caller needs the first result.
//
// Thread-safe.
#pragma once
#include <list>
#include <map>
#include <mutex>

#include "base/periodic_task.h"
#include "service/payments/submission.h"

namespace indoubt::operators {

class BankGate final : public SubmissionQueue {
  public:
    static constexpr std::chrono::seconds hold_time_max{10};
    static constexpr std::size_t calls_per_absent_bank = 16, calls_max = 256;

    explicit BankGate(Host& host);
    // Rejects the waiting payments, and those that would have to wait from now on, with NO_PRIMARY.
    void stop();

    bool must_wait(const Submission& submission);
    void add(SubmissionPtr submission) override;
    bool has(const std::string& key) const { return waiting_with(key) > 0; }
    // Whether a stored payment that is due must wait for a bank or for disk space. The coordinators are notified when that ends.
    bool postpones(const events::PaymentPtr& payment);
    std::int64_t last_rejection_ns(NodeId bank) const;  // 0: there was none

  private:
    // The calls that wait for each absent bank. The held ones count for the empty id. A coordinator may answer after the gate is gone.
    struct Calls {
        std::mutex mutex;
        std::map<NodeId, std::size_t> by_bank;
        std::size_t total = 0;
    };
    struct Obstacle {
        NodeId node = {};  // empty: there is none
        bool is_draining = false;
    };

    Obstacle obstacle_of(const events::Payment& payment, const Availability& now) const;
    bool would_lock_rows(const events::Payment& payment, NodeId absent) const;
    std::shared_ptr<void> take_place(NodeId bank);  // null: none is free
    int waiting_with(const std::string& key) const;
    void count(const events::Payment& payment, int change);
    Progress rejection_of(const events::PaymentPtr& payment, const Obstacle& obstacle);
    bool holds(Submission& submission, Obstacle& obstacle);
    NodeId awaited_by_due(const events::Payment& payment, const Availability& now);
    void release();
    void notify_schedule(const Availability& now);

    Host& m_host;
    const std::shared_ptr<Calls> m_calls = std::make_shared<Calls>();
    std::atomic<std::size_t> m_size = 0;  // of the payments that have been added, and not yet passed on or rejected
    mutable std::mutex m_mutex;           // guards what follows, except m_waiting
    std::list<SubmissionPtr> m_added;
    std::map<NodeId, int> m_by_bank;  // of those payments
    std::map<std::string, int> m_by_key;
    std::map<NodeId, events::PaymentPtr> m_awaited;  // by stored payments, with one of them
    std::map<NodeId, std::int64_t> m_rejected_ns;
    bool m_stopped = false;
    std::list<SubmissionPtr> m_waiting;  // Only the task uses it.
    base::PeriodicTask m_task{m_host.clock(), "bank-gate", base::PeriodicTask::on_request, [this] { release(); }};
};

}  // namespace indoubt::operators
