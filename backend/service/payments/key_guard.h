// SPDX-License-Identifier: GPL-3.0-or-later
// The step of payment admission that makes the answer about an idempotency key agree with the bookings. The banks refuse a key that they
// have booked, so no payment depends on this step. It adds what neither they nor the coordinator know:
//
// - the result of an attempt with forced branches (service/history/forced_attempts.h);
// - the banks of the accounts, which the stored digest of a payment does not cover;
// - whether a request that is no longer accepted repeats a payment of an earlier version, or of an application's earlier grant.
//
// Other payments and answers pass on the caller's thread. Thread-safe.
#pragma once
#include <memory>
#include <mutex>
#include <optional>

#include "base/periodic_task.h"
#include "service/host/worker.h"
#include "service/payments/admission_step.h"

namespace indoubt::operators {

class KeyGuard {
  public:
    KeyGuard(Host& host, NextStep next);
    ~KeyGuard() { stop(); }
    KeyGuard(const KeyGuard&) = delete;
    KeyGuard& operator=(const KeyGuard&) = delete;
    void stop();

    // A payment with a `refusal` gets that error, unless it is a retry.
    Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress,
                    std::optional<base::Error> refusal);
    // The final answer, if the payment must not reach a coordinator. It blocks.
    std::optional<Progress> early_answer(const events::Payment& payment, const std::optional<base::Error>& refusal);

  private:
    struct Request;
    // A coordinator may answer after the guard is gone, because a gateway restarts its service while the nodes keep running.
    struct Lifetime {
        std::mutex mutex;
        KeyGuard* guard = nullptr;
    };

    ProgressCallback reviewing(events::PaymentPtr payment, ProgressCallback progress);
    bool needs_review(const events::Payment& payment, const Progress& answer) const;
    void review(Request& request, const Progress& answer);
    std::optional<Progress> correction_of(const events::Payment& payment, const Progress& answer);
    Result<> require_stored(const events::Payment& payment, const base::Error& refusal);
    bool names_banks(const events::Payment& payment) const;
    Result<> require_same_accounts(const events::Payment& asked, const events::Payment& original, const base::Error& otherwise) const;

    Host& m_host;
    const NextStep m_next;
    const std::shared_ptr<Lifetime> m_lifetime = std::make_shared<Lifetime>();
    Worker m_worker{"operator-keys"};  // One job at a time keeps the answers of a request in order.
    base::PeriodicTask m_loader;
};

}  // namespace indoubt::operators
