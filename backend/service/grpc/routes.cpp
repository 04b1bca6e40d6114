// SPDX-License-Identifier: GPL-3.0-or-later
// The worker and the handler of each unary RPC.
#include "events/fields.h"
#include "indoubt/v1/closing.pb.h"
#include "indoubt/v1/request_health.pb.h"
#include "rpcs/request_health.h"
#include "service/actions/account_closing.h"
#include "service/actions/invitations.h"
#include "service/actions/loan_payoff.h"
#include "service/convert/attempts.h"
#include "service/grpc/acts.h"
#include "service/grpc/application_calls.h"
#include "service/grpc/enqueue.h"
#include "service/grpc/handlers.h"
#include "service/grpc/payment_calls.h"
#include "service/grpc/queries.h"
#include "service/grpc/reactors.h"
#include "service/grpc/recovery_calls.h"
#include "service/grpc/risk_calls.h"
#include "service/grpc/statement_calls.h"
#include "service/grpc/store_calls.h"
#include "service/grpc/subscription_calls.h"
#include "service/grpc/unary_calls.h"
#include "service/host/act_parts.h"
#include "wire/by_fields.h"

namespace indoubt::operators {
namespace {

void add_cluster_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::GetInfoRequest, v1::ClusterInfo>(c.queries,
                                                   [&c](const auto&, auto& reply, const Call&) { return get_info(c.host, reply); });
    calls.add<v1::GetClockRequest, v1::GetClockReply>(c.clock,
                                                      [&c](const auto&, auto& reply, const Call&) { return get_clock(c.host, reply); });
    calls.add_change<v1::ControlNodeRequest, v1::ControlNodeReply>(
        c.control, [&c](const auto& request, auto& reply, const Call&) { return control_node(c.host, request, reply); });
    calls.add_change<v1::ApplyClusterRequest, v1::ApplyClusterReply>(
        c.control, [&c](const auto& request, auto& reply, const Call&) { return apply_cluster(c.host, request, reply); });
    calls.add_change<v1::AddFaultRequest, v1::AddFaultReply>(
        c.control, [&c](const auto& request, auto& reply, const Call&) { return add_fault(c.host, request, reply); });
    calls.add_change<v1::ClearFaultsRequest, v1::ClearFaultsReply>(
        c.control, [&c](const auto& request, auto& reply, const Call&) { return clear_faults(c.host, request, reply); });
    calls.add<v1::ListFaultsRequest, v1::ListFaultsReply>(c.queries, [&c](const auto&, auto& reply, const Call&) {
        for (const auto& fault : c.host.faults()) to_message(fault, *reply.add_faults());
        return covered(c.host, reply);
    });
    calls.add<v1::GetRecoveryRequest, v1::Recovery>(c.reports, [&c](const auto& request, auto& reply, const Call&) {
        const auto listed = get_recovery(c.host, c.users, *c.settlement, request.limit(), reply);
        return listed ? grpc::Status::OK : to_status(listed.error());
    });
    calls.add<v1::ExamineRequest, v1::Examination>(c.reports, [&c](const auto&, auto& reply, const Call&) {
        get_examination(c.host, reply);
        return covered(c.host, reply);
    });
    calls.add_change<v1::AcceptRecoveryRequest, v1::Recovery>(c.orders, [&c](const auto& request, auto& reply, const Call&) {
        return accept_recovery(c.host, c.users, *c.recovery, *c.settlement, request, reply);
    });
    calls.add<v1::ListPeopleRequest, v1::ListPeopleReply>(c.queries, [&c](const auto&, auto& reply, const Call& call) {
        to_message(c.users.seen_by(call.caller), reply);
        return grpc::Status::OK;
    });
    calls.add_change<v1::ChangePeopleRequest, v1::ChangePeopleReply>(c.orders, [&c](const auto& request, auto& reply, const Call&) {
        auto changed = change_users(c.host, c.users, request, reply);
        c.lasting.end_of_who_is_gone();
        // The caller's next request may go to another gateway.
        if (c.gateway && changed.ok()) c.host.clock().sleep_for(c.gateway->settings_delay);
        return changed;
    });
}

void add_sharing_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::GetSharingRequest, v1::Sharing>(c.queries, [&c](const auto&, auto& reply, const Call&) {
        wire::to_generated(c.sharing.state(), reply);
        return grpc::Status::OK;
    });
    calls.add_change<v1::SetSharingRequest, v1::Sharing>(c.orders, [&c](const auto& request, auto& reply, const Call&) -> Result<> {
        if (c.gateway)
            return base::failed_precondition(msg("the gateways already use TLS; give each user cluster.json, ca.pem and a token"));
        auto changed = c.sharing.change(requester_of(request), request.address());
        wire::to_generated(c.sharing.state(), reply);
        return changed;
    });
    calls.add_change<v1::InviteUserRequest, v1::InviteUserReply>(c.orders, [&c](const auto& request, auto& reply, const Call&) -> Result<> {
        const auto invitation = invite_user(c.host, c.users, requester_of(request), request.name());
        if (!invitation) return invitation.error();
        wire::to_generated(*invitation, reply);
        return base::Ok{};
    });
    // This worker runs one job at a time, so of two callers with the same invitation only one is audited as having accepted it.
    calls.add<v1::AcceptInvitationRequest, v1::AcceptInvitationReply>(c.accounts, [&c](const auto& request, auto& reply, const Call& call) {
        auto accepted = accept_invitation(c.host, c.users, request.secret(), request.token());
        if (!accepted) c.refusals.write(attempt_of(request), call.caller.person.name, false, accepted.error().message);
        c.lasting.end_of_who_is_gone();
        reply.set_name(call.caller.person.name);
        return accepted;
    });
}

