// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/service.h"

#include <grpcpp/ext/proto_server_reflection_plugin.h>
#include <grpcpp/health_check_service_interface.h>
#include <grpcpp/server.h>

#include "indoubt/v1/operator_service.grpc.pb.h"
#include "service/grpc/access.h"
#include "service/grpc/acts.h"
#include "service/convert/attempts.h"
#include "service/convert/convert.h"
#include "service/convert/users_file.h"
#include "service/grpc/coverage.h"
#include "service/grpc/enqueue.h"
#include "service/grpc/feed_stream.h"
#include "service/grpc/forwarder.h"
#include "service/grpc/handlers.h"
#include "service/history/keyframes.h"
#include "service/history/last_fold.h"
#include "service/history/payment_history.h"
#include "net/security/token.h"
#include "service/alerts/metrics.h"
#include "service/actions/once.h"
#include "service/grpc/queries.h"
#include "service/grpc/reactors.h"
#include "service/grpc/risk_calls.h"
#include "service/grpc/statement_calls.h"
#include "service/grpc/subscription_calls.h"
#include "service/host/barrier.h"
#include "service/host/worker.h"

namespace indoubt::operators {
namespace {

using grpc::CallbackServerContext;
using grpc::ServerUnaryReactor;
using grpc::Status;

constexpr int search_threads = 4;   // a first page does not wait for the slow totals of other lists
constexpr int export_threads = 4;
constexpr int payment_threads = 2;  // one payment or account, perhaps out of the logs, whose indexes may be behind
constexpr int order_threads = 4;  // an emergency does not wait for an order whose node is slow

Result<> as_result(Result<> result) { return result; }
Result<> as_result(const Status& status) { return status.ok() ? Result<>(base::Ok{}) : to_error(status); }

// A call whose work is done on a worker: gRPC's threads never wait.
class WorkerCall : public ServerUnaryReactor {
  public:
    void OnDone() override { delete this; }
};

}  // namespace

class OperatorService final : public v1::OperatorService::CallbackService {
  public:
    OperatorService(Host& host, std::string token, const std::optional<OperatorServer::Gateway>& gateway)
        : m_host(host), m_token(std::move(token)), m_gateway(gateway),
          m_users(host.facts().shape.environment, [&host](const Users::State& state) { return write_users_file(host, state); }),
          m_gate(m_users, m_refusals, gateway ? gateway->role.owner_token_hash : m_token, gateway.has_value()) {
        if (!gateway) m_following.emplace(host.history());
        if (!gateway || gateway->role.primary) {
            m_admission.emplace(host);
            m_settlement.emplace(host, *m_admission);
            m_lag.emplace(host, m_subscriptions);
            m_rules.emplace(host, &*m_lag);
            return;
        }
        m_forwarder.emplace(m_gate).follow(gateway->role);
        const auto& methods = operator_service_descriptor();
        for (int i = 0; i < methods.method_count(); ++i)
            if (needs_primary(*methods.method(i))) MarkMethodGeneric(i);  // the forwarder replaces its handler
    }

    Forwarder* forwarder() { return m_forwarder ? &*m_forwarder : nullptr; }

    Result<> load() {
        auto users = read_users_file(m_host.facts().data_directory);
        if (!users) return users.error();
        m_users.restore(std::move(users).value());
        m_lasting.end_of_who_is_gone();
        return base::Ok{};
    }
    std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface> guard() {
        // Load balancers check health without a token. The token of a forwarded call is checked by the primary.
        return make_guard(m_gate, m_lasting, [this](std::string_view path) { return (m_gateway && path.starts_with("/grpc.health.v1.Health/")) || (m_forwarder && needs_primary(path)); });
    }

    Result<std::string> serve_metrics(const std::string& listen) {
        const auto accepts = [this](std::string_view token) { return security::same_token(token, m_token) || m_users.with_token(token).has_value(); };
        auto server = channels::MetricsServer::start(listen, accepts, [this] { return metrics_text(m_host, m_rules ? m_rules->totals() : rules::Totals(), m_lag ? &*m_lag : nullptr, m_rules ? &*m_rules : nullptr); });
        if (!server) return server.error();
        m_metrics = std::move(server).value();
        return m_metrics->address();
    }
    void reload_subscriptions() { m_subscriptions.reload(); }
    Text rules_unreadable() { return m_rules ? m_rules->unreadable() : Text(); }

