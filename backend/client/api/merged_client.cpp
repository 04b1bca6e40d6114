// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <map>
#include <mutex>
#include <numeric>
#include <set>

#include "client/api/merged_parts.h"
#include "client/api/past.h"
#include "client/api/payment_lists.h"
#include "client/api/sources.h"

namespace indoubt::client {
namespace {

class MergedClient final : public OperatorClient {
  public:
    explicit MergedClient(std::vector<std::unique_ptr<OperatorClient>> parts) : m_parts(std::move(parts)) {}

    Result<ClusterInfo> info() override;
    std::unique_ptr<Subscription> watch(EventSink& sink, std::uint64_t tail) override {
        return std::make_unique<Several>(sink, m_parts, tail);
    }
    // What they tell comes as one stream, which is as late as the last of them. Who does not answer tells nothing.
    Result<ClusterClock> clock() override {
        ClusterClock all;
        std::optional<base::Error> error;
        for (const auto& part : m_parts) {
            const auto one = part->clock();
            if (!one) error = one.error();
            if (!one) continue;
            all.watermark_hlc = all.now_hlc == 0 ? one->watermark_hlc : std::min(all.watermark_hlc, one->watermark_hlc);
            all.now_hlc = std::max(all.now_hlc, one->now_hlc);
            all.newest_hlc = std::max(all.newest_hlc, one->newest_hlc);
        }
        if (all.now_hlc == 0 && error) return *error;
        return all;
    }
    Result<SubmitReply> submit(const events::Payment& payment, std::optional<events::ProtocolChoice> protocol, Wait wait) override {
        return ask(host_of_coordinator(), [&](OperatorClient& host) { return host.submit(payment, std::move(protocol), wait); });
    }
    std::unique_ptr<SubmitSession> submit_session() override {
        auto host = host_of_coordinator();
        if (!host) return std::make_unique<Nowhere>(host.error());
        return (*host)->submit_session();
    }
    Result<std::size_t> open_accounts(NodeId node, const std::vector<events::AccountLine>& lines, const std::string& actor) override {
        return ask(host_of(node), [&](OperatorClient& host) { return host.open_accounts(node, lines, actor); });
    }
    Result<view::AccountRow> set_account(const AccountOrder& order, Coverages* coverage) override;

    // Whoever may begin payments keeps them.
    Result<ScheduledList> scheduled(const std::string& filter, std::size_t limit) override {
        return ask(host_of_coordinator(), [&](OperatorClient& host) { return host.scheduled(filter, limit); });
    }
    Result<std::vector<EnqueueResult>> enqueue(const std::vector<QueueMessage>& messages, const std::stop_token& stop) override {
        return ask(host_of_coordinator(), [&](OperatorClient& host) { return host.enqueue(messages, stop); });
    }
    Result<ParkedPayment> decide_review(const WithdrawOrder& order, bool release) override {
        return ask(host_of_coordinator(), [&](OperatorClient& host) { return host.decide_review(order, release); });
    }
    Result<ParkedPayment> withdraw_scheduled(const WithdrawOrder& order, Coverages* coverage) override {
        return ask(host_of_coordinator(), [&](OperatorClient& host) { return host.withdraw_scheduled(order, coverage); });
    }

    Result<TransactionList> list(const std::string& filter, std::size_t limit) override { return list_by_pages(*this, filter, limit); }
    Result<TransactionList> page(const PageRequest& request, std::stop_token stop) override;
    Result<TransactionList> export_payments(const PageRequest& request, const TakePayments& take, std::stop_token stop) override {
        return export_by_pages(*this, request, take, stop);
    }
    Result<Xid> resolve_reference(const std::string& text) override;
    Result<std::vector<Xid>> exact_matches(const std::string& text) override;
    Result<view::TransactionPtr> show(const Xid& xid, Coverages* coverage) override;
    Result<std::vector<events::Event>> timeline(const Xid& xid, Coverages* coverage) override;
    Result<std::vector<events::Event>> records(NodeId node, std::uint64_t from_lsn, std::size_t most, Coverages* coverage) override {
        return ask(host_of(node), [&](OperatorClient& host) { return host.records(node, from_lsn, most, coverage); });
    }

