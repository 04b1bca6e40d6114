// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/service.h"

#include <grpcpp/ext/proto_server_reflection_plugin.h>
#include <grpcpp/health_check_service_interface.h>
#include <grpcpp/server.h>

#include <future>
#include <mutex>
#include <shared_mutex>

#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/security/token.h"
#include "service/alerts/metrics.h"
#include "service/alerts/metrics_endpoint.h"
#include "service/grpc/feed_stream.h"
#include "service/grpc/forwarder.h"
#include "service/grpc/handlers.h"
#include "service/grpc/methods.h"
#include "service/grpc/queries.h"
#include "service/grpc/reactors.h"
#include "service/grpc/rejected_calls.h"
#include "service/grpc/statement_calls.h"
#include "service/grpc/unary_calls.h"
#include "service/grpc/unary_handler.h"
#include "service/history/keyframes.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {
namespace {

using grpc::CallbackServerContext;
using Generated = v1::OperatorService;
template <class Reply>
using Stream = grpc::ServerWriteReactor<Reply>;

// The streams have reactors of their own. Those that a standby forwards arrive at CreateReactor().
using TypedMethods = Generated::WithCallbackMethod_TryRule<
    Generated::WithCallbackMethod_ListCauses<
    Generated::WithCallbackMethod_ReadMoment<
    Generated::WithCallbackMethod_DownloadBackup<
    Generated::WithCallbackMethod_ReadFeed<
    Generated::WithCallbackMethod_ExportTransactions<
    Generated::WithCallbackMethod_ReadBooks<
    Generated::WithCallbackMethod_Pay<
    Generated::WithCallbackMethod_Watch<Generated::Service>>>>>>>>>;

}  // namespace

class OperatorService final : public TypedMethods, public grpc::CallbackGenericService {
  public:
    OperatorService(Host& host, std::string token, const std::optional<OperatorServer::Gateway>& gateway)
        : m_host(host), m_token(std::move(token)), m_components(host, m_token, gateway) {
        add_routes(m_unary, m_components);
        if (gateway && !gateway->role.primary) m_forwarder.emplace(m_components.gate, host).follow(gateway->role);
        const auto& methods = operator_service_descriptor();
        for (int i = 0; i < methods.method_count(); ++i) {
            const auto& method = *methods.method(i);
            if (is_unary(method))
                MarkMethodRawCallback(i, make_unary_handler(method, std::bind_front(&OperatorService::serve, this), method.name() == "Submit" && !forwards(method)));
            else if (forwards(method))
                MarkMethodGeneric(i);
        }
    }

    // Every unary call enters here, from gRPC and from HTTP. What has to wait continues on a worker.
    void serve(const UnaryCallPtr& call) {
        const std::shared_lock serving(m_serving);
        if (call->unconverted_bytes() > 0)
            if (const grpc::Status converted = convert(*call); !converted.ok()) return call->finish(converted);
        if (forwards(call->method())) return m_forwarder->forward(call);
        if (m_unary.serves(call->method())) return m_unary.serve(call);
        call->finish({grpc::UNIMPLEMENTED, ""});
    }

    // An invitation needs no token, and the primary judges that of a forwarded call. Such a request is converted if it is small.
    grpc::Status convert(transport::UnaryCall& call) {
        constexpr std::size_t small_bytes_max = 8 << 10;
        const bool is_judged_later = forwards(call.method()) || call.method().name() == "AcceptInvitation";
        if (is_judged_later && call.unconverted_bytes() <= small_bytes_max) return call.convert();
        const grpc::Status identified = m_components.gate.identify(call.headers()).status;
        return identified.ok() ? call.convert() : identified;
    }

    Forwarder* forwarder() { return m_forwarder ? &*m_forwarder : nullptr; }

    Result<> load() { return m_components.load_users(); }
    std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface> guard() {
        // Unary calls check their own token and end soon. The primary checks forwarded calls. Load balancers check health without a token.
        return make_guard(m_components.gate, m_components.lasting, [this](std::string_view path) {
            if (const auto* method = method_at(path)) return is_unary(*method) || forwards(*method);
            return m_components.gateway && path.starts_with("/grpc.health.v1.Health/");
        });
    }