    void stop() {
        m_metrics.reset();
        if (m_rules) m_rules->stop();
        if (m_lag) m_lag->stop();
        if (m_settlement) m_settlement->stop();
        m_queued.stop();
        if (m_admission) m_admission->stop();
        for (Worker* worker : {&m_clock, &m_queries, &m_payments, &m_searches, &m_exports, &m_records, &m_past, &m_causes, &m_trials, &m_subscription_calls,
                               &m_reports, &m_rule_calls, &m_settling, &m_audit, &m_differences, &m_accounts, &m_orders, &m_control, &m_backups})
            worker->stop();
        m_refusals.stop();  // those have told it what they refused
        m_feed.stop();
        m_following.reset();
    }

    // ---- streams and payments: no worker, they only enqueue ----
    grpc::ServerWriteReactor<v1::WatchReply>* Watch(CallbackServerContext* context, const v1::WatchRequest* request) override {
        if (auto admitted = m_gate.admit(*context, *request); !admitted.status.ok()) return new Refused<grpc::ServerWriteReactor<v1::WatchReply>>(admitted.status);
        return make_watcher(m_host.hub(), *request);
    }
    // On a thread of its own: whoever asks how late it is does not want to wait for others.
    ServerUnaryReactor* GetClock(CallbackServerContext* context, const v1::GetClockRequest* request, v1::GetClockReply* reply) override {
        return on(m_clock, context, request, [this, reply] {
            Hub& hub = m_host.hub();
            hub.catch_up();
            reply->set_told_hlc(hub.watermark());  // before the newest event is looked up: that one may only be behind it
            reply->set_newest_hlc(hub.with_view([](const view::View& view) { return view.last_hlc(); }));
            reply->set_now_hlc(m_host.now_ns());
            return Status::OK;
        });
    }
    grpc::ServerBidiReactor<v1::PayRequest, v1::PayReply>* Pay(CallbackServerContext* context) override {
        const auto admit = [this, context](const v1::PayRequest& request) { return m_gate.admit(*context, request); };
        if (auto admitted = admit(v1::PayRequest::default_instance()); !admitted.status.ok()) return new Refused<grpc::ServerBidiReactor<v1::PayRequest, v1::PayReply>>(admitted.status);
        return make_pay_stream(*m_admission, admit);
    }
    ServerUnaryReactor* Submit(CallbackServerContext* context, const v1::SubmitRequest* request, v1::SubmitReply* reply) override {
        const auto admitted = m_gate.admit(*context, *request);
        if (!admitted.status.ok()) return new Refused<ServerUnaryReactor>(admitted.status);
        return make_submit(*m_admission, *request, admitted.caller, *reply);
    }

    ServerUnaryReactor* Enqueue(CallbackServerContext* context, const v1::EnqueueRequest* request, v1::EnqueueReply* reply) override {
        return on(m_queued, context, request, [this, request, reply](const Caller& caller) { return enqueue(m_host, *m_admission, m_refusals, caller, *request, *reply); });
    }

