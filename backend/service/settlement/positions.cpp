// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/settlement/positions.h"

#include <algorithm>
#include <set>

#include "events/clearing_leg.h"
#include "payments/clearing/bank_filter.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t windows_listed = 20;

std::string settlement_state(const clearing::Standing& standing) {
    if (!standing.due().empty()) return standing.short_of_money().empty() ? "due" : "short";
    return standing.not_yet_due().empty() ? "settled" : "open";
}

}  // namespace

// Windows may have been closed before this process started. Every bank that owed or was owed has a leg in the agent's log.
std::vector<clearing::Window> closed_windows(Host& host, NodeId agent, base::Currency currency) {
    view::View alone;
    std::set<Xid> listed;
    for (const NodeId bank : host.hub().with_view(clearing::banks_of)) {
        const auto past = host.past_account(agent, events::due_account(agent, bank, currency), windows_listed * 2, 0);
        std::set<Xid> news;
        for (const auto& event : past.events)
            if (!listed.contains(event.xid)) news.insert(event.xid), alone.fold(event);
        listed.merge(news);
    }
    return clearing::windows_of(alone, currency);
}

BankPosition position_of(const view::View& view, const clearing::BankStanding& bank, base::Currency currency) {
    const auto* node = view.node(bank.bank);
    const auto account = view.account(bank.bank, events::clearing_account(bank.bank, currency));
    return {bank, node ? node->title : std::string(), account ? account->ceiling_minor : 0};
}

Result<Positions> current_positions(Host& host, const std::string& filter_text) {
    const auto filter = view::RowFilter::parse(filter_text, view::RowsOf::positions);
    if (!filter) return filter.error();
    host.hub().catch_up();
    const view::View view = host.hub().snapshot();
    Positions all{clearing::agent_of(view)};
    for (const base::Currency currency : clearing::cleared(view)) {
        const auto standing = clearing::standing_of(view, currency);
        if (!standing) continue;
        CurrencyPositions one{currency, settlement_state(*standing), standing->guarantee_minor};
        for (const auto& bank : standing->banks)
            if (clearing::bank_fits(*filter, bank, currency, view)) one.banks.push_back(position_of(view, bank, currency));
        if (one.banks.empty()) continue;
        const auto closed = closed_windows(host, all.agent, currency);
        one.windows.assign(closed.rbegin(), closed.rbegin() + static_cast<std::ptrdiff_t>(std::min(closed.size(), windows_listed)));
        one.flows = clearing::open_flows(view, *standing, closed);
        std::erase_if(one.flows, [&](const clearing::Flow& flow) {
            return std::ranges::none_of(
                one.banks, [&](const BankPosition& bank) { return bank.standing.bank == flow.from || bank.standing.bank == flow.to; });
        });
        all.currencies.push_back(std::move(one));
    }
    return all;
}

}  // namespace indoubt::operators