void add_payment_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::EnqueueRequest, v1::EnqueueReply>(c.queued, [&c](const auto& request, auto& reply, const Call& call) {
        return enqueue(c.host, *c.admission, c.refusals, call.caller, request, reply);
    });
    calls.add_query<v1::ListTransactionsRequest, v1::ListTransactionsReply>(
        c.searches,
        [&c](const auto& request, auto& reply, const Call& call) { return list_transactions(c.host, request, reply, call.cancelled); });
    calls.add_query<v1::ResolveReferenceRequest, v1::ResolveReferenceReply>(
        c.payments,
        [&c](const auto& request, auto& reply, const Call& call) { return resolve_reference(c.host, request, reply, call.cancelled); });
    calls.add_query<v1::GetTransactionRequest, v1::GetTransactionReply>(
        c.payments, [&c](const auto& request, auto& reply, const Call&) { return get_transaction(c.host, request, reply); });
    calls.add<v1::GetPaymentRequest, v1::GetPaymentReply>(
        c.searches, [&c](const auto& request, auto& reply, const Call& call) { return get_payment(c.host, call, request, reply); });
    calls.add_change<v1::ResolvePaymentRequest, v1::ResolvePaymentReply>(
        c.orders,
        [&c](const auto& request, auto& reply, const Call& call) { return resolve_payment(c.actions, call.caller, request, reply); });
    calls.add_change<v1::ClosePaymentRequest, v1::ResolvePaymentReply>(c.orders, [&c](const auto& request, auto& reply, const Call& call) {
        return close_payment(c.actions, call.caller, request, reply);
    });
    calls.add_change<v1::CancelPaymentsRequest, v1::CancelPaymentsReply>(
        c.orders, [&c](const auto& request, auto& reply, const Call& call) { return cancel_payments(c, call.caller, request, reply); });
    calls.add_change<v1::RequestApprovalRequest, v1::RequestReply>(
        c.answers, [&c](const auto& request, auto& reply, const Call& call) { return request_approval(c, call.caller, request, reply); });
    calls.add_change<v1::AnswerRequestRequest, v1::RequestReply>(
        c.answers, [&c](const auto& request, auto& reply, const Call& call) { return answer_request(c, call.caller, request, reply); });
    calls.add<v1::ListRequestsRequest, v1::ListRequestsReply>(
        c.searches, [&c](const auto&, auto& reply, const Call&) { return list_requests(c.host, reply); });
    calls.add_query<v1::GetTimelineRequest, v1::GetTimelineReply>(
        c.payments, [&c](const auto& request, auto& reply, const Call&) { return get_timeline(c.host, request, reply); });
    calls.add<v1::KeepTraceRequest, v1::KeepTraceReply>(c.queries, [&c](const auto& request, auto& reply, const Call&) {
        const auto xid = own_xid(c.host, request.xid());
        if (!xid) return to_status(xid.error());
        c.host.keep_trace(*xid);
        return covered(c.host, reply);
    });
    calls.add_change<v1::OrderRequest, v1::OrderReply>(c.orders, [&c](const auto& request, auto& reply, const Call& call) {
        return order(c.host, c.actions, call.caller, request, reply);
    });
    calls.add_query<v1::ListParkedRequest, v1::ListParkedReply>(
        c.queries, [&c](const auto& request, auto& reply, const Call&) { return list_scheduled(c.host, request, reply); });
    calls.add_change<v1::WithdrawParkedRequest, v1::WithdrawParkedReply>(
        c.orders, [&c](const auto& request, auto& reply, const Call& call) {
            return withdraw_scheduled(c.host, c.users, c.actions, call.caller, request, reply);
        });
    calls.add_change<v1::DecideReviewRequest, v1::DecideReviewReply>(c.orders, [&c](const auto& request, auto& reply, const Call& call) {
        return decide_review(c.host, c.users, call.caller, request, reply);
    });
    calls.add<v1::ListTypesRequest, v1::ListTypesReply>(c.queries, [&c](const auto& request, auto& reply, const Call&) {
        return list_types(c.host, c.admission->types(), request, reply);
    });
    calls.add_change<v1::LoadTypesRequest, v1::LoadTypesReply>(
        c.orders, [&c](const auto& request, auto& reply, const Call&) { return load_types(c.host, c.admission->types(), request, reply); });
    calls.add<v1::GetFollowUpsRequest, v1::GetFollowUpsReply>(c.payments, [&c](const auto& request, auto& reply, const Call&) {
        return get_follow_ups(c.host, c.admission->types(), request, reply);
    });
}

