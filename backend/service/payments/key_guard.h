// SPDX-License-Identifier: GPL-3.0-or-later
// The stage of payment admission that makes the answer about an idempotency key agree with the bookings. The banks refuse a key that they
// have booked, so no key pays twice without it. It adds what neither they nor the coordinator know:
//
// - the result of an attempt with forced branches (service/history/forced_attempts.h);
// - that the key is cancelled, which the banks know only once they have logged it;
// - the user whose payment has failed under the key (service/hub/failed_keys.h);
// - the banks of the accounts, which the stored digest of a payment does not cover;
// - whether a request that a stage has refused repeats one that was accepted earlier.
//
// Thread-safe.
#pragma once
#include <optional>

#include "base/periodic_task.h"
#include "service/payments/waiting.h"

namespace indoubt::operators {

class KeyGuard {
  public:
    explicit KeyGuard(Host& host);
    void stop();

    StageResult check(Submission& submission);
    FetchQueue& queue() { return m_queue; }  // It answers a refused submission, unless that is a retry.

    bool needs_review(const events::Payment& payment, const Progress& answer) const;  // of a coordinator's answer

    // These two block.
    Progress reviewed(const events::Payment& payment, const Progress& answer);
    std::optional<Progress> answer_if_forced(const events::Payment& payment);  // final; the payment must not reach a coordinator

  private:
    StageResult look_up(Submission& submission);
    StageResult answer_cancelled(const Submission& submission, const events::Cancellation& by);
    StageResult require_retry(Submission& submission);
    std::optional<Progress> correction_of(const events::Payment& payment, const Progress& answer);
    bool names_banks(const events::Payment& payment) const;
    Result<> require_same_accounts(const events::Payment& asked, const events::Payment& original, const base::Error& otherwise) const;
    void load_keys();

    Host& m_host;
    FetchQueue m_queue;
    bool m_has_failed_keys = false;  // Only m_loader uses it.
    base::PeriodicTask m_loader;
};

}  // namespace indoubt::operators
