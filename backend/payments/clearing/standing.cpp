// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/standing.h"

#include <algorithm>
#include <functional>
#include <string>

#include "events/clearing_leg.h"
#include "payments/clearing/guarantee.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/view.h"
#include "view/queries/own_accounts.h"

namespace indoubt::clearing {

using events::Outcome;

namespace {

// Pending amounts by node and account: those that are decided but not booked, or booked against the decision, and those that are undecided.
struct UnderWay {
    struct Sums {
        std::int64_t decided = 0, in = 0, out = 0;
    };
    std::map<std::pair<NodeId, std::string>, Sums> accounts;
    bool closing = false;

    void add(const view::Transaction& tx) {
        if (!tx.payment) return;
        const bool decided = tx.decision != Outcome::none && tx.decision_durable, commits = decided && tx.decision == Outcome::commit;
        closing = closing || (!decided && events::is_of_clearing(*tx.payment));
        for (const events::Leg& leg : tx.payment->legs) {
            const view::Branch* branch = tx.branch(leg.node);
            const bool booked = branch && view::posted(*branch);
            // Until a pending credit reaches its settlement account, the bank appears to have a shortfall, which the fund would cover
            // needlessly.
            const bool covers =
                (tx.payment->type == cover_type || tx.payment->type == events::funding_type) && leg.kind == events::LegKind::credit;
            closing = closing || (covers && tx.open() && !booked && (!decided || commits));
            Sums& sums = accounts[{leg.node, leg.account}];
            if (booked != commits) sums.decided += booked ? -leg.signed_minor() : leg.signed_minor();
            if (!decided) (events::takes(leg.kind) ? sums.out : sums.in) += leg.amount.minor;
        }
    }
    Sums of(NodeId node, const std::string& account) const {
        const auto found = accounts.find({node, account});
        return found == accounts.end() ? Sums{} : found->second;
    }
};

// Payments with a heuristic outcome that has not been forgotten.
std::set<base::Xid> forced(const view::View& view) {
    std::set<base::Xid> all;
    for (const view::Cause& cause : view.causes(view.last_hlc()))
        if (cause.kind == view::Cause::Kind::heuristic || cause.kind == view::Cause::Kind::damage)
            all.insert(cause.payments.begin(), cause.payments.end());
    return all;
}

template <class Minor>
Positions nonzero_positions(const std::vector<BankStanding>& banks, Minor minor_of) {
    Positions positions;
    for (const BankStanding& one : banks)
        if (const std::int64_t minor = std::invoke(minor_of, one); minor != 0) positions[one.bank] = minor;
    return positions;
}

std::int64_t sum_of(const Standing& standing) {
    std::int64_t sum = 0;
    for (const BankStanding& bank : standing.banks) sum += bank.owes_minor;
    return sum;
}

void read(const view::View& view, const UnderWay& under_way, Standing& standing) {
    const Currency currency = standing.currency;
    const auto decided = [&](NodeId node, const std::string& account) {
        const auto row = view.account(node, account);
        return (row ? row->posted_minor : 0) + under_way.of(node, account).decided;
    };
    const auto own = [&](NodeId node, std::string_view purpose) {
        const auto row = view.account(node, view::own_account(view, node, purpose, currency));
        return row ? row->posted_minor - row->held_minor : 0;
    };
    standing.guarantee_minor = own(standing.agent, guarantee_purpose);
    standing.banks.clear();
    for (const NodeId bank : banks_of(view)) {
        const std::string clearing = events::clearing_account(bank, currency);
        const auto open = under_way.of(bank, clearing);
        BankStanding one{bank, decided(bank, clearing), decided(standing.agent, events::due_account(standing.agent, bank, currency)),
                         open.in, open.out};
        if (const auto money = view.account(standing.agent, events::money_account(standing.agent, bank, currency))) {
            one.money_minor = money->posted_minor - money->held_minor;
            one.credit_minor = -money->floor_minor;
        }
        one.owes_fund_minor = own(bank, debt_purpose);
        standing.banks.push_back(one);
    }
}

}  // namespace

const BankStanding* Standing::bank(NodeId id) const {
    const auto found = std::find_if(banks.begin(), banks.end(), [id](const BankStanding& one) { return one.bank == id; });
    return found == banks.end() ? nullptr : &*found;
}

Positions Standing::due() const { return nonzero_positions(banks, &BankStanding::due_minor); }

Positions Standing::not_yet_due() const {
    return nonzero_positions(banks, [](const BankStanding& one) { return one.owes_minor - one.due_minor; });
}

std::vector<NodeId> Standing::short_of_money() const {
    std::vector<NodeId> list;
    for (const BankStanding& one : banks)
        if (one.lacks_minor() > 0) list.push_back(one.bank);
    return list;
}

Positions Standing::lacking() const { return nonzero_positions(banks, &BankStanding::lacks_minor); }

std::vector<NodeId> banks_of(const view::View& view) {
    std::vector<NodeId> banks;
    for (const view::NodeRow& node : view.nodes())
        if (!node.coordinator) banks.push_back(node.node);
    return banks;
}

// A customer's account may also have such a name.
static bool keeps_for_itself(const view::View& view, NodeId bank, const std::string& account) {
    const auto row = view.account(bank, account);
    return row && row->kind != events::AccountKind::current && row->kind != events::AccountKind::wallet &&
           row->kind != events::AccountKind::loan;
}

std::set<Currency> cleared(const view::View& view) {
    std::set<Currency> currencies;
    const auto banks = banks_of(view);
    for (const auto& [currency, sum] : view.sums())
        if (std::any_of(banks.begin(), banks.end(),
                        [&, c = currency](NodeId bank) { return keeps_for_itself(view, bank, events::clearing_account(bank, c)); }))
            currencies.insert(currency);
    return currencies;
}

NodeId agent_of(const view::View& view) {
    for (const auto& [currency, sum] : view.sums())
        for (const NodeId bank : banks_of(view))
            if (keeps_for_itself(view, bank, events::due_account(bank, bank, currency))) return bank;
    return {};
}

std::optional<Standing> standing_of(const view::View& view, Currency currency) {
    Standing standing{currency, agent_of(view), {}, view.last_hlc()};
    if (standing.agent.empty() || !cleared(view).contains(currency)) return std::nullopt;
    UnderWay under_way;
    for (const base::Xid& xid : view.open_transactions())
        if (const auto tx = view.find(xid)) under_way.add(*tx);
    standing.closing = under_way.closing;
    // A branch that was forced against the decision is finished, but its balances are wrong, so the decision is counted instead. Otherwise,
    // an amount that a window already includes would fall due again.
    for (const base::Xid& xid : forced(view))
        if (const auto tx = view.find(xid); tx && !tx->open()) under_way.add(*tx);
    read(view, under_way, standing);
    if (sum_of(standing) == 0) return standing;
    // The same applies to forgotten heuristic outcomes, except those of windows. A window changes no position, and a later window includes
    // whatever it left open.
    const auto known = forced(view);
    for (std::size_t i = 0; i < view.size(); ++i)
        if (const view::Transaction& tx = view.at(i); !tx.open() && tx.heuristic != events::Heuristic::none && !known.contains(tx.xid))
            if (!tx.payment || tx.payment->type != events::window_type) under_way.add(tx);
    read(view, under_way, standing);
    standing.apart = sum_of(standing) != 0;
    return standing;
}

}  // namespace indoubt::clearing
