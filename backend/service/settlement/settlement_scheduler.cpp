// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/settlement/settlement_scheduler.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <utility>

#include "base/limits.h"
#include "base/text.h"
#include "base/time_zone.h"
#include "engine/runtime/external_accounts.h"
#include "events/likeness.h"
#include "payments/clearing/accounts.h"
#include "payments/clearing/payments.h"
#include "payments/clearing/standing.h"
#include "payments/types/bank_books.h"
#include "service/accounts/account_settings.h"
#include "service/accounts/chain.h"
#include "service/accounts/clearing_accounts.h"
#include "service/accounts/client_legs.h"
#include "service/accounts/own_accounts.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "service/host/operator_notes.h"
#include "service/host/safeguard_logs.h"
#include "service/settlement/positions.h"
#include "service/settlement/stops.h"
#include "view/fold/accounts/account_line.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

using base::Currency;
using namespace std::chrono_literals;

constexpr int windows_a_day = 99;
constexpr int closes_at[] = {10 * 60, 14 * 60, 18 * 60};  // minutes of the day, in local time
constexpr auto looks_for_due_every = std::chrono::seconds(5);
constexpr std::int64_t again_after_ns = 5 * 60'000'000'000;

Result<events::Amount> amount_to_move(const SettlementOrder& order) {
    const auto currency = Currency::parse(order.currency);
    if (!currency) return in_field("amount", currency.error());
    if (order.amount_minor.value_or(0) <= 0) return base::invalid_argument(msg("amount: must be greater than zero"));
    return events::Amount{*order.amount_minor, *currency};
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
                    return base::failed_precondition(
                        msg("the name %1 is reserved for an internal account, but a customer account uses it", name));
    return base::Ok{};
}

int minute_of_day(std::int64_t now_ns) {
    const std::int64_t at = now_ns / 1'000'000'000;
    return static_cast<int>((at + base::business_offset(at)) / 60 % 1440);
}

// The result of the first payment that was aborted or is undecided, or null if all are committed.
const Progress* first_unpaid(const SettlementPayments& made) {
    for (const auto& payment : made)
        if (payment.result.outcome != events::Outcome::commit) return &payment.result;
    return nullptr;
}

// Empty if the step has succeeded.
Text failure_of(const Result<>& done, const SettlementPayments& made) {
    const Progress* unpaid = first_unpaid(made);
    if (done && !unpaid) return {};
    const Text& why = done ? unpaid->text : done.error().message;
    return why.empty() ? msg("its payment is not decided yet") : why;
}

// Positions are computed from the balances of all banks.
Result<> require_all_banks(Host& host) {
    return require_reachable(host, [](const view::NodeRow& row) { return !row.coordinator; });
}

}  // namespace

// Opens the missing accounts of a bank that was down, or in a new currency.
void SettlementScheduler::open_missing() {
    const auto agent = m_host.hub().with_view([](const view::View& view) {
        const NodeId one = clearing::agent_of(view);
        return clearing::missing_accounts(view, one).empty() ? NodeId{} : one;
    });
    if (!agent.empty()) (void)open_accounts(agent, note_of_missing_accounts());
}

Result<> SettlementScheduler::open_accounts(NodeId agent, const events::OperatorNote& by) {
    std::lock_guard turn(m_turn);
    return open_settlement_accounts(m_host, agent, by, [](NodeId) { return true; });
}

Result<> SettlementScheduler::make_agent(NodeId agent, const events::OperatorNote& by) {
    for (const auto& member : m_host.facts().shape.members)  // Every bank's position is a balance in its ledger.
        if (!member.accounts.empty()) return runtime::needs_ledger(member.node);
    if (auto heard = require_all_banks(m_host); !heard) return heard;
    const NodeId now = m_host.hub().with_view(clearing::agent_of);
    if (!now.empty() && now != agent)
        return base::failed_precondition(msg("the settlement accounts are already at %1 and hold funds", now.name()));
    if (!m_host.facts().shape.participates(agent))
        return base::invalid_argument(msg("bank: %1 has no accounts; specify a participant", agent.name()));
    if (auto free = m_host.hub().with_view([&](const view::View& view) { return names_are_free(view, agent); }); !free) return free.error();
    return open_accounts(agent, by);
}

