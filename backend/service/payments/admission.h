// SPDX-License-Identifier: GPL-3.0-or-later
// The one way in for payments. Every request, every payment of the service and every stored payment that falls due becomes a Submission,
// and passes the table in stages.cpp.
//
// A callback gets `accepted` and `decided` if the payment gets that far, and then exactly one final answer, `applied` or `failed`. It is
// called on any thread, possibly before the call returns, and must only enqueue. Thread-safe.
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "service/payments/admission_parts.h"
#include "service/payments/runner.h"

namespace indoubt::operators {

// Calls `submit`, and waits for the final answer. After the timeout, it returns the latest answer, which may be empty.
Progress await_payment(const std::function<void(ProgressCallback)>& submit, std::chrono::nanoseconds timeout);

class PaymentAdmission {
  public:
    class Session;
    struct TestHooks {
        std::function<bool()> overloaded;  // replaces PaymentHistory::overloaded
        Runner::WaitObserver on_wait;
    };

    // Without `users`, there are no applications.
    explicit PaymentAdmission(Host& host, const Users* users = nullptr, TestHooks hooks = {});
    ~PaymentAdmission() { stop(); }
    void stop();

    // Admits a payment whose legs the service has made itself. It may use the banks' own accounts.
    void submit_internal(events::PaymentPtr payment, ProgressCallback progress);
    // Admits the release of what is left of an expired authorisation.
    void release(const ChainLink& authorisation, ProgressCallback progress);

    TypeRegistry& types() { return m_parts.types; }
    RiskControl& risk() { return m_parts.risk; }
    BankGate& bank_gate() { return m_parts.bank_gate; }
    bool is_reserved(const std::string& key) const;  // for an application

  private:
    SubmissionPtr submission_of(Origin origin, PaymentRequest&& request, ProgressCallback progress);
    void release_and_wait(const ChainLink& authorisation);
    void screen_due_payments();

    Runner m_runner;  // It only keeps the address of m_parts until a submission runs.
    AdmissionParts m_parts;
    Worker m_screener{"operator-screen"};
    bool m_stopped = false;
};

// The payments of one client call or stream. Its rows of files are one import. Use it from one thread at a time.
class PaymentAdmission::Session {
  public:
    explicit Session(PaymentAdmission& admission) : m_admission(admission) {}

    // Rows of files are held back until flush(), so that they are compared in batches.
    void submit(PaymentRequest&& request, ProgressCallback progress);
    void flush();

    // Collects the rows of a whole file. After end_preview(), each row learns what submitting it would do, and nothing is paid. A
    // session previews at most one file, before it submits any row.
    void preview(PaymentRequest&& request, ProgressCallback progress);
    void end_preview();

    // Drops the rows that have not been compared yet. Without this call they are processed even after the session is destroyed.
    void cancel();

  private:
    const std::shared_ptr<DuplicateDetector::Import>& import();

    PaymentAdmission& m_admission;
    std::shared_ptr<DuplicateDetector::Import> m_import;  // null until the first row of a file
    std::shared_ptr<RowOrder> m_row_order;                // likewise
    std::vector<SubmissionPtr> m_previewed;
};

}  // namespace indoubt::operators