    // ---- questions ----
    ServerUnaryReactor* GetInfo(CallbackServerContext* context, const v1::GetInfoRequest* request, v1::ClusterInfo* reply) override {
        return on(m_queries, context, request, [this, reply] {
            to_message(m_host.facts(), *reply);
            reply->set_compares_files(true);
            reply->set_keeps_dated(true);
            reply->set_repeats_payments(true);
            reply->set_reminds(true);
            const events::ClusterShape shape = m_host.facts().shape;
            for (auto& node : m_host.nodes()) {
                if (shape.has_external_accounts(node.node))
                    m_host.hub().with_view([&](const view::View& view) {
                        if (const view::NodeRow* row = view.node(node.node)) node.accounts_problem = row->accounts_problem;
                    });
                to_message(node, *reply->add_nodes());
            }
            for (const auto& host : m_host.hosts()) to_message(host, *reply->add_hosts());
            return covered(m_host, *reply);
        });
    }
    ServerUnaryReactor* ListTransactions(CallbackServerContext* context, const v1::ListTransactionsRequest* request, v1::ListTransactionsReply* reply) override {
        const auto given_up = [context] { return context->IsCancelled(); };
        return query(m_searches, context, request, [this, request, reply, given_up] { return list_transactions(m_host, *request, *reply, given_up); }, *reply->mutable_coverage());
    }
    grpc::ServerWriteReactor<v1::ExportTransactionsReply>* ExportTransactions(CallbackServerContext* context, const v1::ExportTransactionsRequest* request) override {
        if (auto admitted = m_gate.admit(*context, *request); !admitted.status.ok()) return new Refused<grpc::ServerWriteReactor<v1::ExportTransactionsReply>>(admitted.status);
        return make_export_stream(m_host, m_exports, *context, *request);
    }
    ServerUnaryReactor* ListParked(CallbackServerContext* context, const v1::ListParkedRequest* request, v1::ListParkedReply* reply) override {
        return query(m_queries, context, request, [this, request, reply] { return list_scheduled(m_host, *request, *reply); }, *reply->mutable_coverage());
    }
    ServerUnaryReactor* ResolveReference(CallbackServerContext* context, const v1::ResolveReferenceRequest* request, v1::ResolveReferenceReply* reply) override {
        const auto given_up = [context] { return context->IsCancelled(); };
        return query(m_payments, context, request, [this, request, reply, given_up] { return resolve_reference(m_host, *request, *reply, given_up); }, *reply->mutable_coverage());
    }
    ServerUnaryReactor* GetTransaction(CallbackServerContext* context, const v1::GetTransactionRequest* request, v1::GetTransactionReply* reply) override {
        return query(m_payments, context, request, [this, request, reply] { return get_transaction(m_host, *request, *reply); }, *reply->mutable_coverage());
    }
    ServerUnaryReactor* GetTimeline(CallbackServerContext* context, const v1::GetTimelineRequest* request, v1::GetTimelineReply* reply) override {
        return query(m_payments, context, request, [this, request, reply] { return get_timeline(m_host, *request, *reply); }, *reply->mutable_coverage());
    }
    ServerUnaryReactor* ListAccounts(CallbackServerContext* context, const v1::ListAccountsRequest* request, v1::ListAccountsReply* reply) override {
        return query(m_queries, context, request, [this, request, reply] { return list_accounts(m_host, *request, *reply); }, *reply->mutable_coverage());
    }
    ServerUnaryReactor* GetAccountHistory(CallbackServerContext* context, const v1::GetAccountHistoryRequest* request, v1::GetAccountHistoryReply* reply) override {
        return on(m_payments, context, request, [this, request, reply] {
            m_host.hub().catch_up();
            Status status = get_account_history(m_host, *request, *reply);
            if (auto node = NodeId::parse(reply->account().node())) cover(m_host, *node, *reply->mutable_coverage());
            return status;
        });
    }
    ServerUnaryReactor* ReadRecords(CallbackServerContext* context, const v1::ReadRecordsRequest* request, v1::ReadRecordsReply* reply) override {
        return on(m_records, context, request, [this, request, reply] {
            Status status = read_records(m_host, *request, *reply);
            if (auto node = NodeId::parse(request->node())) cover(m_host, *node, *reply->mutable_coverage());
            return status;
        });
    }
    grpc::ServerWriteReactor<v1::ReadFeedReply>* ReadFeed(CallbackServerContext* context, const v1::ReadFeedRequest* request) override {
        const auto admitted = m_gate.admit(*context, *request);
        if (!admitted.status.ok()) return new Refused<grpc::ServerWriteReactor<v1::ReadFeedReply>>(admitted.status);
        return m_feed.open(*context, *request, [this, user = acting_name(admitted.caller, "owner")](const std::string& name) { return m_subscriptions.open(name, user); });
    }
    ServerUnaryReactor* CutLogs(CallbackServerContext* context, const v1::CutLogsRequest* request, v1::CutLogsReply* reply) override {
        return on(m_records, context, request, [this, reply] {
            const auto moment = m_host.cut_logs();
            if (!moment) return to_status(moment.error());
            reply->set_hlc(*moment);
            return covered(m_host, *reply);
        });
    }
    grpc::ServerWriteReactor<v1::DownloadBackupReply>* DownloadBackup(CallbackServerContext* context, const v1::DownloadBackupRequest* request) override {
        using Rejected = Refused<grpc::ServerWriteReactor<v1::DownloadBackupReply>>;
        if (auto admitted = m_gate.admit(*context, *request); !admitted.status.ok()) return new Rejected(admitted.status);
        if (!m_gateway) return new Rejected(to_status(base::failed_precondition(msg("only a gateway sends backups; run `indoubtctl backup` on this cluster's machine"))));
        return make_backup_stream(m_host, m_backups, *context);
    }
    grpc::ServerWriteReactor<v1::ReadMomentReply>* ReadMoment(CallbackServerContext* context, const v1::ReadMomentRequest* request) override {
        if (auto admitted = m_gate.admit(*context, *request); !admitted.status.ok()) return new Refused<grpc::ServerWriteReactor<v1::ReadMomentReply>>(admitted.status);
        return make_point_in_time_stream(m_host, m_host.history().keyframes(), m_last_fold, m_past, *request);
    }
    ServerUnaryReactor* GetHistorySpan(CallbackServerContext* context, const v1::GetHistorySpanRequest* request, v1::GetHistorySpanReply* reply) override {
        return on(m_past, context, request, [this, request, reply] { return get_history_span(m_host, m_host.history().keyframes(), *request, *reply); });
    }
    ServerUnaryReactor* GetSummary(CallbackServerContext* context, const v1::GetSummaryRequest* request, v1::GetSummaryReply* reply) override {
        const auto given_up = [context] { return context->IsCancelled(); };
        return query(m_reports, context, request, [this, request, reply, given_up] { return get_summary(m_host, *request, *reply, given_up); }, *reply->mutable_coverage());
    }
    ServerUnaryReactor* ListFaults(CallbackServerContext* context, const v1::ListFaultsRequest* request, v1::ListFaultsReply* reply) override {
        return on(m_queries, context, request, [this, reply] {
            for (const auto& fault : m_host.faults()) to_message(fault, *reply->add_faults());
            return covered(m_host, *reply);
        });
    }
    ServerUnaryReactor* ListOrders(CallbackServerContext* context, const v1::ListOrdersRequest* request, v1::ListOrdersReply* reply) override {
        const auto given_up = [context] { return context->IsCancelled(); };
        return query(m_audit, context, request, [this, request, reply, given_up] { return list_orders(m_host, *request, *reply, given_up); }, *reply->mutable_coverage());
    }
    ServerUnaryReactor* KeepTrace(CallbackServerContext* context, const v1::KeepTraceRequest* request, v1::KeepTraceReply* reply) override {
        return on(m_queries, context, request, [this, request, reply] {
            auto xid = own_xid(m_host, request->xid());
            if (!xid) return to_status(xid.error());
            m_host.keep_trace(*xid);
            return covered(m_host, *reply);
        });
    }