// The idempotency key of the payment that an operator action makes. An action without a key makes a new payment each time.
Result<std::string> SettlementScheduler::key_of_order(const std::string& kind, const SettlementOrder& order) {
    static std::atomic<std::uint64_t> count{0};
    if (order.note.idempotency_key.empty()) return kind + std::to_string(m_host.now_ns()) + "/" + std::to_string(++count);
    if (auto fit = fits("idempotency_key", order.note.idempotency_key, base::limits::text_bytes_max - kind.size()); !fit)
        return fit.error();
    return kind + order.note.idempotency_key;
}

bool SettlementScheduler::has_paid(const std::string& key) {
    const auto known = payment_with_key(m_host, key);
    return known && *known && view::may_have_paid(**known);
}

// An attempt that no view shows yet leaves its key unspent, so a repetition gets the same key, and the coordinator pays only one.
Result<bool> SettlementScheduler::is_unspent(const std::string& key, std::int64_t cut_hlc) {
    const auto holder = holder_of_key(m_host, key);
    if (!holder) return holder.error();
    const view::Transaction* used = holder->get();
    if (used && types::is_settlement_type(used->payment->type) && (!view::is_final(*used) || used->ended_hlc > cut_hlc))
        return base::unavailable(msg("payment %1 has changed the balances meanwhile; try again", used->xid.short_text()));
    return used == nullptr;
}

Result<std::string> SettlementScheduler::unspent_key(const std::string& key, std::int64_t cut_hlc) {
    for (int number = 1;; ++number) {
        std::string candidate = number == 1 ? key : key + "-" + std::to_string(number);
        const auto unspent = is_unspent(candidate, cut_hlc);
        if (!unspent) return unspent.error();
        if (*unspent) return candidate;
    }
}

Progress SettlementScheduler::pay(events::Payment payment, const std::string& actor) {
    payment.by = actor;
    const auto made = std::make_shared<const events::Payment>(std::move(payment));
    Progress last =
        await_payment([&](ProgressCallback progress) { m_admission.submit_internal(made, std::move(progress)); }, m_payment_timeout);
    if (last.stage == Progress::Stage::accepted && last.xid.empty())
        return failed_with(
            base::unavailable(msg("the coordinator did not respond, so it is unknown whether the settlement payment was made")));
    return last;
}

Result<> SettlementScheduler::close(const clearing::Standing& standing, const std::string& actor, SettlementPayments& made) {
    const auto due = standing.not_yet_due();
    if (due.empty()) return base::Ok{};
    const std::string day = events::date_text(m_host.today());
    int next = 1;  // The search starts with the latest window, so that it is noticed if the positions do not include that one yet.
    for (const clearing::Window& window : closed_windows(m_host, standing))
        if (window.number.starts_with(clearing::window_number(day, 0).substr(0, 8)))
            next = static_cast<int>(std::strtol(window.number.c_str() + 8, nullptr, 10));
    for (; next <= windows_a_day; ++next) {
        const std::string number = clearing::window_number(day, next);
        auto payment = clearing::close_window(standing.agent, standing.currency, number, due, standing.cut_hlc);
        const auto unspent = is_unspent(payment.idempotency_key, standing.cut_hlc);
        if (!unspent) return unspent.error();
        if (!*unspent) continue;
        const events::Amount amount = payment.amount;
        const Progress closed = pay(std::move(payment), actor);
        if (closed.xid.empty()) return closed.error();
        made.push_back({closed, amount, number});
        return base::Ok{};
    }
    return base::failed_precondition(msg("the limit of 99 windows a day is reached; the next one can be closed tomorrow"));
}

