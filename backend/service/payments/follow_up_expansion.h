// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the legs of a follow-up. One is expanded at a time, and occupies the queue until its coordinator has answered, so that the next
// counts it against what is left of the payment. The queue searches the logs, and is separate so that it delays no new payment.
#pragma once
#include <atomic>
#include <chrono>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "service/host/worker.h"
#include "service/payments/submission.h"
#include "service/payments/type_registry.h"

namespace indoubt::operators {

inline constexpr std::chrono::seconds first_answer_timeout{5};

class FollowUpExpansion final : public SubmissionQueue {
  public:
    // `is_held` says whether the payment with this key waits for its bank.
    FollowUpExpansion(Host& host, TypeRegistry& types, std::function<bool(const std::string&)> is_held)
        : SubmissionQueue(Awaited::expansion), m_host(host), m_types(types), m_is_held(std::move(is_held)) {}
    void stop() { m_worker.stop(); }
    void add(SubmissionPtr submission) override;

  private:
    using Number = std::optional<std::uint32_t>;  // in the key of a follow-up; empty if the client has chosen its own key
    // An unreachable node, and the end of its previous outage, which identifies the current one.
    using Outage = std::pair<NodeId, std::int64_t>;
    struct Unanswered {
        Number number;
        enum class State : std::uint8_t { running, interrupted, decided };
        std::shared_ptr<std::atomic<State>> state;
        std::set<Outage> outages;  // those that began before it was sent: their nodes cannot have received it
    };

    StageResult make_legs(Submission& submission);
    Result<view::TransactionPtr> original_of(const events::Payment& request, Number number);
    // Fails if an unreachable node may know of a follow-up that the view lacks.
    Result<> require_follow_ups_known(const view::Transaction& original, Number number);
    void start(SubmissionPtr submission);

    Host& m_host;
    TypeRegistry& m_types;
    const std::function<bool(const std::string&)> m_is_held;
    // Only the worker uses these two. Their key is that of the original payment.
    std::map<std::string, std::future<void>> m_unaccepted;  // The coordinator had not answered when the wait ended.
    std::multimap<std::string, Unanswered> m_unanswered;    // Their outcome has not been reported.
    Worker m_worker{"operator-after"};
};

}  // namespace indoubt::operators
