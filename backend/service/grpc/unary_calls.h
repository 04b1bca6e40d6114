// SPDX-License-Identifier: GPL-3.0-or-later
// Serves the unary RPCs of OperatorService. It checks the permission of each call, and runs the handler on a worker, because the threads of
// the transports must not wait. Add all handlers before the first call; after that it is thread-safe.
#pragma once
#include <chrono>
#include <functional>
#include <unordered_map>
#include <utility>

#include "service/actions/once.h"
#include "service/convert/convert.h"
#include "service/grpc/components.h"
#include "service/grpc/coverage.h"
#include "service/host/barrier.h"

namespace indoubt::operators {

struct Call {
    const Caller& caller;
    std::function<bool()> cancelled;
    std::string claimed_actor = {};                                                    // of a change: the actor that the client sent
    std::chrono::steady_clock::time_point arrived = std::chrono::steady_clock::now();  // before it waited for a worker
};

// A handler has the parameters (const Request&, Reply&, const Call&), and returns a grpc::Status or a Result<>.
class UnaryCalls {
  public:
    explicit UnaryCalls(Components& components) : m_components(components) {}

    // Runs the handler as it is.
    template <class Request, class Reply, class Handler>
    void add(Worker& worker, Handler handler) {
        m_routes[Request::descriptor()] = {
            &worker, Reply::descriptor(), [handler](Message& request, Message& reply, const Call& call) {
                return as_status(handler(static_cast<const Request&>(request), static_cast<Reply&>(reply), call));
            }};
    }

    // The answer includes everything that the caller was told before, and its coverage lists all nodes.
    template <class Request, class Reply, class Handler>
    void add_query(Worker& worker, Handler handler) {
        add<Request, Reply>(worker, [&host = m_components.host, handler](const Request& request, Reply& reply, const Call& call) {
            if (const auto current = await_barrier(host); !current) return to_status(current.error());
            cover_unreachable(host, *reply.mutable_coverage());
            grpc::Status status = as_status(handler(request, reply, call));
            cover(host, *reply.mutable_coverage());
            return status;
        });
    }

    // A repeated idempotency key gets the first answer, and a rejection is audited. The request's actor is the authenticated user.
    template <class Request, class Reply, class Handler>
    void add_change(Worker& worker, Handler handler) {
        m_routes[Request::descriptor()] = {
            &worker, Reply::descriptor(), [this, handler](Message& message, Message& reply, const Call& call) {
                auto& request = static_cast<Request&>(message);
                const Call claimed{call.caller, call.cancelled, request.actor()};
                request.set_actor(acting_name(call.caller, request.actor()));
                const auto change = [&] { return as_result(handler(request, static_cast<Reply&>(reply), claimed)); };
                return run_once(request, request.idempotency_key(), request.actor(), call.caller, reply, change);
            }};
    }

    // An application never reaches the handler of users. This one runs on the same worker, and its reply and errors are then reduced to
    // what an application may see.
    template <class Request, class Reply, class Handler>
    void add_for_applications(Handler handler) {
        m_routes.at(Request::descriptor()).run_for_application = [handler](const Message& request, Message& reply, const Call& call) {
            return handler(static_cast<const Request&>(request), static_cast<Reply&>(reply), call);
        };
    }

    bool serves(const google::protobuf::MethodDescriptor& method) const;
    void serve(const UnaryCallPtr& call);

  private:
    using Message = google::protobuf::Message;
    struct Route {
        Worker* worker = nullptr;
        const google::protobuf::Descriptor* reply = nullptr;
        std::function<grpc::Status(Message& request, Message& reply, const Call& call)> run;
        std::function<Result<>(const Message& request, Message& reply, const Call& call)> run_for_application = {};
    };
    grpc::Status run(const Route& route, transport::UnaryCall& call, const Caller& caller, std::chrono::steady_clock::time_point arrived);
    static grpc::Status as_status(grpc::Status status) { return status; }
    static grpc::Status as_status(const Result<>& result) { return result ? grpc::Status::OK : to_status(result.error()); }
    static Result<> as_result(Result<> result) { return result; }
    static Result<> as_result(const grpc::Status& status) { return status.ok() ? Result<>(base::Ok{}) : to_error(status); }
    grpc::Status run_once(const Message& request, const std::string& key, const std::string& actor, const Caller& caller, Message& reply,
                          const std::function<Result<>()>& change);

    Components& m_components;
    OnceTable m_once;
    std::unordered_map<const google::protobuf::Descriptor*, Route> m_routes;  // by the type of the request
};

// Adds the handler of every unary RPC except Submit, which does not use a worker.
void add_routes(UnaryCalls& calls, Components& components);

}  // namespace indoubt::operators