    Result<PointInTime> moment(std::int64_t at_hlc, std::size_t most) override {
        return together<PointInTime>([&](OperatorClient& part) { return part.moment(at_hlc, most); });
    }
    Result<HistorySpan> history_span() override {
        return together<HistorySpan>([](OperatorClient& part) { return part.history_span(); });
    }
    // Summaries cannot be added up, because several services know the same payment.
    Result<summary::RangeSummary> summarise(const summary::Request& request, const std::stop_token& stop) override {
        auto found = ask(host_of_coordinator(), [&](OperatorClient& host) { return host.summarise(request, stop); });
        if (found && m_parts.size() > 1)
            found->complete_until = {0, view::CompleteUntil::Reason::other_service, 0, msg("only the coordinator's service was queried")};
        return found;
    }

    Result<OrderReply> order(const OrderRequest& request) override;
    Result<OrderList> orders(const OrderQuestion& question) override;
    Result<NodeStatus> node(NodeId node, NodeAction action, const std::string& actor, Coverages* coverage) override {
        return ask(host_of(node), [&](OperatorClient& host) { return host.node(node, action, actor, coverage); });
    }
    Result<NodeStatus> restart(NodeId node, base::Incarnation seen, const std::string& actor) override {
        return ask(host_of(node), [&](OperatorClient& host) { return host.restart(node, seen, actor); });
    }
    Result<NodeStatus> accept_loss(NodeId node, const std::string& reason, const std::string& actor, Coverages* coverage) override {
        return ask(host_of(node), [&](OperatorClient& host) { return host.accept_loss(node, reason, actor, coverage); });
    }
    Result<Fault> add_fault(const std::string& rule, const std::string& actor, Coverages* coverage) override;
    Result<std::vector<Fault>> faults(Coverages* coverage) override;
    Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const std::string& actor, Coverages* coverage) override;

    Result<AccountList> accounts(const std::string& filter, std::size_t limit, std::int64_t at_hlc) override;
    Result<AccountList> accounts_of(const std::vector<std::string>& numbers) override {
        return together<AccountList>([&](OperatorClient& part) { return part.accounts_of(numbers); });
    }
    Result<AccountHistory> history(const std::string& account) override;
    Result<AccountHistory> older_bookings(NodeId node, const std::string& account, std::int64_t before_hlc) override {
        return ask(host_of(node), [&](OperatorClient& host) { return host.older_bookings(node, account, before_hlc); });
    }
    RuleCalls& rules() override { return m_parts.front()->rules(); }  // each service has its own: those of the first that was named
    SettlementCalls& settlement() override {  // banks settle where payments are begun
        const auto host = host_of_coordinator();
        return (host ? **host : *m_parts.front()).settlement();
    }
    Result<> keep_trace(const Xid& xid) override;
    // Each service keeps its own; whoever keeps the coordinator answers for all.
    Result<view::Users> people() override {
        return ask(host_of_coordinator(), [](OperatorClient& host) { return host.people(); });
    }
    Result<std::string> change_users(const view::UserChange& order) override {
        return ask(host_of_coordinator(), [&](OperatorClient& host) { return host.change_users(order); });
    }
    void end_calls() override {
        for (const auto& part : m_parts) part->end_calls();
    }

  private:
    // Who hosts which node, asked once and again when a node is not known.
    Result<OperatorClient*> host_of(NodeId node);
    Result<OperatorClient*> host_of_coordinator();
    void learn(const ClusterInfo& info, OperatorClient& part);
    void learn();
    // Nodes of two clusters bear the same names: what is meant for one must not reach the other. Asks who has not told yet.
    std::optional<base::Error> strangers();

    // One service, if it was found.
    template <class Call>
    static auto ask(const Result<OperatorClient*>& host, const Call& call) -> decltype(call(**host)) {
        if (!host) return host.error();
        return call(**host);
    }