    grpc::ServerWriteReactor<v1::ListCausesReply>* ListCauses(CallbackServerContext* context, const v1::ListCausesRequest* request) override {
        if (auto admitted = m_gate.admit(*context, *request); !admitted.status.ok()) return new Refused<grpc::ServerWriteReactor<v1::ListCausesReply>>(admitted.status);
        return make_causes_stream(m_host, m_causes, *request);
    }
    ServerUnaryReactor* ListRules(CallbackServerContext* context, const v1::ListRulesRequest* request, v1::ListRulesReply* reply) override {
        return on(m_queries, context, request, [this, reply](const Caller& caller) { return list_rules(m_host, *m_rules, caller, *reply); });
    }
    grpc::ServerWriteReactor<v1::TryRuleReply>* TryRule(CallbackServerContext* context, const v1::TryRuleRequest* request) override {
        if (auto admitted = m_gate.admit(*context, *request); !admitted.status.ok()) return new Refused<grpc::ServerWriteReactor<v1::TryRuleReply>>(admitted.status);
        return make_trial_stream(m_host, m_trials, *request);
    }

    ServerUnaryReactor* GetPositions(CallbackServerContext* context, const v1::GetPositionsRequest* request, v1::GetPositionsReply* reply) override {
        return on(m_queries, context, request, [this, request, reply] { return get_positions(m_host, *request, *reply); });
    }
    ServerUnaryReactor* ListTypes(CallbackServerContext* context, const v1::ListTypesRequest* request, v1::ListTypesReply* reply) override {
        return on(m_queries, context, request, [this, request, reply] { return list_types(m_host, m_admission->types(), *request, *reply); });
    }
    ServerUnaryReactor* GetFollowUps(CallbackServerContext* context, const v1::GetFollowUpsRequest* request, v1::GetFollowUpsReply* reply) override {
        return on(m_payments, context, request, [this, request, reply] { return get_follow_ups(m_host, m_admission->types(), *request, *reply); });
    }

