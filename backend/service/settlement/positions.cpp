// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/settlement/positions.h"

#include <algorithm>
#include <set>

#include "events/clearing_leg.h"
#include "payments/clearing/bank_filter.h"
#include "service/history/past.h"
#include "service/settlement/stops.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t windows_listed = 20;

std::string settlement_state(const clearing::Standing& standing) {
    if (!standing.due().empty()) return standing.short_of_money().empty() ? "due" : "short";
    return standing.not_yet_due().empty() ? "settled" : "open";
}

}  // namespace

// Windows may have been closed before this process started. Every bank that owed or was owed has a leg in the agent's log.
std::vector<clearing::Window> closed_windows(Host& host, const clearing::Standing& standing) {
    const NodeId agent = standing.agent;
    view::View alone;
    std::set<Xid> listed;
    for (const NodeId bank : host.hub().with_view(clearing::banks_of)) {
        const auto past = host.past_account(agent, events::due_account(agent, bank, standing.currency), windows_listed * 2, 0);
        std::set<Xid> news;
        for (const auto& event : past.events)
            if (!listed.contains(event.xid)) news.insert(event.xid), alone.fold(event);
        listed.merge(news);
    }
    auto payments = clearing::clearing_payments(alone);
    for (view::TransactionPtr& payment : payments)  // One log does not show the result of a forced payment.
        if (payment->heuristic != events::Heuristic::none || host.hub().forced_keys().contains(payment->payment->idempotency_key))
            if (auto whole = find_payment(host, payment->xid).transaction; whole && whole->payment) payment = std::move(whole);
    return clearing::windows_of(payments, standing);
}

rpcs::BankPosition position_of(const view::View& view, const clearing::BankStanding& bank, base::Currency currency) {
    const auto* node = view.node(bank.bank);
    const auto account = view.account(bank.bank, events::clearing_account(bank.bank, currency));
    return {.bank = bank.bank,
            .title = node ? node->title : std::string(),
            .owes_minor = bank.owes_minor,
            .due_minor = bank.due_minor,
            .may_owe_minor = bank.may_owe_minor,
            .may_get_minor = bank.may_get_minor,
            .money_minor = bank.money_minor,
            .cap_minor = account ? account->ceiling_minor : 0,
            .credit_minor = bank.credit_minor,
            .lacks_minor = bank.lacks_minor(),
            .owes_fund_minor = bank.owes_fund_minor};
}

Result<rpcs::PositionList> current_positions(Host& host, const std::string& filter_text) {
    const auto filter = view::RowFilter::parse(filter_text, view::RowsOf::positions);
    if (!filter) return filter.error();
    host.hub().refresh();
    const view::View view = host.hub().snapshot();
    rpcs::PositionList all{clearing::agent_of(view)};
    if (all.agent.empty()) return all;
    const auto corrections = open_corrections(host);
    for (const base::Currency currency : clearing::cleared(view)) {
        const auto standing = clearing::standing_of(view, currency);
        if (!standing) continue;
        rpcs::CurrencyPositions one{currency, settlement_state(*standing), standing->guarantee_minor};
        for (const auto& bank : standing->banks)
            if (clearing::bank_fits(*filter, bank, currency, view)) one.banks.push_back(position_of(view, bank, currency));
        if (one.banks.empty()) continue;
        if (const auto checked = check_settlement(view, *standing, corrections); !checked) one.stop = checked.error().message;
        one.awaits_correction = corrections && std::ranges::any_of(*corrections, [&](const auto& open) { return open.concerns(currency); });
        const auto closed = closed_windows(host, *standing);
        for (auto window = closed.rbegin(); window != closed.rend() && one.windows.size() < windows_listed; ++window)
            one.windows.push_back({window->number, window->due_minor, window->closed_hlc, window->settled_hlc});
        const auto is_listed = [&](NodeId bank) { return std::ranges::count(one.banks, bank, &rpcs::BankPosition::bank) > 0; };
        for (const clearing::Flow& flow : clearing::open_flows(view, *standing, closed))
            if (is_listed(flow.from) || is_listed(flow.to)) one.flows.push_back({flow.from, flow.to, flow.minor});
        all.currencies.push_back(std::move(one));
    }
    return all;
}

}  // namespace indoubt::operators