    // Asks every service. `call(part, told)` puts the coverage into `told`. The answers that came, and in `coverage` also who did not
    // answer; if nobody did, the last error, or the first that is more than "not known here".
    template <class Answer, class Call>
    Result<std::vector<Answer>> everyone(Coverages* coverage, const Call& call) {
        std::optional<base::Error> error = strangers();
        if (error) return *error;
        std::vector<Answer> answers;
        Coverages all;
        for (const auto& part : m_parts) {
            Coverages told;
            Result<Answer> answer = call(*part, &told);
            all.insert(all.end(), told.begin(), told.end());
            if (answer)
                answers.push_back(std::move(answer).value());
            else if (!error || error->code == base::ErrorCode::not_found)
                error = answer.error();
        }
        if (answers.empty()) return *error;
        add_missing(all);
        if (coverage) *coverage = std::move(all);
        return answers;
    }
    // The same for answers that have their coverage in them, and can be merged.
    template <class Answer, class Call>
    Result<Answer> together(const Call& call) {
        Coverages coverage;
        auto answers = everyone<Answer>(&coverage, [&](OperatorClient& part, Coverages* covered) {
            Result<Answer> answer = call(part);
            if (answer) *covered = answer->coverage;
            return answer;
        });
        if (!answers) return answers.error();
        Answer all = merged(std::move(answers).value());
        all.coverage = std::move(coverage);
        return all;
    }
    void add_missing(Coverages& coverage);  // known nodes that nobody answered for