Result<> SettlementScheduler::settle(const clearing::Standing& standing, const std::string& actor, SettlementPayments& made) {
    const auto due = standing.due();
    if (due.empty()) return base::Ok{};
    const auto closed = closed_windows(m_host, standing);
    if (closed.empty())
        return base::unavailable(msg("cannot determine from the log of node %1 which window is due; try again", standing.agent.name()));
    auto payment = clearing::settle(standing.agent, standing.currency, closed.back().number, due);
    const auto key = unspent_key(payment.idempotency_key, standing.cut_hlc);
    if (!key) return key.error();
    payment.idempotency_key = *key;
    const events::Amount amount = payment.amount;
    const Progress paid = pay(std::move(payment), actor);
    if (paid.xid.empty()) return paid.error();
    made.push_back({paid, amount, closed.back().number});
    if (paid.outcome == events::Outcome::commit) return base::Ok{};
    if (paid.refusal != events::Refusal::insufficient_funds) return base::Ok{};
    for (const NodeId bank : standing.short_of_money()) made.back().lacking.push_back(*standing.bank(bank));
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

// The agent's vote decides whether the fund has enough.
Result<bool> SettlementScheduler::cover_lack(const clearing::Standing& standing, const SettlementOrder& order, SettlementPayments& made) {
    const auto lacking = standing.lacking();
    if (!order.cover || lacking.empty()) return true;
    const events::Amount amount{clearing::to_pay(lacking), standing.currency};
    if (order.amount_minor && order.currency != amount.currency.code()) return true;
    if (order.amount_minor && amount.minor > *order.amount_minor)
        return base::failed_precondition(
            msg("the shortfall is now %1, which is more than the guarantee fund was asked to pay; check the positions again",
                base::text(amount, true)));
    const auto accounts = guarantee(standing.agent, standing.currency, standing.short_of_money());
    if (!accounts) return accounts.error();
    const std::string key = "cover/" + amount.currency.code() + "/" + std::to_string(standing.cut_hlc);
    const Progress paid = pay(clearing::cover(*accounts, lacking, key), order.actor);
    if (paid.xid.empty()) return paid.error();
    made.push_back({.result = paid, .amount = amount, .covers = true});
    for (const auto& [bank, minor] : lacking) made.back().lacking.push_back(*standing.bank(bank));
    return paid.outcome == events::Outcome::commit;
}

Result<> SettlementScheduler::fund(const SettlementOrder& order, SettlementPayments& made) {
    const NodeId bank = order.bank;
    const NodeId agent = m_host.hub().with_view(clearing::agent_of);
    if (agent.empty()) return not_set_up();
    const auto amount = amount_to_move(order);
    if (!amount) return amount.error();
    const Currency currency = amount->currency;
    const auto key = key_of_order("funding/", order);
    if (!key) return key.error();
    const auto at_agent = own_account(m_host, agent, "outside", currency), at_bank = own_account(m_host, bank, "outside", currency);
    if (!at_agent || !at_bank) return at_agent ? at_bank.error() : at_agent.error();
    const Progress paid = pay(clearing::fund(agent, bank, *amount, {*at_agent, *at_bank}, *key), order.actor);
    if (paid.xid.empty()) return paid.error();
    made.push_back({paid, *amount});
    return base::Ok{};
}

Result<> SettlementScheduler::pay_to_guarantee(NodeId bank, const SettlementOrder& order, SettlementPayments& made) {
    const auto amount = amount_to_move(order);
    if (!amount) return amount.error();
    const Currency currency = amount->currency;
    if (auto heard = require_reachable(m_host, bank); !heard) return heard;
    // A deposit depends on no balance, and a compensation may need it.
    const auto view = bank.empty() ? current_view(m_host) : view_for_decision(m_host, clearing::settlement_payments_in(currency));
    if (!view) return view.error();
    if (clearing::agent_of(*view).empty()) return not_set_up();
    const auto standing = clearing::standing_of(*view, currency);
    if (!standing) return base::failed_precondition(msg("there are no accounts in %1", currency.code()));
    const auto key = key_of_order("guarantee/", order);
    if (!key) return key.error();
    if (!bank.empty() && !has_paid(*key)) {  // A retry gets the first answer, although the debt is now smaller.
        if (auto checked = check_settlement(*view, *standing, open_corrections(m_host)); !checked) return checked;
        const events::Amount owed{standing->bank(bank) ? standing->bank(bank)->owes_fund_minor : 0, currency};
        if (amount->minor > owed.minor)
            return base::failed_precondition(msg("%1 owes the guarantee fund only %2", bank.name(), base::text(owed, true)));
    }
    const auto accounts = guarantee(standing->agent, currency, bank.empty() ? std::vector<NodeId>() : std::vector{bank});
    if (!accounts) return accounts.error();
    const auto outside = bank.empty() ? own_account(m_host, standing->agent, "outside", currency) : Result<std::string>(std::string());
    if (!outside) return outside.error();
    const Progress paid = pay(
        bank.empty() ? clearing::pay_in(*accounts, amount->minor, *outside, *key) : clearing::repay(*accounts, bank, amount->minor, *key),
        order.actor);
    if (paid.xid.empty()) return paid.error();
    made.push_back({paid, *amount});
    return base::Ok{};
}

// A cap is the maximum balance of the bank's clearing account. A credit line is the overdraft limit of its account at the agent. The ledger
// enforces both at each vote.
Result<> SettlementScheduler::set_bound(const SettlementOrder& order) {
    const NodeId bank = order.bank;
    const std::int64_t bound_minor = order.amount_minor.value_or(0);
    events::OperatorNote by = order.note;
    const auto currency = Currency::parse(order.currency);
    if (!currency) return in_field("amount", currency.error());
    if (bound_minor < 0) return base::invalid_argument(msg("amount: must not be negative"));
    const NodeId agent = m_host.hub().with_view(clearing::agent_of);
    if (agent.empty()) return not_set_up();
    const bool cap = order.action == SettlementOrder::Action::set_cap;
    if (!cap && by.reason.empty()) return base::invalid_argument(msg("reason: required; describe the collateral"));
    open_missing();  // The bound of a new currency must be in force before its first payment.
    const NodeId keeper = cap ? bank : agent;
    const std::string account = cap ? events::clearing_account(bank, *currency) : events::money_account(agent, bank, *currency);
    const auto row = m_host.hub().with_view([&](const view::View& view) { return view.account(keeper, account); });
    if (!row) return base::not_found(msg("no participant has the account %1", account));
    events::AccountSettings settings;
    events::AccountLine line = view::line_of(*row);
    if (cap)
        settings.ceiling_minor = line.ceiling_minor = bound_minor;
    else
        settings.floor_minor = line.floor_minor = -bound_minor;
    if (auto fit = fit_together(line); !fit) return fit.error();
    by.action = action_of(settings);
    auto first = first_answer();
    if (auto sent = m_host.set_account(keeper, account, settings, by, std::move(first.callback)); !sent) return sent.error();
    auto done = await_answer(first.future, keeper, order_answer_most);
    if (done) done = await_second_copy(m_host, keeper);
    m_host.hub().refresh();
    return done;
}

Result<> SettlementScheduler::dispatch(const SettlementOrder& order, SettlementPayments& made) {
    switch (order.action) {
        case SettlementOrder::Action::set_agent:
            return make_agent(order.bank, order.note);
        case SettlementOrder::Action::fund:
            return fund(order, made);
        case SettlementOrder::Action::set_cap:
        case SettlementOrder::Action::set_credit_line:
            return set_bound(order);
        case SettlementOrder::Action::close_window:
            return carry_out(Step::close, order, made);
        case SettlementOrder::Action::settle:
            return carry_out(Step::settle, order, made);
        case SettlementOrder::Action::pay_guarantee:
            return pay_to_guarantee({}, order, made);
        case SettlementOrder::Action::repay_guarantee:
            return pay_to_guarantee(order.bank, order, made);
        case SettlementOrder::Action::adjust:
            return adjust(order, made);
    }
    return base::Ok{};
}

Result<SettlementPayments> SettlementScheduler::execute(const SettlementOrder& order) {
    SettlementPayments made;
    const Result<> done = dispatch(order, made);
    // A payment that ended or timed out without an XID or an error leaves the code `ok`. The caller gets the other payments.
    if (!done && done.error().code != base::ErrorCode::ok) return done.error();
    return made;
}

base::Error SettlementScheduler::not_set_up() {
    return base::failed_precondition(msg("settlement is not set up; choose the settlement agent with `settle agent`"));
}

SettlementScheduler::SettlementScheduler(Host& host, PaymentAdmission& admission, std::chrono::milliseconds payment_timeout)
    : m_host(host),
      m_admission(admission),
      m_payment_timeout(payment_timeout),
      m_minute(minute_of_day(host.machine_ns())),
      m_again_at_ns(host.now_ns() + again_after_ns),
      m_task(host.clock(), "settlement", looks_for_due_every, [this] { by_itself(); }) {
    m_task.start();
}

// A window whose closing time passed while this program was stopped is closed with the next one.
void SettlementScheduler::by_itself() {
    const std::int64_t now = m_host.now_ns();
    const int minute = minute_of_day(m_host.machine_ns()), before = static_cast<int>(std::exchange(m_minute, minute));
    if (m_host.hub().with_view(clearing::agent_of).empty()) return;
    open_missing();
    find_stops();
    const bool its_hour = std::any_of(std::begin(closes_at), std::end(closes_at), [&](int at) { return before < at && at <= minute; });
    {
        std::lock_guard turn(m_turn);
        if (its_hour) m_unclosed = m_host.hub().with_view(clearing::cleared);
        if (its_hour || (!m_unclosed.empty() && now >= m_close_at_ns))
            close_by_itself(its_hour);
        else if (m_again_at_ns == 0 || now < m_again_at_ns)
            return;
    }
    SettlementPayments ignored;  // What is not paid stays due, and the positions show it.
    (void)carry_out(Step::settle, {}, ignored);
}

// No caller waits for the answer, so a failure is written to the audit log. Requires m_turn.
void SettlementScheduler::close_by_itself(bool first_try) {
    m_close_at_ns = m_host.now_ns() + again_after_ns;
    std::erase_if(m_unclosed, [&](Currency currency) {
        SettlementPayments made;
        const auto done = carry_out_in(currency, Step::close, {}, made);
        const Text why = cut_to(failure_of(done, made), base::limits::reason_bytes_max);
        note_attempt(currency, Step::close, why);
        if (why.empty() || !first_try) return why.empty();
        const auto note = daemon_note(msg("put off closing the window in %1", currency.code()), why);
        (void)write_down(m_host, {}, nullptr, note);  // nothing is logged if no node is up
        return false;
    });
}

Result<view::View> SettlementScheduler::view_to_act_on() {
    if (auto heard = require_all_banks(m_host); !heard) return heard.error();
    auto view = current_view(m_host);
    if (view && clearing::agent_of(*view).empty()) return not_set_up();
    return view;
}

Result<clearing::Standing> SettlementScheduler::checked_standing(Currency currency) {
    if (auto heard = require_all_banks(m_host); !heard) return heard.error();
    const auto view = view_for_decision(m_host, clearing::settlement_payments_in(currency));
    if (!view) {
        base::Error error = view.error();
        error.message = msg("settlement in %1 waits: %2", currency.code(), error.message);
        return error;
    }
    const auto standing = clearing::standing_of(*view, currency);
    if (!standing) return not_set_up();
    if (auto checked = check_settlement(*view, *standing, open_corrections(m_host)); !checked) return checked.error();
    return *standing;
}

void SettlementScheduler::note_attempt(Currency currency, Step step, const Text& failure) {
    const std::int64_t now_ns = m_host.now_ns();
    const std::lock_guard lock(m_stops_mutex);
    if (failure.empty()) return void(m_failures.erase({currency, step}));
    Failure& known = m_failures.try_emplace({currency, step}, Failure{now_ns}).first->second;
    known.why = failure;
    known.lasts = now_ns - known.since_ns >= again_after_ns / 2;  // The time of an attempt is taken at its end.
}

Result<> SettlementScheduler::carry_out_in(Currency currency, Step step, const SettlementOrder& order, SettlementPayments& made) {
    const auto standing = checked_standing(currency);
    if (!standing) return standing.error();
    if (step == Step::close) return close(*standing, order.actor, made);
    const auto covered = cover_lack(*standing, order, made);
    if (!covered) return covered.error();
    return *covered ? settle(*standing, order.actor, made) : Result<>(base::Ok{});
}

Result<> SettlementScheduler::carry_out(Step step, const SettlementOrder& order, SettlementPayments& made) {
    std::lock_guard turn(m_turn);
    // Retry until everything is known to be paid. Retries do not use the guarantee fund; only an operator can request that.
    if (step == Step::settle) m_again_at_ns = m_host.now_ns() + again_after_ns;
    const auto view = view_to_act_on();
    if (!view) return view.error();
    std::optional<base::Error> failed;
    for (const Currency currency : clearing::cleared(*view)) {
        SettlementPayments own;
        const Result<> done = carry_out_in(currency, step, order, own);
        if (!done && !failed) failed = done.error();
        // A window that an operator fails to close is not retried, so that failure cannot last.
        if (const Text why = failure_of(done, own); why.empty() || step == Step::settle) note_attempt(currency, step, why);
        made.insert(made.end(), own.begin(), own.end());
    }
    m_host.hub().refresh();
    if (step == Step::close && !failed && !first_unpaid(made)) m_unclosed.clear();  // an operator has closed the postponed window
    if (failed && !made.empty()) failed->message = msg("%1. The rest was not affected: check the positions", failed->message);
    if (failed) return *failed;
    if (step == Step::settle && !first_unpaid(made)) m_again_at_ns = 0;
    return base::Ok{};
}

}  // namespace indoubt::operators
