// SPDX-License-Identifier: GPL-3.0-or-later
// Whose token a call carries, and whether they may make it: asked on every call. Without a token our own methods answer UNAUTHENTICATED, and
// so does an interceptor for reflection and health, whose handlers are the library's. It also knows which calls last. Internal to operator.
#pragma once
#include <google/protobuf/message.h>
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_interceptor.h>
#include <grpcpp/support/status.h>

#include <functional>
#include <memory>
#include <string>

#include "net/transport/unary_call.h"
#include "service/grpc/long_running_calls.h"
#include "service/access/call_limits.h"
#include "service/access/users.h"
#include "service/access/refusals.h"
#include "service/host/settings_guard.h"

namespace indoubt::operators {

using transport::CallHeaders;
using transport::UnaryCallPtr;

inline constexpr const char* forwarded_header = "indoubt-forwarded";  // marks a relayed call
inline constexpr const char* delayed_header = "indoubt-delayed";      // CallHeaders::delayed

struct Admission {
    grpc::Status status;  // OK, or UNAUTHENTICATED or PERMISSION_DENIED with what to do
    Caller caller;
    CallSlot slot = nullptr;  // of an application's call; keep it while the call does any work, and drop it before the reply is sent
};

class Gate {
  public:
    // `token`: the cluster's own.
    // A gateway has only the hash of that token, and passes it with `hashed`.
    Gate(Users& people, Refusals& refusals, CallLimits& limits, std::string token, bool hashed = false, const SettingsGuard* settings = nullptr) : m_users(people), m_refusals(refusals), m_limits(limits), m_token(std::move(token)), m_hashed(hashed), m_settings(settings) {}
    Admission identify(const CallHeaders& headers) const;  // only checks the token, so it also accepts an application
    Admission admit(const CallHeaders& headers) const;     // with the token of any user
    // With the right that this request needs. Who lacks it is told who has it, and that is written down.
    Admission admit(const CallHeaders& headers, const google::protobuf::Message& request) const;
    const Users& users() const { return m_users; }

  private:
    Admission admit_application(Admission admission, const google::protobuf::Message& request, bool delayed) const;

    Users& m_users;
    Refusals& m_refusals;
    CallLimits& m_limits;
    const std::string m_token;
    const bool m_hashed;
    const SettingsGuard* m_settings;
};

CallHeaders headers_of(const grpc::ServerContextBase& context);

using ExemptMethods = std::function<bool(std::string_view path)>;
// Both outlive the server.
std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface> make_guard(const Gate& gate, LastingCalls& calls, ExemptMethods exempt);

}  // namespace indoubt::operators
