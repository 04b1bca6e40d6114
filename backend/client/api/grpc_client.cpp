// SPDX-License-Identifier: GPL-3.0-or-later
// OperatorClient over gRPC: one service. Answers that come in pages are joined here.
#include <algorithm>

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "client/api/past.h"
#include "client/api/payment_lists.h"
#include "client/api/feed_calls.h"
#include "client/api/risk_calls.h"
#include "client/api/rule_calls.h"
#include "client/api/sources.h"
#include "client/api/statement_calls.h"
#include "client/api/watch.h"
#include "view/filter/filter.h"
#include "base/instrument.h"

namespace indoubt::client {
namespace {
using namespace std::chrono_literals;
// How long a call may take before its caller is told that nothing is known.
constexpr auto question_most = 10s;
constexpr auto clock_most = 4s;  // the answer would be too old
constexpr auto act = 20s;
constexpr auto payment_most = 60s;
constexpr auto accounts_most = 120s;
constexpr std::size_t open_bytes_most = 1u << 20;  // lines of one call: gRPC takes 4 MiB at most
constexpr std::size_t list_default = 1000;         // a limit of 0

// Who orders it, why, and the key under which it is carried out once.
template <class Request, class Order>
void sign(Request& request, const Order& order, const char* prefix) {
    request.set_actor(order.actor);
    request.set_reason(order.reason);
    request.set_ticket(order.ticket);
    request.set_idempotency_key(key_or_fresh(order.idempotency_key, prefix));
}

class GrpcClient final : public OperatorClient {
  public:
    explicit GrpcClient(const std::vector<Connection>& connections) : m_target(std::make_shared<Target>(connections)), m_rules(make_rule_calls(m_target)) {}

    Result<std::string> call_encoded(std::string_view method, const std::string& request, std::chrono::milliseconds timeout) override {
        return m_target->ask_encoded(method, request, timeout);
    }
    Result<ClusterInfo> info() override {
        const auto reply = m_target->ask(&Stub::GetInfo, v1::GetInfoRequest(), question_most);
        if (!reply) return reply.error();
        return from_message(*reply);
    }
    std::unique_ptr<Subscription> watch(EventSink& sink, std::uint64_t tail) override { return std::make_unique<WatchThread>(m_target, sink, tail); }
    Result<ClusterClock> clock() override {
        const auto reply = m_target->ask(&Stub::GetClock, v1::GetClockRequest(), clock_most);
        if (!reply) return reply.error();
        return ClusterClock{reply->now_hlc(), reply->told_hlc(), reply->newest_hlc()};
    }
    std::unique_ptr<SubmitSession> submit_session() override { return make_session(m_target); }
    Result<SubmitReply> submit(const events::Payment& payment, std::optional<events::ProtocolChoice> protocol, Wait wait) override;
    Result<std::size_t> open_accounts(NodeId node, const std::vector<events::AccountLine>& lines, const std::string& actor) override;
    Result<view::AccountRow> set_account(const AccountOrder& order, Coverages* coverage) override;

    Result<ScheduledList> scheduled(const std::string& filter, std::size_t limit) override;
    Result<std::vector<EnqueueResult>> enqueue(const std::vector<QueueMessage>& messages, const std::stop_token& stop) override {
        return enqueue_messages(*m_target, messages, stop);
    }
    Result<ParkedPayment> decide_review(const WithdrawOrder& order, bool release) override {
        v1::DecideReviewRequest request;
        request.set_payment(order.payment);
        request.set_release(release);
        sign(request, order, "review-");
        const auto reply = m_target->ask(&Stub::DecideReview, request, act);
        if (!reply) return reply.error();
        return from_message(reply->payment());
    }
    Result<ParkedPayment> withdraw_scheduled(const WithdrawOrder& order, Coverages* coverage) override {
        v1::WithdrawParkedRequest request;
        request.set_payment(order.payment);
        sign(request, order, "withdraw-");
        const auto reply = m_target->ask(&Stub::WithdrawParked, request, act, coverage);
        if (!reply) return reply.error();
        return from_message(reply->payment());
    }