    // ---- acts ----
    ServerUnaryReactor* Settle(CallbackServerContext* context, const v1::SettleRequest* request, v1::SettleReply* reply) override {
        return once(m_settling, "settle", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return order_settlement(host, *m_settlement, asked, answer); });
    }
    ServerUnaryReactor* LoadTypes(CallbackServerContext* context, const v1::LoadTypesRequest* request, v1::LoadTypesReply* reply) override {
        return once(m_orders, "types", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return load_types(host, m_admission->types(), asked, answer); });
    }
    ServerUnaryReactor* SetRule(CallbackServerContext* context, const v1::SetRuleRequest* request, v1::SetRuleReply* reply) override {
        return once(m_rule_calls, "rule", context, request, reply, [this](Host& host, const auto& asked, auto& answer, const Caller& caller) -> Result<> {
            if (m_gateway)
                if (auto allowed = authorise_webhook(*m_rules, caller, asked); !allowed) return allowed;
            return as_result(set_rule(host, *m_rules, asked, answer));
        });
    }
    ServerUnaryReactor* RemoveRule(CallbackServerContext* context, const v1::RemoveRuleRequest* request, v1::RemoveRuleReply* reply) override {
        return once(m_rule_calls, "remove-rule", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return remove_rule(host, *m_rules, asked, answer); });
    }
    ServerUnaryReactor* AddSilence(CallbackServerContext* context, const v1::AddSilenceRequest* request, v1::AddSilenceReply* reply) override {
        return once(m_rule_calls, "add-silence", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return add_silence(host, *m_rules, asked, answer); });
    }
    ServerUnaryReactor* RemoveSilence(CallbackServerContext* context, const v1::RemoveSilenceRequest* request, v1::RemoveSilenceReply* reply) override {
        return once(m_rule_calls, "remove-silence", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return remove_silence(host, *m_rules, asked, answer); });
    }
    ServerUnaryReactor* AcknowledgeAlert(CallbackServerContext* context, const v1::AcknowledgeAlertRequest* request, v1::AcknowledgeAlertReply* reply) override {
        return once(m_rule_calls, "acknowledge-alert", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return acknowledge_alert(host, *m_rules, asked, answer); });
    }
    ServerUnaryReactor* TestWay(CallbackServerContext* context, const v1::TestWayRequest* request, v1::TestWayReply* reply) override {
        return once(m_rule_calls, "way", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return test_channel(host, *m_rules, asked, answer); });
    }
    ServerUnaryReactor* OpenAccounts(CallbackServerContext* context, const v1::OpenAccountsRequest* request, v1::OpenAccountsReply* reply) override {
        return once(m_accounts, "accounts", context, request, reply, [](Host& host, const auto& asked, auto& answer) { return open_accounts(host, asked, answer); });
    }
    ServerUnaryReactor* SetAccount(CallbackServerContext* context, const v1::SetAccountRequest* request, v1::SetAccountReply* reply) override {
        return once(m_orders, "account", context, request, reply, [this](Host& host, const auto& asked, auto& answer) { return set_account(host, asked, answer, m_admission->types().started_ns()); });
    }
    ServerUnaryReactor* Order(CallbackServerContext* context, const v1::OrderRequest* request, v1::OrderReply* reply) override {
        return once(m_orders, "order", context, request, reply, [this](Host& host, const auto& asked, auto& answer, const Caller& caller) { return order(host, m_actions, caller, asked, answer); });
    }
    ServerUnaryReactor* WithdrawParked(CallbackServerContext* context, const v1::WithdrawParkedRequest* request, v1::WithdrawParkedReply* reply) override {
        return once(m_orders, "withdraw", context, request, reply, [this](Host& host, const auto& asked, auto& answer, const Caller& caller) { return withdraw_scheduled(host, m_users, caller, asked, answer); });
    }
    ServerUnaryReactor* DecideReview(CallbackServerContext* context, const v1::DecideReviewRequest* request, v1::DecideReviewReply* reply) override {
        return once(m_orders, "review", context, request, reply, [this](Host& host, const auto& asked, auto& answer, const Caller& caller) { return decide_review(host, m_users, caller, asked, answer); });
    }
    ServerUnaryReactor* ControlNode(CallbackServerContext* context, const v1::ControlNodeRequest* request, v1::ControlNodeReply* reply) override {
        return once(m_control, "control", context, request, reply, [](Host& host, const auto& asked, auto& answer) { return control_node(host, asked, answer); });
    }
    ServerUnaryReactor* AddFault(CallbackServerContext* context, const v1::AddFaultRequest* request, v1::AddFaultReply* reply) override {
        return once(m_control, "fault", context, request, reply, [](Host& host, const auto& asked, auto& answer) { return add_fault(host, asked, answer); });
    }
    ServerUnaryReactor* ClearFaults(CallbackServerContext* context, const v1::ClearFaultsRequest* request, v1::ClearFaultsReply* reply) override {
        return once(m_control, "clear", context, request, reply, [](Host& host, const auto& asked, auto& answer) { return clear_faults(host, asked, answer); });
    }

    // ---- subscriptions ----
    ServerUnaryReactor* AckFeed(CallbackServerContext* context, const v1::AckFeedRequest* request, v1::AckFeedReply* /*reply*/) override {
        return on(m_subscription_calls, context, request, [this, request] { return acknowledge_feed(m_subscriptions, *request); });
    }
    ServerUnaryReactor* ListSubscriptions(CallbackServerContext* context, const v1::ListSubscriptionsRequest* request, v1::ListSubscriptionsReply* reply) override {
        return on(m_subscription_calls, context, request, [this, reply] { return list_subscriptions(*m_lag, *reply); });
    }
    ServerUnaryReactor* SetSubscription(CallbackServerContext* context, const v1::SetSubscriptionRequest* request, v1::SetSubscriptionReply* reply) override {
        return once(m_subscription_calls, "subscription", context, request, reply,
                    [this](Host&, const auto& asked, auto& answer) { return set_subscription(m_subscriptions, *m_lag, asked, answer); });
    }

    // ---- risk control ----
    ServerUnaryReactor* GetRiskRules(CallbackServerContext* context, const v1::GetRiskRulesRequest* request, v1::RiskRules* reply) override {
        return on(m_queries, context, request, [this, reply] { return get_risk_rules(m_admission->risk(), *reply); });
    }
    ServerUnaryReactor* LoadRiskRules(CallbackServerContext* context, const v1::LoadRiskRulesRequest* request, v1::RiskRules* reply) override {
        return once(m_orders, "risk", context, request, reply, [this](Host&, const auto& asked, auto& answer) { return load_risk_rules(m_admission->risk(), asked, answer); });
    }
    ServerUnaryReactor* TryRiskRules(CallbackServerContext* context, const v1::TryRiskRulesRequest* request, v1::TryRiskRulesReply* reply) override {
        return on(m_trials, context, request, [this, context, request, reply] { return try_risk_rules(m_host, *request, *reply, [context] { return context->IsCancelled(); }); });
    }
    ServerUnaryReactor* MarkPayment(CallbackServerContext* context, const v1::MarkPaymentRequest* request, v1::MarkPaymentReply* reply) override {
        return once(m_orders, "mark", context, request, reply, [this](Host& host, const auto& asked, auto&) { return mark_payment(host, m_admission->risk(), asked); });
    }

    // ---- statements ----
    ServerUnaryReactor* GetStatement(CallbackServerContext* context, const v1::GetStatementRequest* request, v1::GetStatementReply* reply) override {
        return on(m_reports, context, request, [this, request, reply] { return get_statement(m_host, *request, *reply); });
    }
    ServerUnaryReactor* ListDifferences(CallbackServerContext* context, const v1::ListDifferencesRequest* request, v1::ListDifferencesReply* reply) override {
        return on(m_differences, context, request, [this, request, reply] { return list_differences(m_host, *request, *reply); });
    }
    ServerUnaryReactor* RecordReconciliation(CallbackServerContext* context, const v1::RecordReconciliationRequest* request, v1::RecordReconciliationReply* reply) override {
        return once(m_differences, "reconcile", context, request, reply, record_reconciliation);
    }
    ServerUnaryReactor* ResolveDifferences(CallbackServerContext* context, const v1::ResolveDifferencesRequest* request, v1::ResolveDifferencesReply* reply) override {
        return once(m_differences, "differences", context, request, reply, close_differences);
    }

    // ---- people ----
    ServerUnaryReactor* ListPeople(CallbackServerContext* context, const v1::ListPeopleRequest* request, v1::ListPeopleReply* reply) override {
        return on(m_queries, context, request, [this, reply](const Caller& caller) {
            to_message(m_users.seen_by(caller), *reply);
            return Status::OK;
        });
    }
    ServerUnaryReactor* ChangePeople(CallbackServerContext* context, const v1::ChangePeopleRequest* request, v1::ChangePeopleReply* reply) override {
        return once(m_orders, "people", context, request, reply, [this](Host& host, const auto& asked, auto& answer) {
            auto changed = change_users(host, m_users, asked, answer);
            m_lasting.end_of_who_is_gone();
            // The caller's next request may go to another gateway.
            if (m_gateway && changed.ok()) host.clock().sleep_for(m_gateway->settings_delay);
            return changed;
        });
    }

  private:
    // `work` may ask who calls.
    template <class Request, class Work>
    ServerUnaryReactor* on(Worker& worker, CallbackServerContext* context, const Request* request, Work work) {
        auto admitted = m_gate.admit(*context, *request);
        if (!admitted.status.ok()) return new Refused<ServerUnaryReactor>(admitted.status);
        auto* call = new WorkerCall;
        const bool queued = worker.run([this, call, context, caller = std::move(admitted.caller), work = std::move(work)]() mutable {
            m_host.import_changes();
            // Nobody waits any more: a question is not worth answering, and an act not yet begun is not begun.
            if (context->IsCancelled()) call->Finish(Status(grpc::StatusCode::CANCELLED, "the call was cancelled before it began"));
            else if (const Text gone = m_users.why_gone(caller); !gone.empty()) call->Finish(to_status({base::ErrorCode::unauthenticated, gone}));
            else if constexpr (std::is_invocable_v<Work, const Caller&>) call->Finish(work(caller));
            else call->Finish(work());
        });
        if (!queued) call->Finish(to_status(cluster_stopping()));
        return call;
    }
    template <class Request, class Work>
    ServerUnaryReactor* query(Worker& worker, CallbackServerContext* context, const Request* request, Work work, CoverageList& coverage) {
        return on(worker, context, request, [this, &coverage, work = std::move(work)]() mutable {
            if (const auto current = await_barrier(m_host); !current) return to_status(current.error());  // an answer knows whatever its asker was told before
            cover_unreachable(m_host, coverage);
            Status status = work();
            cover(m_host, coverage);
            return status;
        });
    }
    // A mutating call: the same idempotency key again gets the first answer. Whoever has a token of their own acts under their name, whatever
    // the request says.
    template <class Request, class Reply, class Act>
    ServerUnaryReactor* once(Worker& worker, const char* method, CallbackServerContext* context, const Request* request, Reply* reply, Act act) {
        return on(worker, context, request, [this, method, request, reply, act](const Caller& caller) {
            Request signed_by = *request;
            signed_by.set_actor(acting_name(caller, request->actor()));
            const std::string key = request->idempotency_key().empty() ? std::string() : std::string(method) + "/" + request->idempotency_key();
            const auto answer = m_once.run(key, key.empty() ? std::string() : signed_by.SerializeAsString(), [&]() -> Result<std::string> {
                Result<> done = base::Ok{};
                if constexpr (std::is_invocable_v<Act, Host&, const Request&, Reply&, const Caller&>) done = act(m_host, signed_by, *reply, caller);
                else done = as_result(act(m_host, signed_by, *reply));
                if (!done) return done.error();
                return reply->SerializeAsString();
            });
            if (answer.refused) m_refusals.write(attempt_of(signed_by), signed_by.actor(), caller.owner, answer.reply.error().message);
            reply->ParseFromString(answer.reply ? *answer.reply : std::string());
            return answer.reply ? Status::OK : to_status(answer.reply.error());
        });
    }

    Host& m_host;
    const std::string m_token;  // the cluster's own
    const std::optional<OperatorServer::Gateway> m_gateway;
    Users m_users;
    Refusals m_refusals{m_host};
    const Gate m_gate;
    LastingCalls m_lasting{m_users};
    ActionPipeline m_actions{m_host, m_users};
    OnceTable m_once;
    std::optional<PaymentHistory::Running> m_following;
    LastFold m_last_fold;  // used only by jobs of m_past
    // A standby has the forwarder instead of m_admission, m_settlement, m_lag and m_rules, so it writes nothing in the background.
    std::optional<Forwarder> m_forwarder;
    std::optional<PaymentAdmission> m_admission;
    std::optional<SettlementScheduler> m_settlement;
    SubscriptionStore m_subscriptions{m_host};
    std::optional<LagMonitor> m_lag;
    // Each kind of call has its own queue, so that a blocked node or a long scan does not delay unrelated calls.
    Worker m_clock{"operator-clock"};                  // never queues behind another kind of call
    Worker m_queries{"operator-query"};                // answers from memory
    Worker m_payments{"operator-payment", payment_threads};// waits for the indexes of the logs
    Worker m_queued{"operator-queue", payment_threads};// waits until queued requests are stored
    Worker m_searches{"operator-search", search_threads};// may scan the read model for seconds
    Worker m_exports{"operator-export", export_threads};// waits for clients to read
    Worker m_records{"operator-log"};                  // waits for every node's disk to cut the logs
    Worker m_past{"operator-past"};                    // replays the logs; one job at a time, which owns m_last_fold
    Worker m_causes{"operator-why"};                   // waits for late events, and scans the whole view
    Worker m_reports{"operator-report", 2};            // reads the history for seconds
    Worker m_trials{"operator-trial"};                 // replays the logs, perhaps for minutes
    Worker m_rule_calls{"operator-rule"};              // waits for a webhook; one job at a time orders the changes
    Worker m_subscription_calls{"operator-ack", 4};    // waits for the settings file or etcd, and searches the logs
    Worker m_settling{"operator-settle"};              // waits for payments to be decided
    Worker m_audit{"operator-audit"};                  // waits for the index of operator actions
    Worker m_differences{"operator-diff"};             // likewise; one job at a time orders the changes
    Worker m_accounts{"operator-open"};                // waits for a node to open a whole file of accounts
    Worker m_orders{"operator-order", order_threads};  // waits for the answers of nodes
    Worker m_control{"operator-node"};                 // restarts the nodes that the others may be waiting for
    Worker m_backups{"operator-backup"};               // copies all logs, and waits for the client to read them
    FeedStreams m_feed{m_host};
    std::optional<AlertEvaluator> m_rules;
    std::unique_ptr<channels::MetricsServer> m_metrics;
};

