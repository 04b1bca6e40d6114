// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/forecast.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "engine/ledger/ledger.h"
#include "engine/ledger/wording.h"
#include "events/clearing_leg.h"
#include "events/likeness.h"
#include "payments/files/text.h"
#include "view/fold/accounts/account_choice.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::workload {

namespace {

constexpr std::size_t open_payments_max = 10'000;
constexpr std::size_t debit_lookups_max = 1000;  // for each account; each costs two calls

std::int64_t saturated_sum(std::int64_t sum, std::int64_t change) {
    if (!base::add_minor(sum, change)) sum = change < 0 ? -ledger::balance_most : ledger::balance_most;
    return std::clamp(sum, -ledger::balance_most, ledger::balance_most);
}

struct MinorRange {
    std::int64_t low = 0, high = 0;

    // A change that may not happen widens the range.
    void add(std::int64_t change, bool certain) {
        if (certain || change < 0) low = saturated_sum(low, change);
        if (certain || change > 0) high = saturated_sum(high, change);
    }
};

struct ForecastAccount {
    enum class Use : std::uint8_t { none, debited, credited, not_paid, alone };

    std::string name;                         // as the participant calls it
    std::optional<events::AccountLine> line;  // nothing: it does not exist
    std::int64_t held_minor = 0;
    MinorRange balance, spent;             // spent: today, towards the daily limit
    std::int64_t debits = 0, credits = 0;  // of all rows together
    std::size_t legs = 0;
    Use use = Use::none;  // by the rows of `group`
    std::size_t group = 0;

    bool may_reach_daily_limit() const { return debits > 0 && line->day_limit_minor != 0 && debits > line->day_limit_minor - spent.high; }
    bool depends_on_order() const {
        if (!line) return false;
        return (events::has_floor(line->kind) && debits > 0 && debits > balance.low - line->floor_minor) || may_reach_daily_limit() ||
               (line->ceiling_minor != 0 && credits > 0 && credits > line->ceiling_minor - balance.high) ||
               line->state == events::AccountState::closing;
    }
};

struct ForecastLeg {
    events::Leg leg;
    ForecastAccount* account;
};

class Forecaster {
  public:
    Forecaster(client::OperatorClient& client, const Plan& plan, const std::string& today)
        : m_client(client), m_plan(plan), m_today(today), m_rows(plan.payments.size()) {}

    std::vector<Forecast> run() {
        std::vector<Forecast> forecasts(m_rows.size());
        find_clearing_accounts();
        for (std::size_t i = 0; i < m_rows.size(); ++i)
            if (is_due(m_plan.payments[i])) m_rows[i] = legs_of(*m_plan.payments[i]);
        find_unavailable_nodes();
        add_expected_credits();
        for (auto& [key, account] : m_accounts) {
            if (account.line && account.line->day_limit_minor != 0 && account.debits > 0) find_spent(key.first, account);
            // The funds of an external account are unknown, so they may run short.
            if (account.depends_on_order() || (m_plan.mapping.is_external(key.first) && account.debits > 0 && account.legs > 1))
                m_contended.insert(&account);
        }
        bool as_assumed = true;  // The forecast of the risk rules assumes that exactly the new rows that they accept are paid.
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            if (!m_plan.payments[i]) continue;
            Forecast& row = forecasts[i] = risk_result(i, as_assumed && i < m_plan.first_dropped);
            const bool stopped = row.result == Forecast::Result::held || row.result == Forecast::Result::rejected;
            if (!stopped && !m_rows[i].empty()) row = forecast(*m_plan.payments[i], m_rows[i], row);
            as_assumed = as_assumed && (stopped || row.result == Forecast::Result::paid) && !m_plan.allowed.contains(i);
        }
        return forecasts;
    }

  private:
    using Key = std::pair<base::NodeId, std::string>;
    using Legs = std::vector<ForecastLeg>;

    bool is_due(const std::optional<events::Payment>& payment) const { return payment && payment->execution_date <= m_today; }

    // ---- the accounts before the import ----