    Result<TransactionList> list(const std::string& filter, std::size_t limit) override { return list_by_pages(*this, filter, limit); }
    Result<TransactionList> page(const PageRequest& request, std::stop_token stop) override { return page_of_payments(*m_target, request, stop); }
    Result<TransactionList> export_payments(const PageRequest& request, const TakePayments& take, std::stop_token stop) override {
        return stream_payments(*m_target, request, take, stop);
    }
    Result<Xid> resolve_reference(const std::string& text) override {
        v1::ResolveReferenceRequest request;
        request.set_text(text);
        const auto reply = m_target->ask(&Stub::ResolveReference, request, question_most);
        if (!reply) return reply.error();
        return from_message(reply->xid());
    }
    Result<std::vector<Xid>> exact_matches(const std::string& text) override {
        v1::ResolveReferenceRequest request;
        request.set_text(text);
        request.set_exact(true);
        const auto reply = m_target->ask(&Stub::ResolveReference, request, question_most);
        if (!reply) return reply.error();
        std::vector<Xid> matches;
        if (auto read = read_all(reply->matches(), matches); !read) return read.error();
        return matches;
    }
    Result<view::TransactionPtr> show(const Xid& xid, Coverages* coverage) override {
        v1::GetTransactionRequest request;
        to_message(xid, *request.mutable_xid());
        const auto reply = m_target->ask(&Stub::GetTransaction, request, question_most, coverage);
        if (!reply) return reply.error();
        return from_message(reply->transaction());
    }
    Result<std::vector<events::Event>> timeline(const Xid& xid, Coverages* coverage) override;
    Result<std::vector<events::Event>> records(NodeId node, std::uint64_t from_lsn, std::size_t most, Coverages* coverage) override;

    Result<PointInTime> moment(std::int64_t at_hlc, std::size_t most) override { return read_point_in_time(*m_target, at_hlc, most); }
    Result<HistorySpan> history_span() override { return read_history_span(*m_target); }
    Result<summary::RangeSummary> summarise(const summary::Request& request, const std::stop_token& stop) override {
        return read_summary(*m_target, request, stop);
    }

    Result<OrderReply> order(const OrderRequest& order) override;
    Result<OrderList> orders(const OrderQuestion& question) override;
    Result<NodeStatus> node(NodeId node, NodeAction action, const std::string& actor, Coverages* coverage) override {
        return control(node, static_cast<v1::NodeAction>(action), {}, actor, coverage);
    }
    Result<NodeStatus> restart(NodeId node, base::Incarnation seen, const std::string& actor) override {
        return control(node, v1::NODE_ACTION_RESTART, {}, actor, nullptr, seen);
    }
    Result<NodeStatus> accept_loss(NodeId node, const std::string& reason, const std::string& actor, Coverages* coverage) override {
        return control(node, v1::NODE_ACTION_ACCEPT_LOSS, reason, actor, coverage);
    }
    Result<NodeStatus> control(NodeId node, v1::NodeAction action, const std::string& reason, const std::string& actor, Coverages* coverage,
                               std::optional<base::Incarnation> seen = {}) {
        v1::ControlNodeRequest request;
        if (seen) request.set_seen_incarnation(*seen);
        request.set_node(node.name());
        request.set_action(action);
        request.set_actor(actor);
        request.set_reason(reason);
        request.set_idempotency_key(key_or_fresh({}, "node-"));
        const auto reply = m_target->ask(&Stub::ControlNode, request, act, coverage);
        if (!reply) return reply.error();
        return from_message(reply->node());
    }
    Result<Fault> add_fault(const std::string& rule, const std::string& actor, Coverages* coverage) override {
        v1::AddFaultRequest request;
        request.set_rule(rule);
        request.set_actor(actor);
        request.set_idempotency_key(key_or_fresh({}, "fault-"));
        const auto reply = m_target->ask(&Stub::AddFault, request, act, coverage);
        if (!reply) return reply.error();
        return from_message(reply->fault());
    }
    Result<std::vector<Fault>> faults(Coverages* coverage) override {
        const auto reply = m_target->ask(&Stub::ListFaults, v1::ListFaultsRequest(), question_most, coverage);
        if (!reply) return reply.error();
        std::vector<Fault> faults;
        if (auto read = read_all(reply->faults(), faults); !read) return read.error();
        return faults;
    }
    Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const std::string& actor, Coverages* coverage) override {
        v1::ClearFaultsRequest request;
        if (id) request.set_id(*id);
        request.set_actor(actor);
        request.set_idempotency_key(key_or_fresh({}, "clear-"));
        const auto reply = m_target->ask(&Stub::ClearFaults, request, act, coverage);
        if (!reply) return reply.error();
        return static_cast<std::size_t>(reply->cleared());
    }

