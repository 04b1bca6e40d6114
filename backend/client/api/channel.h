// SPDX-License-Identifier: GPL-3.0-or-later
// One target: its endpoints, and calls with deadlines. Internal to client.
#pragma once
#include <grpcpp/channel.h>
#include <grpcpp/client_context.h>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>

#include "client/api/convert.h"
#include "client/api/endpoints.h"
#include "client/api/failover.h"
#include "client/api/operator_client.h"
#include "indoubt/v1/operator_service.grpc.pb.h"

namespace indoubt::client {

class Target {
  public:
    explicit Target(const std::vector<Connection>& connections) : m_endpoints(connections) {}

    const std::string& name() const { return m_endpoints.name(); }
    bool has_gateways() const { return m_endpoints.are_gateways(); }
    bool fails_over() const { return m_endpoints.fail_over(); }
    Result<Endpoint*> choose(std::size_t skip, const std::function<bool()>& cancelled);
    // Precedes every call and stream, and asks the daemon once for each connection. It fails if the daemon has another API level. A status
    // other than OK means that the daemon did not answer. A token that may not ask passes unchecked.
    Result<grpc::Status> check_api_level(Endpoint& endpoint, const std::stop_token& stop, std::chrono::milliseconds deadline = std::chrono::seconds(10));

    Result<std::string> ask_encoded(std::string_view method, const std::string& request, std::chrono::milliseconds deadline);

    template <class Request, class Reply>
    using Method = grpc::Status (Stub::*)(grpc::ClientContext*, const Request&, Reply*);

    // One call. `coverage` receives that of the reply. `repeated` is set if it was sent again after an attempt with an unknown outcome.
    template <class Request, class Reply>
    Result<Reply> ask(Method<Request, Reply> method, const Request& request, std::chrono::milliseconds deadline, Coverages* coverage = nullptr,
                      const std::stop_token& stop = {}, bool* repeated = nullptr) {
        Reply reply;
        const auto attempt = [&](Endpoint& endpoint, grpc::ClientContext& context) { return (*endpoint.stub.*method)(&context, request, &reply); };
        const auto done = call(deadline, stop, repeatable(rpcs::policy_of_request(Request::descriptor()->name())), repeated, attempt);
        if (!done) return done.error();
        if constexpr (requires { reply.coverage(); })
            if (coverage) *coverage = from_message(reply.coverage());
        return reply;
    }
    // An answer that comes in several parts, of which the last is complete() if the message has that field; `take` may refuse one.
    template <class Request, class Reply>
    using Stream = std::unique_ptr<grpc::ClientReader<Reply>> (Stub::*)(grpc::ClientContext*, const Request&);
    template <class Request, class Reply, class Take>
    Result<> read(Stream<Request, Reply> method, const Request& request, std::chrono::milliseconds deadline, const Take& take,
                  const std::stop_token& stop = {}) {
        bool begun = false, complete = false;
        auto done = call(deadline, stop, repeatable(rpcs::policy_of_request(Request::descriptor()->name())), nullptr, [&](Endpoint& endpoint, grpc::ClientContext& context) -> Result<grpc::Status> {
            if (begun) return base::unavailable(msg("the response from %1 was interrupted; try again", name()));  // a second call would repeat parts
            auto reader = (*endpoint.stub.*method)(&context, request);
            Result<> taken = base::Ok{};
            for (Reply reply; taken.ok() && reader->Read(&reply); reply.Clear()) {
                begun = complete = true;
                if constexpr (requires { reply.complete(); }) complete = reply.complete();
                taken = take(reply);
            }
            if (!taken) context.TryCancel();
            const grpc::Status status = reader->Finish();
            if (!taken) return taken.error();
            return status;
        });
        if (done && !complete) return base::unavailable(msg("the response from %1 was interrupted; try again", name()));
        return done;
    }
    void end_calls();
    bool calls_ended() const;

  private:
    using Attempt = std::function<Result<grpc::Status>(Endpoint&, grpc::ClientContext&)>;
    // Sends `attempt` to the current endpoint. If a gateway fails, it tries the others.
    Result<> call(std::chrono::milliseconds deadline, const std::stop_token& stop, bool may_repeat, bool* repeated, const Attempt& attempt);
    // Runs `attempt` with a signed context, and once more if the token was replaced meanwhile.
    Result<grpc::Status> send(Endpoint& endpoint, std::chrono::milliseconds deadline, const std::stop_token& stop, const Attempt& attempt);
    void forget_closed_connections();
    bool has_just_answered(const Endpoint& endpoint) const;
    class UnderWay {
      public:
        UnderWay(Target& target, grpc::ClientContext& context);
        ~UnderWay();

      private:
        Target& m_target;
        grpc::ClientContext& m_context;
    };
    Endpoints m_endpoints;
    mutable std::mutex m_calls_mutex;
    std::set<grpc::ClientContext*> m_calls;  // m_calls_mutex: under way now
    bool m_ended = false;                    // m_calls_mutex
    std::set<const Endpoint*> m_checked;     // m_calls_mutex: the API level was checked on their present connections
    std::map<const Endpoint*, std::chrono::steady_clock::time_point> m_answered;  // m_calls_mutex: when the last call succeeded, if it did
};

base::Error error_of_check(const Result<grpc::Status>& check, const Endpoint& endpoint);  // of a check_api_level() that has not passed

}  // namespace indoubt::client
