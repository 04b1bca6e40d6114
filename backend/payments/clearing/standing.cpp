// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/standing.h"

#include <algorithm>
#include <functional>
#include <string>

#include "base/wide_sum.h"
#include "events/clearing_leg.h"
#include "payments/clearing/guarantee.h"
#include "payments/types/bank_books.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"
#include "view/queries/own_accounts.h"

namespace indoubt::clearing {

namespace {

// What open and pending payments change, by node and account.
struct UnderWay {
    struct Sums {
        std::int64_t decided = 0;      // the missing legs of paid payments, less the booked legs of all others
        std::int64_t in = 0, out = 0;  // the legs of unresolved payments
    };
    std::map<std::pair<NodeId, std::string>, Sums> accounts;

    void add(const view::Transaction& tx) {
        const bool paid = view::is_paid(tx), unresolved = view::is_unresolved(tx);
        for (const events::Leg& leg : tx.payment->legs) {
            const view::Branch* branch = tx.branch(leg.node);
            const bool booked = branch && view::posted(*branch);
            Sums& sums = accounts[{leg.node, leg.account}];
            if (booked != paid) sums.decided += booked ? -leg.signed_minor() : leg.signed_minor();
            if (unresolved) (events::takes(leg.kind) ? sums.out : sums.in) += leg.amount.minor;
        }
    }

    Sums of(NodeId node, const std::string& account) const {
        const auto found = accounts.find({node, account});
        return found == accounts.end() ? Sums{} : found->second;
    }
};

template <class Minor>
Positions nonzero_positions(const std::vector<BankStanding>& banks, Minor minor_of) {
    Positions positions;
    for (const BankStanding& one : banks)
        if (const std::int64_t minor = std::invoke(minor_of, one); minor != 0) positions[one.bank] = minor;
    return positions;
}

using Balances = std::vector<std::pair<std::string, std::int64_t>>;  // by account

// Empty if the balances sum to zero.
Text imbalance_of(const Balances& balances, Currency currency) {
    base::WideSum sum = 0;
    std::vector<Text> named;
    for (const auto& [account, minor] : balances) {
        sum += minor;
        named.push_back(msg("%1 (%2)", account, base::text({minor, currency}, true)));
    }
    return sum == 0 ? Text() : msg("%1 sum to %2 instead of zero", base::join_and(named), base::wide_sum_text(sum, currency));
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
    std::vector<Balances> invariants(2);  // Each must sum to zero: the positions, the due amounts, and every account with its mirror.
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
        const std::string money = events::money_account(standing.agent, bank, currency),
                          mirror = events::mirror_account(standing.agent, bank, currency);
        invariants[0].emplace_back(clearing, one.owes_minor);
        invariants[1].emplace_back(events::due_account(standing.agent, bank, currency), one.due_minor);
        invariants.push_back({{money, decided(standing.agent, money)}, {mirror, decided(bank, mirror)}});
    }
    for (const Balances& balances : invariants) {
        standing.imbalance = imbalance_of(balances, currency);
        if (standing.imbalance.empty()) continue;
        for (const auto& [account, minor] : balances) standing.imbalanced_accounts.push_back(account);
        break;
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

view::PaymentTest settlement_payments_in(Currency currency) {
    return [currency](const events::Payment& payment) {
        return types::is_settlement_type(payment.type) &&
               std::ranges::any_of(payment.legs, [&](const events::Leg& leg) { return leg.amount.currency == currency; });
    };
}

std::optional<Standing> standing_of(const view::View& view, Currency currency) {
    Standing standing{currency, agent_of(view), {}, view.last_hlc()};
    if (standing.agent.empty() || !cleared(view).contains(currency)) return std::nullopt;
    UnderWay under_way;
    for (const view::TransactionPtr& tx : view::provisional_payments(view)) under_way.add(*tx);
    read(view, under_way, standing);
    standing.provisional = view::provisional_payment(view, settlement_payments_in(currency));
    return standing;
}

}  // namespace indoubt::clearing