    Result<std::string> serve_metrics(const std::string& listen, const std::string& identity_file) {
        constexpr std::size_t scrapers_max = 128;  // They fit into the descriptors that the API leaves free.
        const auto accepts = [this](std::string_view token) { return security::same_token(token, m_token) || (m_host.settings().check(storage::users_file) && m_components.users.with_token(token).has_value()); };
        auto server = http::Server::start(listen, identity_file, metrics_handlers(accepts, [this] {
            AlertEvaluator* alerts = m_components.alerts ? &*m_components.alerts : nullptr;
            return metrics_text(m_host, alerts ? alerts->totals() : rules::Totals(), m_components.lag ? &*m_components.lag : nullptr, alerts);
        }), {.option = "metrics", .connections = scrapers_max});
        if (!server) return server.error();
        m_metrics = std::move(server).value();
        return listen.substr(0, listen.rfind(':')) + m_metrics->url().substr(m_metrics->url().rfind(':'));
    }
    SharedEndpoint& sharing() { return m_components.sharing; }
    void reload_subscriptions() { m_components.subscriptions.reload(); }
    Text rules_unreadable() { return m_components.alerts ? m_components.alerts->unreadable() : Text(); }

    // Answers the calls that wait for a bank or a primary, or hands them to the next service.
    void stop_waiting() {
        if (m_forwarder) m_forwarder->stop_waiting();
        if (m_components.admission) m_components.admission->bank_gate().stop();
    }
    void stop() {
        const std::lock_guard lock(m_serving);  // A call can be answered before serve() has returned.
        m_metrics.reset();
        m_components.stop();
        m_feed.stop();
        m_components.following.reset();
    }

    grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override {
        const auto* method = method_at(context->method());
        if (method && forwards(*method)) return m_forwarder->forward(context);
        return new Refused<grpc::ServerGenericBidiReactor>({grpc::UNIMPLEMENTED, ""});
    }

    grpc::ServerBidiReactor<v1::PayRequest, v1::PayReply>* Pay(CallbackServerContext* context) override {
        const auto admit = [this, headers = headers_of(*context)](const v1::PayRequest& request) {
            Admission admitted = m_components.gate.admit(headers, request);
            count_rejected_call(m_host.requests(), request, admitted.status);
            return admitted;
        };
        if (auto admitted = admit(v1::PayRequest::default_instance()); !admitted.status.ok()) {
            // No payment has been read yet, so the stream counts as one request.
            if (admitted.status.error_code() == grpc::PERMISSION_DENIED) m_host.requests().failed(rejected_request(base::ErrorCode::permission_denied));
            return new Refused<grpc::ServerBidiReactor<v1::PayRequest, v1::PayReply>>(admitted.status);
        }
        return make_pay_stream(*m_components.admission, m_host.requests(), m_components.statuses, admit);
    }
    Stream<v1::WatchReply>* Watch(CallbackServerContext* context, const v1::WatchRequest* request) override {
        return admit(*context, *request, [&](const Caller&) { return make_watcher(m_host.hub(), *request); });
    }
    Stream<v1::ExportTransactionsReply>* ExportTransactions(CallbackServerContext* context, const v1::ExportTransactionsRequest* request) override {
        return admit(*context, *request, [&](const Caller&) { return make_export_stream(m_host, m_components.exports, *context, *request); });
    }
    Stream<v1::ReadBooksReply>* ReadBooks(CallbackServerContext* context, const v1::ReadBooksRequest* request) override {
        return admit(*context, *request, [&](const Caller&) { return make_books_stream(m_host, m_components.exports, *context, *request); });
    }
    Stream<v1::ReadFeedReply>* ReadFeed(CallbackServerContext* context, const v1::ReadFeedRequest* request) override {
        return admit(*context, *request, [&](const Caller& caller) {
            return m_feed.open(*context, *request, [this, user = acting_name(caller, "owner")](const std::string& name) { return m_components.subscriptions.open(name, user); });
        });
    }
    Stream<v1::DownloadBackupReply>* DownloadBackup(CallbackServerContext* context, const v1::DownloadBackupRequest* request) override {
        return admit(*context, *request, [&](const Caller&) -> Stream<v1::DownloadBackupReply>* {
            if (m_components.gateway) return make_backup_stream(m_host, m_components.backups, *context);
            return new Refused<Stream<v1::DownloadBackupReply>>(to_status(base::failed_precondition(msg("only a gateway sends backups; run `indoubtctl backup` on this cluster's machine"))));
        });
    }
    Stream<v1::ReadMomentReply>* ReadMoment(CallbackServerContext* context, const v1::ReadMomentRequest* request) override {
        return admit(*context, *request, [&](const Caller&) { return make_point_in_time_stream(m_host, m_host.history().keyframes(), m_components.last_fold, m_components.past, *request); });
    }
    Stream<v1::ListCausesReply>* ListCauses(CallbackServerContext* context, const v1::ListCausesRequest* request) override {
        return admit(*context, *request, [&](const Caller&) { return make_causes_stream(m_host, m_components.causes, *request); });
    }
    Stream<v1::TryRuleReply>* TryRule(CallbackServerContext* context, const v1::TryRuleRequest* request) override {
        return admit(*context, *request, [&](const Caller&) { return make_trial_stream(m_host, m_components.trials, *request); });
    }

