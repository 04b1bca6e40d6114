// SPDX-License-Identifier: GPL-3.0-or-later
// Calls that last, of people who have a token of their own: streams, and whatever the library itself serves. They end at once, with the
// reason, when that token is worth nothing any more. Any thread. Internal to operator.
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
    void over(grpc_call* call);  // once for each that began
    // To be called whenever people or their tokens have changed.
    void end_of_who_is_gone();

  private:
    const Users& m_users;
    std::mutex m_mutex;
    std::map<grpc_call*, Caller> m_calls;  // m_mutex; each is held
};

}  // namespace indoubt::operators