    const std::vector<std::unique_ptr<OperatorClient>> m_parts;
    std::mutex m_mutex;
    std::map<NodeId, OperatorClient*> m_hosts;
    std::map<OperatorClient*, events::ClusterShape> m_shapes;  // of those that have told
    NodeId m_coordinator;
};

void MergedClient::learn(const ClusterInfo& info, OperatorClient& part) {
    std::lock_guard lock(m_mutex);
    m_shapes[&part] = info.shape;
    for (const auto& node : info.nodes) m_hosts[node.node] = &part;
    for (const auto& member : info.shape.members) m_hosts.try_emplace(member.node, nullptr);  // somebody else's, or nobody's
    m_coordinator = info.shape.coordinator;
}

void MergedClient::learn() {
    for (const auto& part : m_parts)
        if (auto info = part->info()) learn(*info, *part);
}

std::optional<base::Error> MergedClient::strangers() {
    for (const auto& part : m_parts) {
        {
            std::lock_guard lock(m_mutex);
            if (m_shapes.contains(part.get())) continue;
        }
        if (auto info = part->info()) learn(*info, *part);
    }
    std::lock_guard lock(m_mutex);
    for (const auto& [part, shape] : m_shapes) {
        const auto& first = m_shapes.begin()->second;
        if (shape.identity != first.identity)
            return base::invalid_argument(msg("the services given with --connect belong to different clusters (%1 and %2); give those "
                                              "of one cluster", first.name, shape.name));
    }
    return std::nullopt;
}

Result<OperatorClient*> MergedClient::host_of(NodeId node) {
    if (auto error = strangers()) return *error;
    for (int attempt = 0; attempt < 2; ++attempt) {
        {
            std::lock_guard lock(m_mutex);
            if (auto found = m_hosts.find(node); found != m_hosts.end() && found->second) return found->second;
        }
        if (attempt == 0) learn();
    }
    return base::unavailable(msg("none of the %1 given services hosts node %2", m_parts.size(), node.name()));
}

Result<OperatorClient*> MergedClient::host_of_coordinator() {
    NodeId coordinator;
    for (int attempt = 0; attempt < 2 && coordinator.empty(); ++attempt) {
        if (attempt == 1) learn();
        std::lock_guard lock(m_mutex);
        coordinator = m_coordinator;
    }
    if (coordinator.empty()) return base::unavailable(msg("none of the given services is responding"));
    return host_of(coordinator);
}

void MergedClient::add_missing(Coverages& coverage) {
    bool known = false;
    {
        std::lock_guard lock(m_mutex);
        known = !m_hosts.empty();
    }
    if (!known) learn();
    std::lock_guard lock(m_mutex);
    for (const auto& host : m_hosts) {
        const bool told = std::any_of(coverage.begin(), coverage.end(), [&](const Coverage& entry) { return entry.node == host.first; });
        if (!told) coverage.push_back({host.first, false, 0});
    }
}

Result<ClusterInfo> MergedClient::info() {
    std::optional<base::Error> error;
    auto merged = together<ClusterInfo>([&](OperatorClient& part) {
        auto info = part.info();
        if (info) learn(*info, part);
        else error = info.error();
        return info;
    });
    if (!merged) return merged;
    // Members that nobody hosts, or whose host does not answer, are told as such and not left out.
    for (const auto& member : merged->shape.members) {
        const bool told = std::any_of(merged->nodes.begin(), merged->nodes.end(), [&](const NodeStatus& node) { return node.node == member.node; });
        if (told) continue;
        NodeStatus status;
        status.node = member.node;
        status.title = member.title;
        status.bic = member.bic;
        status.coordinator = merged->shape.manages(member.node) && !merged->shape.participates(member.node);
        status.state = "unreachable";
        status.problem = error ? error->message : msg("none of the given services hosts it");
        merged->nodes.push_back(std::move(status));
    }
    return merged;
}

Result<TransactionList> MergedClient::page(const PageRequest& request, std::stop_token stop) {
    std::optional<base::Error> failed, refused;
    Coverages coverage;
    auto pages = everyone<TransactionList>(&coverage, [&](OperatorClient& part, Coverages* own) {
        auto page = part.page(request, stop);
        if (page) *own = page->coverage;
        else if (page.error().code == base::ErrorCode::invalid_argument || stop.stop_requested()) refused = page.error();
        else failed = page.error();
        return page;
    });
    if (refused) return *refused;
    if (!pages) return pages.error();
    TransactionList all = merged_page(std::move(pages).value(), request);
    all.coverage = std::move(coverage);
    if (failed) all.complete_until = {0, view::CompleteUntil::Reason::other_service, 0, failed->message};
    return all;
}

Result<Xid> MergedClient::resolve_reference(const std::string& text) {
    const auto answers = everyone<Xid>(nullptr, [&](OperatorClient& part, Coverages*) { return part.resolve_reference(text); });
    if (!answers) return answers.error();
    const std::set<Xid> found(answers->begin(), answers->end());
    if (found.size() == 1) return *found.begin();
    return base::failed_precondition(msg("'%1' matches more than one payment: %2, %3", text, found.begin()->text(), std::next(found.begin())->text()));
}

Result<std::vector<Xid>> MergedClient::exact_matches(const std::string& text) {
    const auto answers = everyone<std::vector<Xid>>(nullptr, [&](OperatorClient& part, Coverages*) { return part.exact_matches(text); });
    if (!answers) return answers.error();
    std::vector<Xid> all;
    for (const auto& matches : *answers)
        for (const Xid& xid : matches)
            if (std::find(all.begin(), all.end(), xid) == all.end()) all.push_back(xid);
    return all;
}

Result<view::TransactionPtr> MergedClient::show(const Xid& xid, Coverages* coverage) {
    const auto answers = everyone<view::TransactionPtr>(coverage, [&](OperatorClient& part, Coverages* told) { return part.show(xid, told); });
    if (!answers) return answers.error();
    return *std::max_element(answers->begin(), answers->end(), [](const auto& a, const auto& b) { return better(*b, *a); });
}

Result<std::vector<events::Event>> MergedClient::timeline(const Xid& xid, Coverages* coverage) {
    using Events = std::vector<events::Event>;
    auto answers = everyone<Events>(coverage, [&](OperatorClient& part, Coverages* told) { return part.timeline(xid, told); });
    if (!answers) return answers.error();
    Events merged;
    for (auto& events : *answers) append(merged, std::move(events));
    into_one_order(merged);
    return merged;
}

Result<OrderReply> MergedClient::order(const OrderRequest& request) {
    if (request.branch || request.action == Action::abort) {
        const NodeId node = request.branch ? *request.branch : request.xid.coordinator;
        return ask(host_of(node), [&](OperatorClient& host) { return host.order(request); });
    }
    if (is_remark(request.action)) {  // written down once, by the first that can
        std::optional<base::Error> error = strangers();
        if (error) return *error;
        for (const auto& part : m_parts) {
            auto reply = part->order(request);
            if (reply) return reply;
            error = reply.error();
        }
        return *error;
    }
    return together<OrderReply>([&](OperatorClient& part) { return part.order(request); });  // each serves its own branches
}

// Each service has the logs of its own nodes.
Result<OrderList> MergedClient::orders(const OrderQuestion& asked) {
    std::optional<base::Error> refused;  // the filter: the same everywhere
    view::CompleteUntil bound;
    auto merged = together<OrderList>([&](OperatorClient& part) {
        auto list = part.orders(asked);
        if (!list && list.error().code == base::ErrorCode::invalid_argument) refused = list.error();
        bound = view::earlier_of(
            bound, list ? list->complete_until : view::CompleteUntil{0, view::CompleteUntil::Reason::other_service, 0, list.error().message});
        return list;
    });
    if (refused) return *refused;
    if (!merged) return merged;
    merged->complete_until = std::move(bound);
    if (asked.limit > 0 && merged->orders.size() > asked.limit) {
        merged->orders.resize(asked.limit);
        merged->more = true;
    }
    return merged;
}

// A rule strikes at the nodes of whoever holds it: everybody gets it, and the first answers for all.
Result<Fault> MergedClient::add_fault(const std::string& rule, const std::string& actor, Coverages* coverage) {
    auto answers = everyone<Fault>(coverage, [&](OperatorClient& part, Coverages* told) { return part.add_fault(rule, actor, told); });
    if (!answers) return answers.error();
    return answers->front();
}

Result<std::vector<Fault>> MergedClient::faults(Coverages* coverage) {
    using Faults = std::vector<Fault>;
    auto answers = everyone<Faults>(coverage, [](OperatorClient& part, Coverages* told) { return part.faults(told); });
    if (!answers) return answers.error();
    Faults merged;
    for (auto& faults : *answers) append(merged, std::move(faults));
    return merged;
}

Result<std::size_t> MergedClient::clear_faults(std::optional<std::uint64_t> id, const std::string& actor, Coverages* coverage) {
    auto answers = everyone<std::size_t>(coverage, [&](OperatorClient& part, Coverages* told) { return part.clear_faults(id, actor, told); });
    if (!answers) return answers.error();
    return std::accumulate(answers->begin(), answers->end(), std::size_t{0});
}

Result<AccountList> MergedClient::accounts(const std::string& filter, std::size_t limit, std::int64_t at_hlc) {
    auto merged = together<AccountList>([&](OperatorClient& part) { return part.accounts(filter, limit, at_hlc); });
    if (merged && limit > 0 && merged->accounts.size() > limit) {
        merged->accounts.resize(limit);
        if (!merged->at_minor.empty()) merged->at_minor.resize(limit);
    }
    return merged;
}

Result<AccountHistory> MergedClient::history(const std::string& account) {
    auto found = everyone<AccountHistory>(nullptr, [&](OperatorClient& part, Coverages*) { return part.history(account); });
    if (!found) return found.error();
    if (found->size() == 1) return std::move(found->front());
    return base::invalid_argument(msg("'%1' exists at %2 and %3; connect to the service of one of them", account, found->front().account.node.name(), found->back().account.node.name()));
}

Result<view::AccountRow> MergedClient::set_account(const AccountOrder& order, Coverages* coverage) {
    AccountOrder at_one = order;
    if (!order.node) {
        auto found = history(order.account);
        if (!found) return found.error();
        at_one.node = found->account.node;
    }
    return ask(host_of(*at_one.node), [&](OperatorClient& host) { return host.set_account(at_one, coverage); });
}

Result<> MergedClient::keep_trace(const Xid& xid) {
    std::optional<base::Error> error;
    for (const auto& part : m_parts)
        if (auto kept = part->keep_trace(xid); !kept) error = kept.error();
    if (error) return *error;
    return base::Ok{};
}

}  // namespace

std::unique_ptr<OperatorClient> make_merged_client(std::vector<std::unique_ptr<OperatorClient>> parts) { return std::make_unique<MergedClient>(std::move(parts)); }

}  // namespace indoubt::client
