// SPDX-License-Identifier: GPL-3.0-or-later
// Payment admission: the steps that every payment passes before it reaches a coordinator. Session::submit() lists the steps that give a
// payment its legs, and admit() lists those that follow.
//
// A payment with legs, or a new transfer in a call of its own, runs through all steps on the caller's thread. Steps that read a log
// continue on a worker: the comparison of file rows, the expansion of other typed payments, and the first payment that names an account's
// bank. While the payment history is overloaded, payments wait there for up to a second. Payments for a draining or absent bank
// continue in BankGate. Thread-safe.
#pragma once
#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "service/access/users.h"
#include "service/accounts/clearing_currencies.h"
#include "service/host/host.h"
#include "service/host/worker.h"
#include "service/payments/account_resolver.h"
#include "service/payments/bank_gate.h"
#include "service/payments/daily_totals.h"
#include "service/payments/duplicate_detector.h"
#include "service/payments/key_guard.h"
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
    bool by_application = false;                                    // set by sign_for_application()
    bool may_overtake = false;                                      // its client has sent no earlier payment in the same call
};

// The first step of admission. It checks what needs no state, and sets the fields that only the service may set.
// Without `users`, no key is reserved for an application.
Result<> validate_and_sign(PaymentRequest& request, const Users* users = nullptr);
// It precedes that step for an application, and moves the request into its namespace. An error concerns only the request itself.
Result<> sign_for_application(PaymentRequest& request, const rpcs::Application& application, std::int64_t machine_ns);

// Calls `submit`, and waits for the final answer. After the timeout, it returns the latest answer, which may be empty.
Progress await_payment(const std::function<Result<>(ProgressCallback)>& submit, std::chrono::nanoseconds timeout);

class PaymentAdmission {
  public:
    class Session;

    // Without `users`, there are no applications.
    explicit PaymentAdmission(Host& host, const Users* users = nullptr);
    PaymentAdmission(Host& host, std::function<bool()> overloaded, const Users* users = nullptr);  // replaces PaymentHistory::overloaded
    void stop();

    // Admits a payment whose legs the service has made itself. It may use the banks' own accounts.
    Result<> submit_internal(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress);

    TypeRegistry& types() { return m_types; }
    Cleared& cleared() { return m_cleared; }
    RiskControl& risk() { return m_risk; }
    BankGate& bank_gate() { return m_bank_gate; }
    bool is_reserved(const std::string& key) const;  // for an application

  private:
    // With `application`, a type has made the legs for the application whose prefix the key has.
    enum class LegsBy : std::uint8_t { client, service, application };
    struct Origin {
        LegsBy legs_by;
        bool is_call = false;  // BankGate::Request
    };
    enum class Waited : std::uint8_t { not_yet, at_gate, for_history, for_banks };

    using Prepare = std::function<Result<events::PaymentPtr>(Host&, const events::Payment&)>;

    Result<> route(PaymentRequest&& request, ProgressCallback progress);  // any valid request but a row of a file
    Result<> prepare_and_admit(Prepare prepare, PaymentRequest&& request, ProgressCallback progress);
    void check_preview(std::vector<PreviewedRow> rows);
    NextStep admission_of(Origin from);
    TypeRegistry::Submitter application_submitter(bool is_call);
    Result<> admit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress, Origin from,
                   Waited waited = Waited::not_yet);
    Result<ApplicationPtr> application_of(const events::Payment& payment) const;
    // The last steps of admit(). A payment with a refusal gets no further than KeyGuard, which answers it if it is a retry.
    Result<> submit_resolved(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress,
                             std::optional<base::Error> refusal);
    Result<> admit_slowly(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress,
                          Origin from);
    Result<> check_and_assess(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress);
    // Stores the banks of the accounts in `unowned`, and then admits the original payment again.
    Result<> admit_on_worker(events::PaymentPtr payment, decltype(NamedPayment::unowned) unowned,
                             std::optional<events::ProtocolChoice> protocol, ProgressCallback progress, Origin from);

    Host& m_host;
    const std::function<bool()> m_overloaded;
    const Users* const m_users;
    Cleared m_cleared;
    BankGate m_bank_gate{m_host};
    RiskControl m_risk{m_host, [this] { return m_types.book(); }, std::bind_front(&BankGate::postpones, &m_bank_gate)};
    KeyGuard m_keys{m_host, std::bind_front(&PaymentAdmission::check_and_assess, this)};
    std::atomic<std::size_t> m_resolving = 0;  // payments that wait for m_worker
    std::atomic<std::size_t> m_slowed = 0;     // payments that wait for m_slowing; later payments do not overtake them
    Worker m_worker{"operator-bank"}, m_slowing{"operator-slow"};
    DailyTotals m_daily_totals{m_host};
    const TypeRegistry::Submitter m_calls, m_applications, m_application_calls;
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