void add_history_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::ReadRecordsRequest, v1::ReadRecordsReply>(c.records, [&c](const auto& request, auto& reply, const Call&) {
        grpc::Status status = read_records(c.host, request, reply);
        if (const auto node = NodeId::parse(request.node())) cover(c.host, *node, *reply.mutable_coverage());
        return status;
    });
    calls.add<v1::CutLogsRequest, v1::CutLogsReply>(c.records, [&c](const auto&, auto& reply, const Call&) {
        const auto cut = c.host.cut_logs();
        if (!cut) return to_status(cut.error());
        reply.set_hlc(*cut);
        return covered(c.host, reply);
    });
    calls.add<v1::GetHistorySpanRequest, v1::GetHistorySpanReply>(c.past, [&c](const auto& request, auto& reply, const Call&) {
        return get_history_span(c.host, c.host.history().keyframes(), request, reply);
    });
    calls.add_query<v1::GetSummaryRequest, v1::GetSummaryReply>(c.reports, [&c](const auto& request, auto& reply, const Call& call) {
        return get_summary(c.host, request, reply, call.cancelled);
    });
    calls.add_query<v1::ListOrdersRequest, v1::ListOrdersReply>(
        c.audit, [&c](const auto& request, auto& reply, const Call& call) { return list_orders(c.host, request, reply, call.cancelled); });
}

