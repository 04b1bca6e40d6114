// SPDX-License-Identifier: GPL-3.0-or-later
// Payment admission: the pipeline that every payment passes before it reaches a coordinator. Its steps, in order:
//
//   1. Validate the request and record the authenticated user.
//   2. Check for duplicates: a row of a file against earlier payments (duplicate_detector.h), any other payment against the withdrawn
//      scheduled payment with its key.
//   3. Expand the type of a payment without legs (type_registry.h). Rows of files skip this step.
//   4. Resolve the accounts that the legs name (account_resolver.h).
//   5. Apply the policy for the banks' own accounts (service/accounts/client_legs.h).
//   6. Add the clearing legs (service/accounts/clearing_currencies.h).
//   7. Check the accounts of a payment with a future execution date.
//   8. Assess its risk (risk_control.h), then submit it. The coordinator starts, schedules, holds or rejects it.
//
// A payment with legs runs through all steps on the caller's thread. Steps that read a log continue on a worker: the comparison of file
// rows, type expansion, and the first payment that names an account's bank. Thread-safe.
#pragma once
#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "service/accounts/clearing_currencies.h"
#include "service/host/host.h"
#include "service/host/worker.h"
#include "service/payments/duplicate_detector.h"
#include "service/payments/risk_control.h"
#include "service/payments/type_registry.h"

namespace indoubt::operators {

struct PaymentRequest {
    events::Payment payment;
    bool has_amount = true;                // a follow-up without an amount takes all that is left
    std::optional<std::string> user = {};  // the authenticated user, who replaces payment.by
    std::optional<events::ProtocolChoice> protocol = {};
    bool allow_duplicate = false;                                   // pay a row of a file even if it is a suspected duplicate
    std::shared_ptr<const events::QueuedRequest> queued = nullptr;  // replaces payment.queued, which a client cannot set
};

class PaymentAdmission {
  public:
    class Session;

    explicit PaymentAdmission(Host& host);
    void stop();

    // Admits a payment whose legs the service has made itself. It enters at step 4 and skips step 5.
    Result<> submit_internal(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress);

    TypeRegistry& types() { return m_types; }
    Cleared& cleared() { return m_cleared; }
    RiskControl& risk() { return m_risk; }

  private:
    enum class LegsBy : std::uint8_t { client, service };

    // Step 3 for a loan.
    Result<> open_loan(PaymentRequest&& request, ProgressCallback progress);
    void check_preview(std::vector<PreviewedRow> rows);
    NextStep from_step_4(LegsBy by);
    // Steps 4 and 5.
    Result<> resolve(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress, LegsBy by,
                     bool on_worker = false);
    // Steps 6 to 8.
    Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress);

    Host& m_host;
    Cleared m_cleared;
    RiskControl m_risk{m_host, [this] { return m_types.book(); }};
    std::atomic<std::size_t> m_resolving = 0;  // payments that wait for m_worker
    Worker m_worker{"operator-bank"};
    TypeRegistry m_types;
    DuplicateDetector m_duplicates;
};

// The payments of one client call or stream. Its rows of files are one import. Use it from one thread at a time.
//
// If a call returns an error, the request was rejected and `progress` is never called. Otherwise `progress` receives the answers on any
// thread, possibly before the call returns.
class PaymentAdmission::Session {
  public:
    explicit Session(PaymentAdmission& admission) : m_admission(admission) {}

    // Rows of files are held back until flush(), so that they are compared in batches.
    Result<> submit(PaymentRequest&& request, ProgressCallback progress);
    void flush();

    // Collects the rows of a whole file. After end_preview(), each row learns what submitting it would do, and nothing is paid. A
    // session previews at most one file, before it submits any row.
    Result<> preview(PaymentRequest&& request, ProgressCallback progress);
    void end_preview();

    // Drops the rows that have not been compared yet. Without this call they are processed even after the session is destroyed.
    void cancel();

  private:
    const std::shared_ptr<DuplicateDetector::Import>& import();

    PaymentAdmission& m_admission;
    std::shared_ptr<DuplicateDetector::Import> m_import;  // null until the first row of a file
    std::vector<FileRow> m_rows, m_previewed;
};

}  // namespace indoubt::operators