    // A payment between banks also books on their clearing accounts, which can have a cap.
    void find_clearing_accounts() {
        std::set<base::Currency> currencies;
        for (const auto& payment : m_plan.payments)
            if (is_due(payment)) currencies.insert(payment->amount.currency);
        std::vector<std::string> names;
        for (const base::Currency currency : currencies)
            for (const base::NodeId bank : m_plan.mapping.participants()) names.push_back(events::clearing_account(bank, currency));
        if (names.empty()) return;
        const auto found = m_client.accounts_of(names);
        m_clearing_known = found.ok();
        if (!found) return;
        for (const view::AccountRow& row : found->accounts)
            if (row.kind != events::AccountKind::current && row.kind != events::AccountKind::wallet &&
                row.kind != events::AccountKind::loan)
                m_clearing.emplace(Key{row.node, row.account}, row);
    }

    ForecastLeg add_leg(events::Leg leg, const view::AccountRow* row, const events::AccountLine* opening) {
        const auto [entry, is_new] = m_accounts.try_emplace({leg.node, row ? row->account : leg.name()});
        ForecastAccount& account = entry->second;
        if (is_new) {
            account.name = entry->first.second;
            if (row || opening) account.line = row ? view::line_of(*row) : *opening;
            const std::int64_t posted = saturated_sum(row ? row->posted_minor : 0, opening ? opening->posted_minor : 0);
            account.held_minor = row ? row->held_minor : 0;
            account.balance = {posted - account.held_minor, posted};
        }
        std::int64_t& total = events::takes(leg.kind) ? account.debits : account.credits;
        total = saturated_sum(total, leg.amount.minor);
        ++account.legs;
        leg.account = account.name;
        leg.bank.clear();
        return {std::move(leg), &account};
    }

    Legs legs_of(const events::Payment& payment) {
        Legs legs;
        for (const events::Leg& leg : payment.legs) legs.push_back(add_leg(leg, m_plan.account_of(leg), m_plan.opening_of(leg)));
        if (payment.legs.front().node == payment.legs.back().node) return legs;
        for (const events::Leg& leg : payment.legs) {
            const auto clearing = m_clearing.find({leg.node, events::clearing_account(leg.node, leg.amount.currency)});
            if (clearing == m_clearing.end()) continue;
            const auto kind = events::takes(leg.kind) ? events::LegKind::own_in : events::LegKind::own_out;
            legs.push_back(add_leg({leg.node, kind, clearing->second.account, leg.amount}, &clearing->second, nullptr));
        }
        return legs;
    }

    void find_unavailable_nodes() {
        const auto info = m_client.info();
        if (!info) return;
        base::NodeId coordinator_down;
        bool coordinator_up = false;
        for (const client::NodeStatus& node : info->nodes) {
            if (node.state == "unreachable") m_unreachable.insert(node.node);
            if (node.state == "up")
                coordinator_up = coordinator_up || node.coordinator;
            else if (!node.coordinator)
                m_down.insert(node.node);
            else if (coordinator_down.empty())
                coordinator_down = node.node;
        }
        if (!coordinator_up) m_coordinator_down = coordinator_down;
    }

    // The credits of undecided payments count towards a maximum balance, and account lists do not show them.
    void add_expected_credits() {
        const auto is_capped = [](const auto& entry) { return entry.second.line && entry.second.line->ceiling_minor != 0; };
        if (std::none_of(m_accounts.begin(), m_accounts.end(), is_capped)) return;
        const auto open = m_client.list("is:open", open_payments_max);
        if (!open || open->matched.value_or(open_payments_max + 1) > open->transactions.size()) {
            for (auto& entry : m_accounts)
                if (is_capped(entry)) entry.second.balance.add(entry.second.line->ceiling_minor, false);
            return;
        }
        for (const view::TransactionPtr& transaction : open->transactions) {
            if (!transaction->payment) continue;
            for (const events::Leg& leg : transaction->payment->legs) {
                const view::Branch* branch = transaction->branch(leg.node);
                const auto account = m_accounts.find({leg.node, leg.name()});
                if (events::gives(leg.kind) && account != m_accounts.end() && (!branch || branch->decided_hlc == 0))
                    account->second.balance.add(leg.amount.minor, false);
            }
        }
    }

