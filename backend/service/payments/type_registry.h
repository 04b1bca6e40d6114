// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's payment types, and the step of payment admission that makes the legs of a payment from its type. Loaded types are kept
// in a file of the data directory.
//
// Follow-ups are expanded one at a time, so that each counts all earlier ones against what is left of the payment. Thread-safe.
#pragma once
#include <chrono>
#include <future>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "payments/types/file.h"
#include "payments/types/fill.h"
#include "service/accounts/chain.h"
#include "service/host/worker.h"
#include "service/payments/admission_step.h"
#include "service/payments/authorisation_expiry.h"

namespace indoubt::operators {

class TypeRegistry {
  public:
    // The steps that depend on who has submitted a payment.
    struct Submitter {
        NextStep next;
        std::function<Result<>(const events::Payment&)> check_new = {};  // for an original request whose key has not paid
        std::chrono::nanoseconds default_expiry{0};                      // of an authorisation that has none; a retry keeps the first
    };

    // `is_held` says whether a later step keeps the payment with this key waiting for its bank.
    TypeRegistry(Host& host, NextStep next, std::function<bool(const std::string&)> is_held = {});
    ~TypeRegistry() { stop(); }
    TypeRegistry(const TypeRegistry&) = delete;
    TypeRegistry& operator=(const TypeRegistry&) = delete;
    void stop();

    // Makes the legs and hands the payment to the next step. Errors also come through `progress`.
    // A `submitter` replaces that step, and must outlive this registry. Payments keep their order, and wait for load(),
    // unless they `may_overtake`.
    void expand(events::Payment payment, std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress,
                const Submitter* submitter = nullptr, bool may_overtake = false);

    // The built-in and the loaded types. DATA_LOSS: the file in the data directory cannot be read.
    Result<types::Book> book();
    bool is_loaded(std::string_view type);
    // Logs the change with its author and reason, and then stores the types.
    Result<> load(const std::string& text, events::OperatorNote by);
    void reload();  // reads the file again
    std::int64_t started_ns() const { return m_started_ns; }

  private:
    using Number = std::optional<std::uint32_t>;  // in the key of a follow-up; empty if the client has chosen its own key
    // An unreachable node, and the end of its previous outage, which identifies the current one.
    using Outage = std::pair<NodeId, std::int64_t>;

    struct Waiting {
        events::Payment payment;
        std::optional<events::ProtocolChoice> protocol;
        ProgressCallback progress;
        const Submitter* submitter;
    };

    // With `presumed_unused`, nobody was asked, and the caller's thread must not wait.
    enum class Key : std::uint8_t { unused, maybe_used, presumed_unused };
    // A coordinator may answer after the registry is gone.
    struct Lifetime {
        std::mutex mutex;
        TypeRegistry* registry = nullptr;
    };

    Result<std::shared_ptr<const types::Book>> shared_book(bool may_wait = true);  // null: it would have to wait for load()
    bool view_is_current();
    void begin_at_once(const types::Book& types, Waiting request);
    bool enqueue(const Waiting& request);  // false: it has stopped
    void begin_waiting();
    Result<> begin(const types::Book& types, events::Payment payment, Key key, std::optional<events::ProtocolChoice> protocol,
                   const ProgressCallback& progress, const Submitter& submitter);
    Result<> go_on(events::Payment payment, std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress,
                   const NextStep& next);
    // `payment` is the request as expanded by `type`. If it `may_wait`, it opens the banks' internal accounts that it needs.
    Result<> pay(const events::Payment& payment, types::Type type, types::Asked asked, std::optional<events::ProtocolChoice> protocol,
                 const ProgressCallback& progress, const NextStep& next, bool may_wait = true);
    // Wraps `progress`, calls `start` with it, and waits briefly for the first answer, so that the next follow-up counts this one.
    Result<> start_follow_up(const std::string& follows, const std::string& key, Number number, const ProgressCallback& progress,
                             const std::function<Result<>(const ProgressCallback&)>& start);
    // Fails if an unreachable node may know of a follow-up that the view lacks.
    Result<> require_follow_ups_known(const view::Transaction& original, Number number);
    void release_expired(const ChainLink& authorisation);
    Result<types::Book> read();  // requires m_mutex

    Host& m_host;
    const Submitter m_usual_submitter;  // and the service itself
    const std::function<bool(const std::string&)> m_is_held;
    const std::string m_path;  // empty: nothing is stored
    const std::int64_t m_started_ns;
    std::mutex m_mutex;
    std::optional<types::Book> m_loaded;       // guarded by m_mutex; empty if not read yet, or unreadable
    std::shared_ptr<const types::Book> m_all;  // guarded by m_mutex; null until it is made from m_loaded
    // Follow-ups that the coordinator had not yet accepted when the wait ended, by the key of the original payment. Only m_follow_ups uses
    // it.
    std::map<std::string, std::future<void>> m_unaccepted;
    // The follow-ups whose outcome has not been reported, by the key of the original payment. Only m_follow_ups uses it.
    struct Unanswered {
        Number number;
        enum class State : std::uint8_t { running, interrupted, decided };
        std::shared_ptr<std::atomic<State>> state;
        std::set<Outage> outages;  // those that began before it was sent: their nodes cannot have received it
    };
    std::multimap<std::string, Unanswered> m_unanswered;
    const std::shared_ptr<Lifetime> m_lifetime = std::make_shared<Lifetime>();
    std::mutex m_waiting_mutex;
    std::vector<Waiting> m_waiting;  // for m_worker, in their order of arrival
    // Follow-ups run one at a time and search the logs. They have their own thread so that they delay no new payment.
    Worker m_worker{"operator-type"};
    Worker m_follow_ups{"operator-after"};
    AuthorisationExpiry m_expiry{m_host, [this](const ChainLink& authorisation) { release_expired(authorisation); }};
};

}  // namespace indoubt::operators