  private:
    bool forwards(const google::protobuf::MethodDescriptor& method) const { return m_forwarder && needs_primary(method); }

    // Opens the stream if the caller has the permission.
    template <class Open>
    std::invoke_result_t<Open, const Caller&> admit(CallbackServerContext& context, const google::protobuf::Message& request, const Open& open) {
        const Admission admitted = m_components.gate.admit(headers_of(context), request);
        if (admitted.status.ok()) return open(admitted.caller);
        return new Refused<std::remove_pointer_t<std::invoke_result_t<Open, const Caller&>>>(admitted.status);
    }

    std::shared_mutex m_serving;
    Host& m_host;
    const std::string m_token;  // the cluster's own
    Components m_components;
    UnaryCalls m_unary{m_components};
    std::optional<Forwarder> m_forwarder;  // only on a standby
    FeedStreams m_feed{m_host};
    std::unique_ptr<http::Server> m_metrics;
};

struct OperatorServer::Parts {
    Parts(Host& host, std::string token, const std::optional<Gateway>& gateway) : service(host, std::move(token), gateway) {}
    OperatorService service;
    std::unique_ptr<grpc::Server> server;
    std::shared_ptr<transport::UnaryEntry> entry;
};

OperatorServer::OperatorServer() = default;

Result<std::unique_ptr<OperatorServer>> OperatorServer::start(Host& host, grpc::ServerBuilder& builder, const std::string& where, const std::string& token,
                                                              const std::optional<Gateway>& gateway) {
    std::unique_ptr<OperatorServer> self(new OperatorServer);
    self->m_parts = std::make_unique<Parts>(host, token, gateway);
    if (auto loaded = self->m_parts->service.load(); !loaded) return loaded.error();
    builder.RegisterService(&self->m_parts->service);
    builder.RegisterCallbackGenericService(&self->m_parts->service);
    std::vector<std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface>> guards;
    guards.push_back(self->m_parts->service.guard());
    builder.experimental().SetInterceptorCreators(std::move(guards));
    // Reflection adds itself to every server once its library is loaded, which needs a call (linkers drop what nobody calls);
    // transport keeps it out of the nodes' servers.
    grpc::reflection::InitProtoReflectionServerBuilderPlugin();
    // The library's switch is global, but only this server shall have it: nodes' servers are none of a health checker's business.
    static std::mutex health_switch;  // Two clusters may start in one process at the same time.
    const std::lock_guard switching(health_switch);
    grpc::EnableDefaultHealthCheckService(true);
    self->m_parts->server = builder.BuildAndStart();
    grpc::EnableDefaultHealthCheckService(false);
    if (!self->m_parts->server) return base::unavailable(msg("the operator service cannot listen on %1", where));
    self->m_parts->server->GetHealthCheckService()->SetServingStatus(v1::OperatorService::service_full_name(), true);
    if (gateway) self->m_parts->server->GetHealthCheckService()->SetServingStatus("primary", gateway->role.primary);
    return self;
}

void OperatorServer::attach(std::shared_ptr<transport::UnaryEntry> entry) {
    if (entry) entry->attach(std::bind_front(&OperatorService::serve, &m_parts->service));
    m_parts->entry = std::move(entry);
}

Result<std::string> OperatorServer::serve_metrics(const std::string& listen, const std::string& identity_file) { return m_parts->service.serve_metrics(listen, identity_file); }
Text OperatorServer::rules_unreadable() { return m_parts->service.rules_unreadable(); }
Result<> OperatorServer::load_users() { return m_parts->service.load(); }
void OperatorServer::reload_subscriptions() { m_parts->service.reload_subscriptions(); }

Text OperatorServer::resume_sharing() {
    m_parts->service.sharing().resume();
    return m_parts->service.sharing().state().problem;
}

void OperatorServer::follow(const GatewayRole& role) {
    if (Forwarder* forwarder = m_parts->service.forwarder()) forwarder->follow(role);
}

void OperatorServer::stop(int deadline_ms) {
    if (!m_parts || !m_parts->server) return;
    m_parts->service.stop_waiting();
    m_parts->service.sharing().stop();
    const auto deadline = std::chrono::system_clock::now() + std::chrono::milliseconds(deadline_ms);
    // Both at once, because a call of one transport may be queued behind a call of the other.
    const auto detached = std::async(std::launch::async, [&] { m_parts->entry ? m_parts->entry->detach(deadline) : void(); });
    m_parts->server->Shutdown(deadline);
    detached.wait();
    m_parts->service.stop();
    m_parts->server.reset();
}

OperatorServer::~OperatorServer() { stop(); }

}  // namespace indoubt::operators