    // Today's debits give an upper bound. Only if the file could reach the limit are they looked up one by one, because a debit does not
    // count if it is exempt or was made before the limit was set.
    void find_spent(base::NodeId node, ForecastAccount& account) {
        const auto history = m_client.history(account.name);
        const auto is_today = [this](std::int64_t hlc) { return date_of_ns(hlc) >= m_today; };
        const bool found = history && history->account.node == node;
        if (!found || (!history->complete && (history->account.known_hlc == 0 || is_today(history->account.known_hlc))))
            account.spent.add(account.line->day_limit_minor, false);
        account.spent.add(account.held_minor, false);
        if (!found) return;
        std::map<base::Xid, std::int64_t> debits;
        for (const view::Posting& posting : history->postings)
            if (posting.amount_minor < 0 && is_today(posting.hlc)) debits[posting.xid] -= posting.amount_minor;
        const MinorRange unlisted = account.spent;
        for (const auto& [xid, minor] : debits) account.spent.add(minor, false);
        if (!account.may_reach_daily_limit()) return;
        account.spent = unlisted;
        std::size_t lookups = 0;
        for (const auto& [xid, minor] : debits) {
            const auto counted = ++lookups <= debit_lookups_max ? counted_today(node, account.name, xid) : std::nullopt;
            account.spent.add(counted.value_or(minor), counted.has_value());
        }
    }

    // The PREPARED record names the day on which a payment counts towards daily limits. Nothing: the record cannot be read.
    std::optional<std::int64_t> counted_today(base::NodeId node, const std::string& account, const base::Xid& xid) {
        const auto transaction = m_client.show(xid);
        const view::Branch* branch = transaction && *transaction ? (*transaction)->branch(node) : nullptr;
        if (!branch || branch->prepared_lsn == 0) return std::nullopt;
        const auto records = m_client.records(node, branch->prepared_lsn, 1);
        const events::Record* record = records && !records->empty() ? records->front().record() : nullptr;
        if (!record || record->kind != events::RecordKind::prepared || record->xid != xid || !record->payment) return std::nullopt;
        std::int64_t counted = 0;
        for (const events::Leg& leg : record->payment->legs)
            if (record->text == m_today && events::takes(leg.kind) && !leg.exempt && leg.node == node && leg.name() == account)
                counted += leg.amount.minor;
        return counted;
    }

    // ---- the rows ----

    ledger::Verdict vote_of(base::NodeId node, const Legs& legs, bool worst_case) const {
        if (m_plan.mapping.is_external(node)) return {};
        auto branch = std::make_shared<events::Payment>();
        std::vector<events::AccountLine> lines;
        for (const auto& [leg, account] : legs) {
            if (leg.node != node) continue;
            branch->legs.push_back(leg);
            if (!account->line) continue;
            events::AccountLine& line = lines.emplace_back(*account->line);
            line.posted_minor = events::takes(leg.kind) == worst_case ? account->balance.low : account->balance.high;
            line.spent_minor = worst_case ? account->spent.high : account->spent.low;
            line.spent_day = m_today;
        }
        ledger::Ledger books;
        books.restore_accounts(lines);
        books.begin_day(events::day_of(m_today).value_or(0));
        std::vector<ledger::Touch> touched;
        return books.prepare({}, branch, touched);
    }

    // The first NO, the payer's bank before the payee's.
    ledger::Verdict votes_on(const events::Payment& payment, const Legs& legs, bool worst_case) const {
        for (const events::Leg& leg : payment.legs)
            if (const view::AccountRow* row = m_plan.account_of(leg); row && !leg.bank.empty() && view::banks_of(*row).size() > 1)
                return ledger::wording::bank_unclear(leg.account, row->bank);
        const base::NodeId payer = payment.legs.front().node, payee = payment.legs.back().node;
        ledger::Verdict verdict = vote_of(payer, legs, worst_case);
        return verdict.vote == events::Vote::no || payee == payer ? verdict : vote_of(payee, legs, worst_case);
    }

    Forecast judge(const events::Payment& payment, const Legs& legs) const {
        const bool exact = std::all_of(legs.begin(), legs.end(), [](const ForecastLeg& one) {
            return one.account->balance.low == one.account->balance.high && one.account->spent.low == one.account->spent.high;
        });
        const ledger::Verdict best = votes_on(payment, legs, false), worst = exact ? best : votes_on(payment, legs, true);
        const bool best_fails = best.vote == events::Vote::no, worst_fails = worst.vote == events::Vote::no;
        if (best_fails && worst_fails) return {Forecast::Result::rejected, best.refusal, best.text};
        if (best_fails || worst_fails) {
            const ledger::Verdict& no = best_fails ? best : worst;
            return {Forecast::Result::unknown, no.refusal, msg("it depends on other payments, and may be rejected: %1", no.text)};
        }
        for (const events::Leg& leg : payment.legs)
            if (m_plan.mapping.is_external(leg.node))
                return {Forecast::Result::unknown, events::Refusal::none,
                        msg("the accounts of %1 are external, so the result cannot be predicted", leg.node.name())};
        if (!m_clearing_known)
            return {Forecast::Result::unknown, events::Refusal::none, msg("the banks' clearing accounts could not be read")};
        return {};
    }