struct OperatorServer::Parts {
    Parts(Host& host, std::string token, const std::optional<Gateway>& gateway) : service(host, std::move(token), gateway) {}
    OperatorService service;
    std::unique_ptr<grpc::Server> server;
};

OperatorServer::OperatorServer() = default;

Result<std::unique_ptr<OperatorServer>> OperatorServer::start(Host& host, grpc::ServerBuilder& builder, const std::string& where, const std::string& token,
                                                              const std::optional<Gateway>& gateway) {
    std::unique_ptr<OperatorServer> self(new OperatorServer);
    self->m_parts = std::make_unique<Parts>(host, token, gateway);
    if (auto loaded = self->m_parts->service.load(); !loaded) return loaded.error();
    builder.RegisterService(&self->m_parts->service);
    if (Forwarder* forwarder = self->m_parts->service.forwarder()) builder.RegisterCallbackGenericService(forwarder);
    std::vector<std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface>> guards;
    guards.push_back(self->m_parts->service.guard());
    builder.experimental().SetInterceptorCreators(std::move(guards));
    // Reflection adds itself to every server once its library is loaded, which needs a call (linkers drop what nobody calls);
    // transport keeps it out of the nodes' servers.
    grpc::reflection::InitProtoReflectionServerBuilderPlugin();
    // The library's switch is global, but only this server shall have it: nodes' servers are none of a health checker's business.
    grpc::EnableDefaultHealthCheckService(true);
    self->m_parts->server = builder.BuildAndStart();
    grpc::EnableDefaultHealthCheckService(false);
    if (!self->m_parts->server) return base::unavailable(msg("the operator service cannot listen on %1", where));
    self->m_parts->server->GetHealthCheckService()->SetServingStatus(v1::OperatorService::service_full_name(), true);
    if (gateway) self->m_parts->server->GetHealthCheckService()->SetServingStatus("primary", gateway->role.primary);
    return self;
}

Result<std::string> OperatorServer::serve_metrics(const std::string& listen) { return m_parts->service.serve_metrics(listen); }
Text OperatorServer::rules_unreadable() { return m_parts->service.rules_unreadable(); }
Result<> OperatorServer::load_users() { return m_parts->service.load(); }
void OperatorServer::reload_subscriptions() { m_parts->service.reload_subscriptions(); }

void OperatorServer::follow(const GatewayRole& role) {
    if (Forwarder* forwarder = m_parts->service.forwarder()) forwarder->follow(role);
}

void OperatorServer::stop(int deadline_ms) {
    if (!m_parts || !m_parts->server) return;
    m_parts->server->Shutdown(std::chrono::system_clock::now() + std::chrono::milliseconds(deadline_ms));
    m_parts->service.stop();
    m_parts->server.reset();
}

OperatorServer::~OperatorServer() { stop(); }

}  // namespace indoubt::operators