void add_account_routes(UnaryCalls& calls, Components& c) {
    calls.add_query<v1::ListAccountsRequest, v1::ListAccountsReply>(
        c.queries, [&c](const auto& request, auto& reply, const Call&) { return list_accounts(c.host, request, reply); });
    calls.add<v1::GetAccountHistoryRequest, v1::GetAccountHistoryReply>(c.payments, [&c](const auto& request, auto& reply, const Call&) {
        c.host.hub().refresh();
        grpc::Status status = get_account_history(c.host, request, reply);
        if (const auto node = NodeId::parse(reply.account().node())) cover(c.host, *node, *reply.mutable_coverage());
        return status;
    });
    calls.add_change<v1::OpenAccountsRequest, v1::OpenAccountsReply>(c.accounts, [&c](const auto& request, auto& reply, const Call& call) {
        return open_accounts(c.host, call.claimed_actor, request, reply);
    });
    calls.add_change<v1::SetAccountRequest, v1::SetAccountReply>(
        c.orders, [&c](const auto& request, auto& reply, const Call&) { return set_account(c.host, *c.admission, request, reply); });
    calls.add<v1::CompareStoreRequest, v1::StoreReply>(c.differences, [&c](const auto& request, auto& reply, const Call&) {
        const auto compared = compare_store(c.host, request, reply);
        return compared ? grpc::Status::OK : to_status(compared.error());
    });
    calls.add_change<v1::RepairStoreRequest, v1::StoreReply>(
        c.differences, [&c](const auto& request, auto& reply, const Call&) { return repair_store(c.host, request, reply); });
    calls.add<v1::GetStatementRequest, v1::GetStatementReply>(
        c.reports, [&c](const auto& request, auto& reply, const Call&) { return get_statement(c.host, request, reply); });
    calls.add<v1::ListDifferencesRequest, v1::ListDifferencesReply>(
        c.differences, [&c](const auto& request, auto& reply, const Call&) { return list_differences(c.host, request, reply); });
    calls.add_change<v1::RecordReconciliationRequest, v1::RecordReconciliationReply>(
        c.differences, [&c](const auto& request, auto& reply, const Call&) { return record_reconciliation(c.host, request, reply); });
    calls.add_change<v1::ResolveDifferencesRequest, v1::ResolveDifferencesReply>(
        c.differences, [&c](const auto& request, auto& reply, const Call&) { return close_differences(c.host, request, reply); });
    calls.add<v1::GetPositionsRequest, v1::GetPositionsReply>(
        c.searches, [&c](const auto& request, auto& reply, const Call&) { return get_positions(c.host, request, reply); });
    calls.add_change<v1::SettleRequest, v1::SettleReply>(c.settling, [&c](const auto& request, auto& reply, const Call& call) {
        return order_settlement(c.host, *c.settlement, c.users, call.caller, request, reply);
    });
}

template <class Answer, class Reply>
Result<> answer_with(const Result<Answer>& answer, Reply& reply) {
    if (!answer) return answer.error();
    wire::to_generated(*answer, reply);
    return base::Ok{};
}

void add_closing_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::PreviewClosingRequest, v1::AccountClosing>(c.payments, [&c](const auto& request, auto& reply, const Call&) {
        return answer_with(preview_closing(c.host, *c.admission, {request.account(), request.node(), request.to()}), reply);
    });
    calls.add_change<v1::CloseAccountRequest, v1::AccountClosing>(c.settling, [&c](const auto& request, auto& reply, const Call& call) {
        const rpcs::ClosingQuery query{request.account(), request.node(), request.to()};
        return answer_with(close_account(c.host, *c.admission, call.caller, requester_of(request), query), reply);
    });
    calls.add<v1::QuotePayoffRequest, v1::Payoff>(c.payments, [&c](const auto& request, auto& reply, const Call&) {
        return answer_with(quote_payoff(c.host, request.loan()), reply);
    });
    calls.add_change<v1::PayOffLoanRequest, v1::Payoff>(c.settling, [&c](const auto& request, auto& reply, const Call& call) {
        return answer_with(pay_off_loan(c.host, *c.admission, call.caller, requester_of(request), request.loan(), request.total_minor()),
                           reply);
    });
}

void add_risk_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::GetRiskRulesRequest, v1::RiskRules>(
        c.queries, [&c](const auto&, auto& reply, const Call&) { return get_risk_rules(c.admission->risk(), reply); });
    calls.add_change<v1::LoadRiskRulesRequest, v1::RiskRules>(
        c.orders, [&c](const auto& request, auto& reply, const Call&) { return load_risk_rules(c.admission->risk(), request, reply); });
    calls.add<v1::TryRiskRulesRequest, v1::TryRiskRulesReply>(c.trials, [&c](const auto& request, auto& reply, const Call& call) {
        return try_risk_rules(c.host, request, reply, call.cancelled);
    });
    calls.add_change<v1::MarkPaymentRequest, v1::MarkPaymentReply>(
        c.orders, [&c](const auto& request, auto&, const Call&) { return mark_payment(c.host, c.admission->risk(), request); });
}