    Forecast risk_result(std::size_t row, bool as_assumed) const {
        const auto found = m_plan.risk.find(row);
        if (found == m_plan.risk.end()) return {};
        const events::RiskForecast& risk = found->second;
        constexpr auto refusal = events::Refusal::risk_control;
        if (risk.depends_on_timing || (risk.depends_on_rows && !as_assumed))
            return {Forecast::Result::unknown, refusal, msg("depending on the earlier rows, the risk rules may hold or reject it")};
        if (risk.verdict == events::RiskVerdict::reject)
            return {Forecast::Result::rejected, refusal, msg("the bank does not permit this payment")};
        if (risk.verdict == events::RiskVerdict::review)
            return {Forecast::Result::held, refusal, msg("it is paid only if another user releases it")};
        return {};
    }

    Forecast forecast(const events::Payment& payment, const Legs& legs, const Forecast& by_risk) {
        base::NodeId down = m_coordinator_down;
        for (const events::Leg& leg : payment.legs)
            if (m_down.contains(leg.node)) down = leg.node;
        Forecast row = down.empty() ? judge(payment, legs)
                                    : Forecast{Forecast::Result::unknown, events::Refusal::none,
                                               m_unreachable.contains(down)
                                                   ? msg("node %1 is unreachable, so the result cannot be predicted", down.name())
                                                   : msg("node %1 is not up, so the result cannot be predicted", down.name())};
        if (row.result == Forecast::Result::paid) row = by_risk;
        row.skipped = row.result == Forecast::Result::rejected && std::any_of(legs.begin(), legs.end(), [&](const ForecastLeg& one) {
                          return m_contended.contains(one.account) && vote_of(one.leg.node, legs, false).vote != events::Vote::no;
                      });
        // Waiting for the timeout of a node that is down would only hold up the other rows.
        if (down.empty() && !row.skipped) keep_order(legs, row);
        if (row.result == Forecast::Result::rejected) return row;
        const bool certain = row.result == Forecast::Result::paid;
        for (const auto& [leg, account] : legs) {
            account->balance.add(leg.signed_minor(), certain);
            if (events::takes(leg.kind) && account->line && account->line->day_limit_minor != 0)
                account->spent.add(leg.amount.minor, certain);
        }
        return row;
    }

    // Rows that use a contended account in the same way can run together: they all fit, or none does. Any other use begins a new group.
    // A row with external accounts runs alone: its result is unknown, and its branches are asked in turn, so a later row could overtake it.
    void keep_order(const Legs& legs, Forecast& row) {
        using Use = ForecastAccount::Use;
        const bool external =
            std::ranges::any_of(legs, [this](const ForecastLeg& one) { return m_plan.mapping.is_external(one.leg.node); });
        const auto use_of = [&](const events::Leg& leg) {
            if (external) return Use::alone;
            return row.result != Forecast::Result::paid ? Use::not_paid : events::takes(leg.kind) ? Use::debited : Use::credited;
        };
        for (const auto& [leg, account] : legs) {
            if (!m_contended.contains(account)) continue;
            row.ordered = true;
            row.waits = row.waits || (account->group == m_group && (external || account->use != use_of(leg)));
        }
        if (row.waits) ++m_group;
        for (const auto& [leg, account] : legs) {
            account->group = m_group;
            account->use = use_of(leg);
        }
    }

    client::OperatorClient& m_client;
    const Plan& m_plan;
    const std::string m_today;
    std::vector<Legs> m_rows;  // empty: the row is not paid today
    std::map<Key, ForecastAccount> m_accounts;
    std::map<Key, view::AccountRow> m_clearing;
    bool m_clearing_known = true;
    std::set<const ForecastAccount*> m_contended;
    std::set<base::NodeId> m_down, m_unreachable;
    base::NodeId m_coordinator_down;  // empty: one is up
    std::size_t m_group = 1;
};

}  // namespace

std::vector<Forecast> forecast_rows(client::OperatorClient& client, const Plan& plan, const std::string& today) {
    return Forecaster(client, plan, today).run();
}

}  // namespace indoubt::workload
