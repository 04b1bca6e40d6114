// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the legs of a typed payment that follows no other. A retry keeps its first legs, so the key must be looked up first. That waits
// for the nodes, and the requests that arrive meanwhile share one such wait. Thread-safe.
#pragma once
#include <cstdint>
#include <mutex>
#include <vector>

#include "service/host/worker.h"
#include "service/payments/submission.h"
#include "service/payments/type_registry.h"

namespace indoubt::operators {

class OriginalExpansion final : public SubmissionQueue {
  public:
    OriginalExpansion(Host& host, TypeRegistry& types, const Users* users)
        : SubmissionQueue(Awaited::expansion), m_host(host), m_types(types), m_users(users) {}
    void stop() { m_worker.stop(); }

    // A call whose payment is made at once presumes a new key, and does not wait. Other payments keep their order.
    StageResult expand(Submission& submission);
    void add(SubmissionPtr submission) override;

  private:
    bool view_is_current();
    void expand_waiting();
    StageResult make_legs(const types::Book& book, const types::Type& type, Submission& submission, bool key_may_be_used);

    Host& m_host;
    TypeRegistry& m_types;
    const Users* const m_users;
    std::mutex m_mutex;
    std::vector<SubmissionPtr> m_waiting;  // in their order of arrival
    Worker m_worker{"operator-type"};
};

}  // namespace indoubt::operators