    Result<AccountList> accounts(const std::string& filter, std::size_t limit, std::int64_t at_hlc) override;
    Result<AccountList> accounts_of(const std::vector<std::string>& numbers) override;
    Result<AccountHistory> history(const std::string& account, std::size_t newest) override { return history({}, account, 0, newest); }
    Result<AccountHistory> older_bookings(NodeId node, const std::string& account, std::int64_t before_hlc) override { return history(node, account, before_hlc, 0); }
    Result<AccountHistory> history(NodeId node, const std::string& account, std::int64_t before_hlc, std::size_t newest);
    Result<> keep_trace(const Xid& xid) override {
        v1::KeepTraceRequest request;
        to_message(xid, *request.mutable_xid());
        const auto reply = m_target->ask(&Stub::KeepTrace, request, question_most);
        return reply ? Result<>(base::Ok{}) : reply.error();
    }
    FeedCalls& feed() override { return *m_feed; }
    RiskCalls& risk() override { return *m_risk; }
    RuleCalls& rules() override { return *m_rules; }
    StatementCalls statement_calls() override { return StatementCalls(m_target); }
    Result<view::Users> people() override {
        const auto reply = m_target->ask(&Stub::ListPeople, v1::ListPeopleRequest(), question_most);
        if (!reply) return reply.error();
        return from_message(*reply);
    }
    Result<std::string> change_users(const view::UserChange& order) override {
        const auto reply = m_target->ask(&Stub::ChangePeople, to_message(order), act);
        if (!reply) return reply.error();
        return reply->token();
    }
    void end_calls() override { m_target->end_calls(); }

  private:
    // Asks page by page until `take(reply)` has enough (false) or nothing is left.
    template <class Request, class Reply, class Take>
    Result<> pages(Target::Method<Request, Reply> method, Request& request, const Take& take) {
        for (;;) {
            const auto reply = m_target->ask(method, request, question_most);
            if (!reply) return reply.error();
            Result<bool> more = take(*reply);
            if (!more) return more.error();
            if (!*more || reply->next_page_token().empty()) return base::Ok{};
            request.set_page_token(reply->next_page_token());
        }
    }

    // The service may run in another zone than whoever wrote the filter. An error must refer to the filter as it was typed.
    template <class Request, class Reply, class Take>
    Result<> filtered_pages(Target::Method<Request, Reply> method, Request& request, const std::string& filter, const Take& take) {
        const auto now = std::chrono::system_clock::now().time_since_epoch();
        request.set_filter(view::filter_in_utc(filter, view::local_zone, std::chrono::duration_cast<std::chrono::nanoseconds>(now).count()));
        auto done = pages(method, request, take);
        if (done || done.error().code != base::ErrorCode::invalid_argument || request.filter() == filter) return done;
        request.set_filter(filter);
        return pages(method, request, take);
    }