void add_alert_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::GetRequestHealthRequest, v1::RequestHealth>(c.queries, [&c](const auto&, auto& reply, const Call&) {
        wire::to_generated(c.alerts->read_requests().health, reply);
        return grpc::Status::OK;
    });
    calls.add_change<v1::SetRequestThresholdRequest, v1::RequestHealth>(c.rule_calls,
                                                                        [&c](const auto& request, auto& reply, const Call&) -> Result<> {
                                                                            const auto by = note_of(requester_of(request), {});
                                                                            if (!by) return by.error();
                                                                            auto changed = c.alerts->set_threshold(request.percent(), *by);
                                                                            wire::to_generated(c.alerts->read_requests().health, reply);
                                                                            return changed;
                                                                        });
    calls.add<v1::ListRulesRequest, v1::ListRulesReply>(
        c.queries, [&c](const auto&, auto& reply, const Call& call) { return list_rules(c.host, *c.alerts, call.caller, reply); });
    calls.add_change<v1::SetRuleRequest, v1::SetRuleReply>(c.rule_calls, [&c](const auto& request, auto& reply, const Call& call) {
        if (c.gateway)
            if (const auto allowed = authorise_webhook(*c.alerts, call.caller, request); !allowed) return to_status(allowed.error());
        return set_rule(c.host, *c.alerts, request, reply);
    });
    calls.add_change<v1::RemoveRuleRequest, v1::RemoveRuleReply>(
        c.rule_calls, [&c](const auto& request, auto& reply, const Call&) { return remove_rule(c.host, *c.alerts, request, reply); });
    calls.add_change<v1::AddSilenceRequest, v1::AddSilenceReply>(
        c.rule_calls, [&c](const auto& request, auto& reply, const Call&) { return add_silence(c.host, *c.alerts, request, reply); });
    calls.add_change<v1::RemoveSilenceRequest, v1::RemoveSilenceReply>(
        c.rule_calls, [&c](const auto& request, auto& reply, const Call&) { return remove_silence(c.host, *c.alerts, request, reply); });
    calls.add_change<v1::AcknowledgeAlertRequest, v1::AcknowledgeAlertReply>(
        c.rule_calls, [&c](const auto& request, auto& reply, const Call&) { return acknowledge_alert(c.host, *c.alerts, request, reply); });
    calls.add_change<v1::TestWayRequest, v1::TestWayReply>(
        c.rule_calls, [&c](const auto& request, auto& reply, const Call&) { return test_channel(c.host, *c.alerts, request, reply); });
}

void add_subscription_routes(UnaryCalls& calls, Components& c) {
    calls.add<v1::AckFeedRequest, v1::AckFeedReply>(
        c.subscription_calls, [&c](const auto& request, auto&, const Call&) { return acknowledge_feed(c.subscriptions, request); });
    calls.add<v1::ListSubscriptionsRequest, v1::ListSubscriptionsReply>(
        c.subscription_calls, [&c](const auto&, auto& reply, const Call&) { return list_subscriptions(*c.lag, reply); });
    calls.add_change<v1::SetSubscriptionRequest, v1::SetSubscriptionReply>(
        c.subscription_calls, [&c](const auto& request, auto& reply, const Call&) {
            auto changed = set_subscription(c.subscriptions, *c.lag, request, reply);
            c.webhooks->wake();
            return changed;
        });
    calls.add<v1::ListEventsRequest, v1::ListEventsReply>(
        c.feed_pages.worker(), [&c](const auto& request, auto& reply, const Call& call) -> Result<> {
            auto listed = c.feed_pages.list(request, reply, call.cancelled);
            const Text revoked = c.users.why_gone(call.caller);
            return revoked.empty() ? listed : base::Error{base::ErrorCode::unauthenticated, revoked};
        });
}

}  // namespace

void add_routes(UnaryCalls& calls, Components& components) {
    add_cluster_routes(calls, components);
    add_sharing_routes(calls, components);
    add_payment_routes(calls, components);
    add_history_routes(calls, components);
    add_account_routes(calls, components);
    add_closing_routes(calls, components);
    add_risk_routes(calls, components);
    add_alert_routes(calls, components);
    add_subscription_routes(calls, components);
    add_application_routes(calls, components);
}

}  // namespace indoubt::operators
