// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/long_running_calls.h"

#include <utility>
#include <vector>

namespace indoubt::operators {

void LastingCalls::began(grpc_call* call, const Caller& caller) {
    if (caller.owner) return;  // the cluster's own token lasts as long as this service
    {
        const std::lock_guard lock(m_mutex);
        grpc_call_ref(call);
        m_calls.emplace(call, caller);
    }
    // The user may have been removed after the token was checked, but before this call was registered.
    end_of_who_is_gone();
}

void LastingCalls::over(grpc_call* call) {
    {
        const std::lock_guard lock(m_mutex);
        if (m_calls.erase(call) == 0) return;
    }
    grpc_call_unref(call);
}

void LastingCalls::end_of_who_is_gone() {
    std::vector<std::pair<grpc_call*, std::string>> ending;
    {
        const std::lock_guard lock(m_mutex);
        for (const auto& [call, caller] : m_calls) {
            std::string why = m_users.why_gone(caller).english();  // a cancellation cannot carry status details
            if (why.empty()) continue;
            grpc_call_ref(call);
            ending.emplace_back(call, std::move(why));
        }
    }
    // Cancel without the lock: gRPC may notify the call's reactor on this thread, which then calls over().
    for (const auto& [call, why] : ending) {
        grpc_call_cancel_with_status(call, GRPC_STATUS_UNAUTHENTICATED, why.c_str(), nullptr);
        grpc_call_unref(call);
    }
}

}  // namespace indoubt::operators