    std::shared_ptr<Target> m_target;
    const std::unique_ptr<FeedCalls> m_feed = make_feed_calls(m_target);
    const std::unique_ptr<RiskCalls> m_risk = make_risk_calls(m_target);
    const std::unique_ptr<RuleCalls> m_rules;
};

Result<SubmitReply> GrpcClient::submit(const events::Payment& payment, std::optional<events::ProtocolChoice> protocol, Wait wait) {
    v1::SubmitRequest request;
    to_message(payment, *request.mutable_payment());
    if (protocol) {
        request.mutable_protocol()->set_name(protocol->name);
        request.mutable_protocol()->set_cooperative(protocol->cooperative);
    }
    request.set_wait(static_cast<v1::Wait>(wait));
    bool repeated = false;
    const auto reply = m_target->ask(&Stub::Submit, request, payment_most, nullptr, {}, &repeated);
    const auto result = reply ? Result<SubmitReply>(from_message(*reply)) : reply.error();
    return repeated ? after_unknown_attempt(result) : result;
}

Result<std::size_t> GrpcClient::open_accounts(NodeId node, const std::vector<events::AccountLine>& lines, const std::string& actor) {
    std::size_t opened = 0;
    for (std::size_t at = 0; at < lines.size();) {
        v1::OpenAccountsRequest request;
        request.set_node(node.name());
        request.set_actor(actor);
        request.set_idempotency_key(key_or_fresh({}, "open-"));
        for (std::size_t bytes = 0; at < lines.size() && bytes < open_bytes_most; ++at) {
            auto* line = request.add_lines();
            line->set_account(lines[at].account);
            line->set_holder(lines[at].holder);
            if (lines[at].currency.is_instrument())
                line->set_instrument(base::instrument_id(lines[at].currency));
            else
                line->set_currency(lines[at].currency.code());
            line->set_posted_minor(lines[at].posted_minor);
            line->set_limit_minor(lines[at].limit_minor);
            line->set_alone(lines[at].alone);
            line->set_kind(static_cast<v1::AccountKind>(lines[at].kind));
            line->set_floor_minor(lines[at].floor_minor);
            line->set_ceiling_minor(lines[at].ceiling_minor);
            line->set_day_limit_minor(lines[at].day_limit_minor);
            line->set_aliases(lines[at].aliases);
            line->set_bank(lines[at].bank);
            bytes += line->ByteSizeLong();
        }
        const auto reply = m_target->ask(&Stub::OpenAccounts, request, accounts_most);
        if (!reply) return reply.error();
        opened += reply->opened();
    }
    return opened;
}

Result<view::AccountRow> GrpcClient::set_account(const AccountOrder& order, Coverages* coverage) {
    v1::SetAccountRequest request;
    request.set_account(order.account);
    if (order.node) request.set_node(order.node->name());
    sign(request, order, "account-");
    if (order.settings.alone) request.set_alone(*order.settings.alone);
    if (order.settings.state) request.set_state(static_cast<v1::AccountState>(*order.settings.state));
    if (order.settings.floor_minor) request.set_floor_minor(*order.settings.floor_minor);
    if (order.settings.ceiling_minor) request.set_ceiling_minor(*order.settings.ceiling_minor);
    if (order.settings.day_limit_minor) request.set_day_limit_minor(*order.settings.day_limit_minor);
    if (order.settings.limit_minor) request.set_limit_minor(*order.settings.limit_minor);
    if (order.settings.aliases) request.set_aliases(*order.settings.aliases);
    if (order.settings.bank) request.set_bank(*order.settings.bank);
    const auto reply = m_target->ask(&Stub::SetAccount, request, act, coverage);
    if (!reply) return reply.error();
    return from_message(reply->account());
}

Result<ScheduledList> GrpcClient::scheduled(const std::string& filter, std::size_t limit) {
    if (limit == 0) limit = list_default;
    ScheduledList list;
    v1::ListParkedRequest request;
    request.set_limit(limit);
    auto done = filtered_pages(&Stub::ListParked, request, filter, [&](const auto& reply) -> Result<bool> {
        if (request.page_token().empty()) list.matched = reply.matched();
        if (auto read = read_all(reply.payments(), list.payments); !read) return read.error();
        list.missing = missing_of(reply);
        list.today = reply.today();
        list.coverage = from_message(reply.coverage());
        request.set_limit(limit - std::min(limit, list.payments.size()));
        return list.payments.size() < limit;
    });
    if (!done) return done.error();
    return list;
}

Result<OrderList> GrpcClient::orders(const OrderQuestion& asked) {
    const std::size_t limit = asked.limit == 0 ? list_default : asked.limit;
    OrderList list;
    v1::ListOrdersRequest request;
    request.set_limit(limit);
    request.set_from_hlc(asked.from_hlc);
    request.set_without_submissions(asked.without_submissions);
    request.set_until_hlc(asked.until_hlc);
    auto done = filtered_pages(&Stub::ListOrders, request, asked.filter, [&](const auto& reply) -> Result<bool> {
        if (auto read = read_all(reply.orders(), list.orders); !read) return read.error();
        list.complete_until = view::earlier_of(list.complete_until, from_message(reply.complete_until()));
        list.coverage = from_message(reply.coverage());
        list.more = !reply.next_page_token().empty();
        request.set_limit(limit - std::min(limit, list.orders.size()));
        return list.orders.size() < limit;
    });
    if (!done) return done.error();
    return list;
}

Result<std::vector<events::Event>> GrpcClient::timeline(const Xid& xid, Coverages* coverage) {
    std::vector<events::Event> all;
    v1::GetTimelineRequest request;
    to_message(xid, *request.mutable_xid());
    request.set_packed(true);
    auto done = pages(&Stub::GetTimeline, request, [&](const auto& reply) -> Result<bool> {
        auto events = events_of(reply.batch());
        if (!events) return events.error();
        append(all, std::move(*events));
        if (coverage) *coverage = from_message(reply.coverage());
        return true;
    });
    if (!done) return done.error();
    return all;
}

Result<std::vector<events::Event>> GrpcClient::records(NodeId node, std::uint64_t from_lsn, std::size_t most, Coverages* coverage) {
    std::vector<events::Event> all;
    v1::ReadRecordsRequest request;
    request.set_node(node.name());
    request.set_packed(true);
    while (all.size() < most) {
        request.set_from_lsn(all.empty() ? from_lsn : all.back().lsn + 1);
        request.set_most(most - all.size());
        const auto reply = m_target->ask(&Stub::ReadRecords, request, question_most, coverage);
        if (!reply) return reply.error();
        auto events = events_of(reply->batch());
        if (!events) return events.error();
        const bool last = events->empty() || events->back().lsn >= reply->last_lsn();
        append(all, std::move(*events));
        if (last) break;
    }
    return all;
}

Result<OrderReply> GrpcClient::order(const OrderRequest& order) {
    v1::OrderRequest request;
    to_message(order.xid, *request.mutable_xid());
    request.set_action(static_cast<v1::OrderAction>(order.action));
    if (order.branch) request.set_branch(order.branch->name());
    request.set_pays_file(order.pays_file);
    request.set_asked_hlc(order.asked_hlc);
    request.set_look_again_ns(order.look_again_ns);
    request.set_after_rollback(static_cast<v1::AfterRollback>(order.after_rollback));
    sign(request, order, "order-");
    request.set_comment(order.reason);
    for (const Text& sentence : order.informed) {
        request.add_informed(sentence.english());
        request.add_informed_ids(sentence.ids());
    }
    const auto reply = m_target->ask(&Stub::Order, request, act);
    if (!reply) return reply.error();
    OrderReply answer{text_of(*reply), from_message(reply->coverage())};
    for (const auto& name : reply->missed())
        if (auto node = NodeId::parse(name)) answer.missed.push_back(*node);
    return answer;
}

Result<AccountList> GrpcClient::accounts(const std::string& filter, std::size_t limit, std::int64_t at_hlc) {
    if (limit == 0) limit = list_default;
    AccountList list;
    v1::ListAccountsRequest request;
    request.set_filter(filter);
    request.set_limit(limit);
    request.set_at_hlc(at_hlc);
    auto done = pages(&Stub::ListAccounts, request, [&](const auto& reply) -> Result<bool> {
        if (request.page_token().empty()) list.matched = reply.matched();
        if (auto read = read_all(reply.accounts(), list.accounts); !read) return read.error();
        for (const auto& message : reply.accounts())
            if (at_hlc != 0) list.at_minor.push_back(message.has_at_minor() ? std::optional(message.at_minor()) : std::nullopt);
        list.coverage = from_message(reply.coverage());
        request.set_limit(limit - std::min(limit, list.accounts.size()));
        return list.accounts.size() < limit;
    });
    if (!done) return done.error();
    return list;
}

Result<AccountList> GrpcClient::accounts_of(const std::vector<std::string>& numbers) {
    AccountList list;
    v1::ListAccountsRequest request;
    for (const auto& number : numbers) request.add_numbers(number);
    const auto reply = m_target->ask(&Stub::ListAccounts, request, question_most);
    if (!reply) return reply.error();
    if (auto read = read_all(reply->accounts(), list.accounts); !read) return read.error();
    list.matched = list.accounts.size();
    list.coverage = from_message(reply->coverage());
    return list;
}

Result<AccountHistory> GrpcClient::history(NodeId node, const std::string& account, std::int64_t before_hlc, std::size_t newest) {
    AccountHistory history;
    v1::GetAccountHistoryRequest request;
    request.set_account(account);
    request.set_node(node.name());
    request.set_newest(static_cast<std::uint32_t>(newest));
    request.set_before_hlc(before_hlc);
    auto done = pages(&Stub::GetAccountHistory, request, [&](const auto& reply) -> Result<bool> {
        auto row = from_message(reply.account());
        if (!row) return row.error();
        history.account = std::move(row).value();
        if (auto read = read_all(reply.postings(), history.postings); !read) return read.error();
        if (auto read = read_all(reply.transactions(), history.payments); !read) return read.error();
        history.older_hlc = reply.older_hlc();
        history.complete = reply.complete();
        history.coverage = from_message(reply.coverage());
        return true;
    });
    if (!done) return done.error();
    return history;
}

}  // namespace

std::unique_ptr<OperatorClient> make_grpc_client(const std::vector<Connection>& connections) { return std::make_unique<GrpcClient>(connections); }

}  // namespace indoubt::client
