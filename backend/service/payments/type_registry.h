// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the cluster's payment types, in a file of the data directory, which all managers share, and makes the legs of payments that come
// with a type and without any. From then on such a payment is one like all others.
//
// Follow-ups are made one after the other: what is left of a payment is counted with all that came before. Any thread.
#pragma once
#include <future>
#include <map>
#include <mutex>
#include <string>

#include "payments/types/file.h"
#include "payments/types/fill.h"
#include "service/accounts/chain.h"
#include "service/host/worker.h"
#include "service/payments/account_resolver.h"
#include "service/payments/authorisation_expiry.h"

namespace indoubt::operators {

class TypeRegistry {
  public:
    TypeRegistry(Host& host, AccountResolver& accounts);
    void stop();

    static bool wants_legs(const events::Payment& payment) { return payment.legs.empty() && !payment.type.empty(); }
    // As Host::submit, but every answer comes by the callback.
    void submit(events::Payment payment, std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress);

    // Built-in ones, and those that were loaded. DATA_LOSS: the file of the data directory cannot be read.
    Result<types::Book> book();
    bool is_loaded(std::string_view type);
    // Written into a node's log, with who and why, then kept.
    Result<> load(const std::string& text, events::OperatorNote by);
    std::int64_t started_ns() const { return m_started_ns; }

  private:
    Result<> begin(events::Payment payment, std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress);
    Result<> go_on(events::Payment payment, std::optional<events::ProtocolChoice> protocol, const ProgressCallback& progress);
    // `payment`: what that type makes of what is asked. Opens the accounts of banks that it needs.
    Result<> pay(const events::Payment& payment, types::Type type, types::Asked asked, std::optional<events::ProtocolChoice> protocol,
                 const ProgressCallback& progress);
    // Wraps `progress`, calls `start` with it, and waits briefly for the first answer, so that the next follow-up counts this one.
    Result<> start_follow_up(const std::string& follows, const ProgressCallback& progress,
                             const std::function<Result<>(const ProgressCallback&)>& start);
    void release_expired(const ChainLink& authorisation);
    Result<types::Book> read();  // m_mutex

    Host& m_host;
    AccountResolver& m_accounts;
    const std::string m_path;  // empty: nothing is kept
    const std::int64_t m_started_ns;
    std::mutex m_mutex;
    std::optional<types::Book> m_loaded;  // m_mutex; nothing: not read yet, or it could not be
    // By the key that they continue: follow-ups that the coordinator had not yet accepted when the wait ended. Only m_follow_ups uses it.
    std::map<std::string, std::future<void>> m_unaccepted;
    Worker m_worker{"operator-type"};
    Worker m_follow_ups{"operator-after"};
    AuthorisationExpiry m_expiry{m_host, [this](const ChainLink& authorisation) { release_expired(authorisation); }};
};

}  // namespace indoubt::operators
