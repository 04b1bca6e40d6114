// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/settlement/settlement_scheduler.h"

#include <algorithm>
#include <atomic>
#include <limits>

#include "events/likeness.h"
#include "payments/clearing/accounts.h"
#include "payments/clearing/bank_filter.h"
#include "payments/clearing/payments.h"
#include "service/accounts/account_settings.h"
#include "service/accounts/chain.h"
#include "service/accounts/client_legs.h"
#include "service/accounts/own_accounts.h"
#include "service/convert/convert.h"
#include "service/host/act_parts.h"
#include "service/host/coverage.h"
#include "view/fold/account_line.h"

namespace indoubt::operators {
namespace {

using base::Currency;
using grpc::Status;
using namespace std::chrono_literals;

constexpr auto payment_most = 60s;
constexpr int windows_a_day = 99;
constexpr std::size_t windows_listed = 20;

void tell(const clearing::BankStanding& bank, Currency currency, const view::View& view, v1::BankPosition& out) {
    out.set_bank(bank.bank.name());
    if (const auto* node = view.node(bank.bank)) out.set_title(node->title);
    out.set_owes_minor(bank.owes_minor);
    out.set_due_minor(bank.due_minor);
    out.set_may_owe_minor(bank.may_owe_minor);
    out.set_may_get_minor(bank.may_get_minor);
    if (bank.money_minor) out.set_money_minor(*bank.money_minor);
    if (const auto row = view.account(bank.bank, events::clearing_account(bank.bank, currency))) out.set_cap_minor(row->ceiling_minor);
    out.set_credit_minor(bank.credit_minor);
    out.set_lacks_minor(bank.lacks_minor());
    out.set_owes_fund_minor(bank.owes_fund_minor);
}

v1::SettlementPayment& tell(const Progress& paid, events::Amount amount, v1::SettleReply& reply) {
    auto& out = *reply.add_payments();
    to_message(paid.xid, *out.mutable_xid());
    out.mutable_amount()->set_minor(amount.minor);
    out.mutable_amount()->set_currency(amount.currency.code());
    out.set_outcome(static_cast<v1::Outcome>(paid.outcome));
    out.set_text(paid.text);
    return out;
}

Result<events::Amount> amount_to_move(const v1::SettleRequest& request) {
    const auto currency = Currency::parse(request.amount().currency());
    if (!currency) return base::invalid_argument("amount: " + currency.error().message);
    if (request.amount().minor() <= 0) return base::invalid_argument("amount: it must be above zero");
    return events::Amount{request.amount().minor(), *currency};
}

// Of the payment that an order makes. An order without a key is a new one each time.
Result<std::string> key_of_order(const std::string& kind, const v1::SettleRequest& request, std::int64_t now_ns) {
    static std::atomic<std::uint64_t> count{0};
    if (request.idempotency_key().empty()) return kind + std::to_string(now_ns) + "/" + std::to_string(++count);
    if (auto fit = fits("idempotency_key", request.idempotency_key(), base::limits::text_bytes_max - kind.size()); !fit) return fit.error();
    return kind + request.idempotency_key();
}

// Settlement finds its accounts by their names.
Result<> names_are_free(const view::View& view, NodeId agent) {
    for (const NodeId bank : clearing::banks_of(view))
        for (const auto& [currency, sum] : view.sums())
            for (const auto& [node, name] :
                 {std::pair(bank, events::clearing_account(bank, currency)), std::pair(bank, events::mirror_account(agent, bank, currency)),
                  std::pair(agent, events::due_account(agent, bank, currency)),
                  std::pair(agent, events::money_account(agent, bank, currency))})
                if (const auto row = view.account(node, name); row && !is_of_bank(row->kind))
                    return base::failed_precondition("the bank needs the name " + name + " for itself, and a customer's account has it");
    return base::Ok{};
}

std::string state_of(const clearing::Standing& standing) {
    if (!standing.due().empty()) return standing.short_of_money().empty() ? "due" : "short";
    return standing.not_yet_due().empty() ? "settled" : "open";
}

}  // namespace

// Of a bank that was down, or in a currency that is new here.
void SettlementScheduler::open_missing() {
    const auto agent = m_host.hub().with_view([](const view::View& view) {
        const NodeId one = clearing::agent_of(view);
        return clearing::missing_accounts(view, one).empty() ? NodeId{} : one;
    });
    events::OperatorNote by;
    by.actor = "indoubtd";
    by.action = "open accounts";
    by.reason = "what settlement needs";
    if (!agent.empty()) (void)open_accounts(agent, by);
}

Result<> SettlementScheduler::open_accounts(NodeId agent, const events::OperatorNote& by) {
    std::lock_guard turn(m_turn);
    m_host.hub().catch_up();
    const auto missing = m_host.hub().with_view([&](const view::View& view) { return clearing::missing_accounts(view, agent); });
    m_accounts.cleared().hold(true);
    Result<> done = base::Ok{};
    for (const auto& [node, lines] : missing) {
        auto first = first_answer();
        done = m_host.open_accounts(node, lines, by, std::move(first.callback));
        if (done && first.future.wait_for(order_answer_most) != std::future_status::ready)
            done = base::unavailable("node " + node.name() + " has not answered; the same call again opens only what is missing");
        else if (done) {
            const auto answer = first.future.get();
            if (answer.code != base::ErrorCode::ok) done = base::Error{answer.code, answer.text};
        }
        if (!done) break;
    }
    m_host.hub().catch_up();
    m_accounts.cleared().hold(false);
    return done;
}

Status SettlementScheduler::make_agent(NodeId agent, const events::OperatorNote& by) {
    const NodeId now = m_host.hub().with_view(clearing::agent_of);
    if (!now.empty() && now != agent)
        return to_status(
            base::failed_precondition("the banks keep their settlement accounts at " + now.name() + " already, and money lies there"));
    if (!m_host.facts().shape.participates(agent))
        return to_status(base::invalid_argument("bank: " + agent.name() + " keeps no accounts; name one of the participants"));
    if (auto free = m_host.hub().with_view([&](const view::View& view) { return names_are_free(view, agent); }); !free)
        return to_status(free.error());
    if (auto opened = open_accounts(agent, by); !opened) return to_status(opened.error());
    return Status::OK;
}

Progress SettlementScheduler::pay(events::Payment payment, const std::string& actor) {
    struct Shared {
        std::mutex mutex;
        std::condition_variable changed;
        Progress last;
        bool over = false;
    };
    auto shared = std::make_shared<Shared>();
    payment.by = actor;
    const auto sent = m_accounts.submit(
        std::make_shared<const events::Payment>(std::move(payment)), {},
        [shared](const Progress& progress) {
            std::lock_guard lock(shared->mutex);
            if (shared->over) return;
            shared->last = progress;
            shared->over = progress.stage == Progress::Stage::applied || progress.stage == Progress::Stage::failed;
            shared->changed.notify_all();
        },
        AccountResolver::LegsBy::service);
    Progress failed;
    failed.stage = Progress::Stage::failed;
    if (!sent) {
        failed.code = sent.error().code;
        failed.text = sent.error().message;
        return failed;
    }
    std::unique_lock lock(shared->mutex);
    shared->changed.wait_for(lock, payment_most, [&] { return shared->over; });
    return shared->last;
}

// From disk, for they may have been closed before this program began. Each bank that owed or was owed has a part in its log there.
std::vector<clearing::Window> SettlementScheduler::windows(NodeId agent, Currency currency) {
    view::View alone;
    std::set<Xid> listed;
    for (const NodeId bank : m_host.hub().with_view(clearing::banks_of)) {
        const auto past = m_host.past_account(agent, events::due_account(agent, bank, currency), windows_listed * 2, 0);
        std::set<Xid> news;
        for (const auto& event : past.events)
            if (!listed.contains(event.xid)) news.insert(event.xid), alone.fold(event);
        listed.merge(news);
    }
    return clearing::windows_of(alone, currency);
}

Result<> SettlementScheduler::close(const clearing::Standing& standing, const std::string& actor, v1::SettleReply& reply) {
    const auto due = standing.not_yet_due();
    if (due.empty()) return base::Ok{};
    const std::string day = events::date_text(m_host.today());
    int next = 1;
    for (const clearing::Window& window : windows(standing.agent, standing.currency))
        if (window.number.starts_with(clearing::window_number(day, 0).substr(0, 8))) next = std::atoi(window.number.c_str() + 8) + 1;
    if (next > windows_a_day) return base::failed_precondition("99 windows were closed today; the next one can be closed tomorrow");
    const std::string number = clearing::window_number(day, next);
    auto payment = clearing::close_window(standing.agent, standing.currency, number, due, standing.cut_hlc);
    const events::Amount amount = payment.amount;
    const Progress closed = pay(std::move(payment), actor);
    if (closed.xid.empty()) return base::Error{closed.code, closed.text};
    tell(closed, amount, reply).set_window(number);
    return base::Ok{};
}

Result<> SettlementScheduler::settle(const clearing::Standing& standing, const std::string& actor, v1::SettleReply& reply) {
    const auto due = standing.due();
    if (due.empty()) return base::Ok{};
    const auto closed = windows(standing.agent, standing.currency);
    if (closed.empty())
        return base::unavailable("the log of node " + standing.agent.name() + " does not tell which window is due; try again");
    auto payment = clearing::settle(standing.agent, standing.currency, closed.back().number, due);
    const events::Amount amount = payment.amount;
    const Progress paid = pay(std::move(payment), actor);
    if (paid.xid.empty()) return base::Error{paid.code, paid.text};
    auto& out = tell(paid, amount, reply);
    out.set_window(closed.back().number);
    if (paid.outcome == events::Outcome::commit) return base::Ok{};
    if (paid.refusal != events::Refusal::insufficient_funds) return base::Ok{};
    const auto view = m_host.hub().with_view([](const view::View& now) { return now; });
    for (const NodeId bank : standing.short_of_money()) tell(*standing.bank(bank), standing.currency, view, *out.add_lacking());
    return base::Ok{};
}

Result<clearing::Guarantee> SettlementScheduler::guarantee(NodeId agent, Currency currency, const std::vector<NodeId>& banks) {
    const auto account = own_account(m_host, agent, std::string(clearing::guarantee_purpose), currency);
    if (!account) return account.error();
    clearing::Guarantee accounts{agent, currency, *account};
    for (const NodeId bank : banks) {
        const auto debt = own_account(m_host, bank, std::string(clearing::debt_purpose), currency);
        if (!debt) return debt.error();
        accounts.debts[bank] = *debt;
    }
    return accounts;
}

// Whether the fund has enough is for the agent's vote to say.
Result<bool> SettlementScheduler::cover_lack(const clearing::Standing& standing, const v1::SettleRequest& request, v1::SettleReply& reply) {
    const auto lacking = standing.lacking();
    if (!request.cover() || lacking.empty()) return true;
    const events::Amount amount{clearing::to_pay(lacking), standing.currency};
    if (request.has_amount() && request.amount().currency() != amount.currency.code()) return true;
    if (request.has_amount() && amount.minor > request.amount().minor())
        return base::failed_precondition("the banks lack " + base::text(amount, true) +
                                         " by now, and that is more than the guarantee fund was to pay; look again");
    const auto accounts = guarantee(standing.agent, standing.currency, standing.short_of_money());
    if (!accounts) return accounts.error();
    const std::string key = "cover/" + amount.currency.code() + "/" + std::to_string(standing.cut_hlc);
    const Progress paid = pay(clearing::cover(*accounts, lacking, key), request.actor());
    if (paid.xid.empty()) return base::Error{paid.code, paid.text};
    auto& out = tell(paid, amount, reply);
    out.set_covers(true);
    const auto view = m_host.hub().with_view([](const view::View& now) { return now; });
    for (const auto& [bank, minor] : lacking) tell(*standing.bank(bank), standing.currency, view, *out.add_lacking());
    return paid.outcome == events::Outcome::commit;
}

Status SettlementScheduler::fund(NodeId bank, const v1::SettleRequest& request, v1::SettleReply& reply) {
    const NodeId agent = m_host.hub().with_view(clearing::agent_of);
    if (agent.empty()) return to_status(not_set_up());
    const auto amount = amount_to_move(request);
    if (!amount) return to_status(amount.error());
    const Currency currency = amount->currency;
    const auto key = key_of_order("funding/", request, m_host.now_ns());
    if (!key) return to_status(key.error());
    const auto at_agent = own_account(m_host, agent, "outside", currency), at_bank = own_account(m_host, bank, "outside", currency);
    if (!at_agent || !at_bank) return to_status(at_agent ? at_bank.error() : at_agent.error());
    const Progress paid = pay(clearing::fund(agent, bank, *amount, {*at_agent, *at_bank}, *key), request.actor());
    if (paid.xid.empty()) return to_status({paid.code, paid.text});
    tell(paid, *amount, reply);
    return Status::OK;
}

Status SettlementScheduler::pay_to_guarantee(NodeId bank, const v1::SettleRequest& request, v1::SettleReply& reply) {
    const auto amount = amount_to_move(request);
    if (!amount) return to_status(amount.error());
    const Currency currency = amount->currency;
    m_host.hub().catch_up();
    const auto view = m_host.hub().with_view([](const view::View& now) { return now; });
    if (clearing::agent_of(view).empty()) return to_status(not_set_up());
    const auto standing = clearing::standing_of(view, currency);
    if (!standing) return to_status(base::failed_precondition("nobody has an account in " + currency.code()));
    const auto key = key_of_order("guarantee/", request, m_host.now_ns());
    if (!key) return to_status(key.error());
    if (!bank.empty()) {
        const auto paid_before = [&] {  // then it owes less by now, and hears the first answer all the same
            const auto known = payment_with_key(m_host, *key);
            return known && *known && outcome_of(**known) != events::Outcome::abort;
        };
        const events::Amount owed{standing->bank(bank) ? standing->bank(bank)->owes_fund_minor : 0, currency};
        if (amount->minor > owed.minor && !paid_before())
            return to_status(base::failed_precondition(bank.name() + " owes the guarantee fund only " + base::text(owed, true)));
    }
    const auto accounts = guarantee(standing->agent, currency, bank.empty() ? std::vector<NodeId>() : std::vector{bank});
    if (!accounts) return to_status(accounts.error());
    const auto outside = bank.empty() ? own_account(m_host, standing->agent, "outside", currency) : Result<std::string>(std::string());
    if (!outside) return to_status(outside.error());
    const Progress paid = pay(
        bank.empty() ? clearing::pay_in(*accounts, amount->minor, *outside, *key) : clearing::repay(*accounts, bank, amount->minor, *key),
        request.actor());
    if (paid.xid.empty()) return to_status({paid.code, paid.text});
    tell(paid, *amount, reply);
    return Status::OK;
}

// A cap is the most that the bank's clearing account may hold, a credit line the floor of its account at the agent. The ledger keeps both
// at each vote.
Status SettlementScheduler::set_bound(NodeId bank, const v1::SettleRequest& request, events::OperatorNote by) {
    const auto currency = Currency::parse(request.amount().currency());
    if (!currency) return to_status(base::invalid_argument("amount: " + currency.error().message));
    if (request.amount().minor() < 0) return to_status(base::invalid_argument("amount: it must not be below zero"));
    const NodeId agent = m_host.hub().with_view(clearing::agent_of);
    if (agent.empty()) return to_status(not_set_up());
    const bool cap = request.action() == v1::SETTLEMENT_ACTION_CAP;
    if (!cap && by.reason.empty()) return to_status(base::invalid_argument("reason: name the collateral; the audit keeps it"));
    const NodeId keeper = cap ? bank : agent;
    const std::string account = cap ? events::clearing_account(bank, *currency) : events::money_account(agent, bank, *currency);
    const auto row = m_host.hub().with_view([&](const view::View& view) { return view.account(keeper, account); });
    if (!row) return to_status(base::not_found("no participant has the account " + account));
    events::AccountSettings settings;
    events::AccountLine line = view::line_of(*row);
    if (cap)
        settings.ceiling_minor = line.ceiling_minor = request.amount().minor();
    else
        settings.floor_minor = line.floor_minor = -request.amount().minor();
    if (auto fit = fit_together(line); !fit) return to_status(fit.error());
    by.action = action_of(settings);
    auto first = first_answer();
    if (auto sent = m_host.set_account(keeper, account, settings, by, std::move(first.callback)); !sent) return to_status(sent.error());
    if (first.future.wait_for(order_answer_most) != std::future_status::ready)
        return {grpc::StatusCode::DEADLINE_EXCEEDED,
                "node " + keeper.name() + " took the order and has not answered; look again before repeating it"};
    const auto answer = first.future.get();
    m_host.hub().catch_up();
    return answer.code == base::ErrorCode::ok ? Status::OK : to_status({answer.code, answer.text});
}

Status SettlementScheduler::order(const v1::SettleRequest& request, v1::SettleReply& reply) {
    const auto by = note_of(request, "set up settlement");
    if (!by) return to_status(by.error());
    const auto action = request.action();
    const auto bank = node_named(request.bank(), "bank");
    Status done;
    if (!v1::SettlementAction_IsValid(action) || action == v1::SETTLEMENT_ACTION_UNSPECIFIED)
        done = to_status(base::invalid_argument("action: one of agent, fund, cap, close window, settle, credit, guarantee, repay"));
    else if (action == v1::SETTLEMENT_ACTION_CLOSE_WINDOW)
        done = carry_out(Step::close, request, reply);
    else if (action == v1::SETTLEMENT_ACTION_SETTLE)
        done = carry_out(Step::settle, request, reply);
    else if (action == v1::SETTLEMENT_ACTION_GUARANTEE)
        done = pay_to_guarantee({}, request, reply);
    else if (!bank)
        done = to_status(bank.error());
    else if (action == v1::SETTLEMENT_ACTION_AGENT)
        done = make_agent(*bank, *by);
    else if (action == v1::SETTLEMENT_ACTION_FUND)
        done = fund(*bank, request, reply);
    else if (action == v1::SETTLEMENT_ACTION_REPAY)
        done = pay_to_guarantee(*bank, request, reply);
    else
        done = set_bound(*bank, request, *by);
    if (done.ok()) cover(m_host, *reply.mutable_coverage());
    return done;
}

Status SettlementScheduler::positions(const v1::GetPositionsRequest& request, v1::GetPositionsReply& reply) {
    const auto filter = view::RowFilter::parse(request.filter(), view::RowsOf::positions);
    if (!filter) return to_status(filter.error());
    m_host.hub().catch_up();
    const auto view = m_host.hub().with_view([](const view::View& now) { return now; });
    const NodeId agent = clearing::agent_of(view);
    if (!agent.empty()) reply.set_agent(agent.name());
    for (const Currency currency : clearing::cleared(view)) {
        const auto standing = clearing::standing_of(view, currency);
        if (!standing) continue;
        std::set<NodeId> fitting;
        for (const auto& bank : standing->banks)
            if (clearing::bank_fits(*filter, bank, currency, view)) fitting.insert(bank.bank);
        if (fitting.empty()) continue;
        auto& out = *reply.add_currencies();
        out.set_currency(currency.code());
        out.set_state(state_of(*standing));
        out.set_guarantee_minor(standing->guarantee_minor);
        for (const auto& bank : standing->banks)
            if (fitting.contains(bank.bank)) tell(bank, currency, view, *out.add_banks());
        const auto closed = windows(agent, currency);
        for (auto window = closed.rbegin(); window != closed.rend(); ++window) {
            if (static_cast<std::size_t>(out.windows_size()) == windows_listed) break;
            auto& listed = *out.add_windows();
            listed.set_number(window->number);
            listed.set_due_minor(window->due_minor);
            listed.set_closed_hlc(window->closed_hlc);
            listed.set_settled_hlc(window->settled_hlc);
        }
        for (const auto& flow : clearing::open_flows(view, *standing, closed)) {
            if (!fitting.contains(flow.from) && !fitting.contains(flow.to)) continue;
            auto& listed = *out.add_flows();
            listed.set_from(flow.from.name());
            listed.set_to(flow.to.name());
            listed.set_minor(flow.minor);
        }
    }
    cover(m_host, *reply.mutable_coverage());
    return Status::OK;
}

}  // namespace indoubt::operators
