// SPDX-License-Identifier: GPL-3.0-or-later
// Tracks the long-running calls of users who have their own token: streams, and the services that gRPC itself implements. When a token is
// revoked, its calls end at once, with the reason. Thread-safe. Internal to operator.
#pragma once
#include <grpc/grpc.h>

#include <map>
#include <mutex>

#include "service/access/users.h"

namespace indoubt::operators {

class LastingCalls {
  public:
    explicit LastingCalls(const Users& people) : m_users(people) {}

    void began(grpc_call* call, const Caller& caller);
    void over(grpc_call* call);  // call once for each call that began
    // Call this whenever users or their tokens have changed.
    void end_of_who_is_gone();

  private:
    const Users& m_users;
    std::mutex m_mutex;
    std::map<grpc_call*, Caller> m_calls;  // guarded by m_mutex; holds a reference to each call
};

}  // namespace indoubt::operators
