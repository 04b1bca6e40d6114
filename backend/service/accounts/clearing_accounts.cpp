// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/clearing_accounts.h"

#include <algorithm>

#include "base/text.h"
#include "payments/clearing/accounts.h"
#include "payments/clearing/payments.h"
#include "payments/clearing/standing.h"
#include "service/accounts/client_legs.h"
#include "service/host/act_parts.h"
#include "service/host/safeguard_logs.h"

namespace indoubt::operators {

static Result<> open_at_bank(Host& host, NodeId node, const std::vector<events::AccountLine>& lines, const events::OperatorNote& by) {
    auto first = first_answer();
    if (auto sent = host.open_accounts(node, lines, by, std::move(first.callback)); !sent) return sent;
    const Text late = msg("node %1 did not respond; retry the call, which opens only the missing accounts", node.name());
    if (const auto answer = await_answer(first.future, order_answer_most, base::unavailable(late)); !answer) return answer.error();
    return await_second_copy(host, node);
}

Result<> open_settlement_accounts(Host& host, NodeId agent, const events::OperatorNote& by,
                                  const std::function<bool(NodeId)>& is_required) {
    host.hub().refresh();
    const auto missing = host.hub().with_view([&](const view::View& view) { return clearing::missing_accounts(view, agent); });
    Result<> done = base::Ok{};
    for (const auto& [node, lines] : missing)
        if (Result<> opened = done ? open_at_bank(host, node, lines, by) : done; is_required(node)) done = std::move(opened);
    host.hub().refresh();
    return done;
}

events::OperatorNote note_of_missing_accounts() { return daemon_note(msg("open accounts"), msg("what settlement needs")); }

events::PaymentPtr without_clearing_legs(events::PaymentPtr payment) { return clearing::with_positions(std::move(payment), {}); }

static std::set<base::Currency> currencies_to_clear(Host& host, const events::Payment& payment) {
    std::set<base::Currency> currencies;
    if (!host.hub().has_clearing_accounts()) return currencies;
    for (const events::Leg& leg : payment.legs)
        if (!leg.amount.currency.is_instrument()) currencies.insert(leg.amount.currency);
    return currencies;
}

events::PaymentPtr ClearingAccounts::with_legs(events::PaymentPtr payment) const {
    const std::set<base::Currency> currencies = currencies_to_clear(m_host, *payment);
    return clearing::with_positions(std::move(payment), currencies);
}

std::vector<ClearingAccounts::Position> ClearingAccounts::missing_for(const events::Payment& payment) {
    std::vector<Position> missing;
    for (const base::Currency currency : currencies_to_clear(m_host, payment))
        for (const auto& [bank, owes] : clearing::positions_of(payment, currency)) {
            const std::lock_guard lock(m_mutex);
            if (m_open.contains({bank, currency})) continue;
            const std::string name = events::clearing_account(bank, currency);
            const auto row = m_host.hub().with_view([&, node = bank](const view::View& view) { return view.account(node, name); });
            if (row && is_of_bank(row->kind))
                m_open.emplace(bank, currency);
            else if (!m_host.facts().shape.has_external_accounts(bank) && (row || !m_host.availability().absent.contains(bank)))
                missing.emplace_back(bank, currency);
        }
    return missing;
}

// No account can be paid in another currency, so nothing is opened for one.
bool ClearingAccounts::lacks_accounts(const events::Payment& payment) {
    return std::ranges::any_of(missing_for(payment), [this](const Position& position) {
        return m_host.hub().with_view(
            [&](const view::View& view) { return view.node(position.first) && view.sums().contains(position.second); });
    });
}

Result<> ClearingAccounts::open_for(const events::Payment& payment) {
    if (is_ready_for(payment)) return base::Ok{};
    m_host.hub().refresh();
    const auto is_running_bank = [](const view::NodeRow& row) { return !row.coordinator && row.state == view::NodeState::up; };
    const view::View view = m_host.hub().snapshot();
    if (!view.sums().empty() || std::ranges::any_of(view.nodes(), is_running_bank)) m_knows_banks = true;
    const auto not_cleared = [](const Text& why) {
        return base::unavailable(msg("the payment cannot be cleared between its banks, so it was not started: %1", why));
    };
    const events::ClusterShape& shape = m_host.facts().shape;
    const auto is_at_another_bank = [&](const events::Leg& leg) {
        return leg.node != payment.legs.front().node && std::ranges::contains(shape.members, leg.node, &events::ClusterShape::Member::node);
    };
    if (!m_knows_banks && std::ranges::any_of(payment.legs, is_at_another_bank)) return not_cleared(msg("no bank is up"));
    if (!lacks_accounts(payment)) return base::Ok{};

    const std::vector<Position> missing = missing_for(payment);
    for (const auto& [bank, currency] : missing)
        if (const auto row = view.account(bank, events::clearing_account(bank, currency)); row && !is_of_bank(row->kind))
            return not_cleared(msg("the name %1 is reserved for an internal account, but a customer account uses it", row->account));
    const NodeId agent = clearing::agent_of(view);
    if (agent.empty()) return not_cleared(msg("the settlement agent is not up"));
    const auto is_required = [&](NodeId node) { return std::ranges::contains(missing, node, &Position::first); };
    const auto opened = open_settlement_accounts(m_host, agent, note_of_missing_accounts(), is_required);
    return opened ? opened : not_cleared(opened.error().message);
}

}  // namespace indoubt::operators
