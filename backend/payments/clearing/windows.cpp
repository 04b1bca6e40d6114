// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/windows.h"

#include <algorithm>

#include "events/clearing_leg.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/view.h"

namespace indoubt::clearing {

namespace {

bool commits(const view::Transaction& tx) {
    return tx.payment && view::standing_outcome(tx) == events::Outcome::commit && tx.decision_durable;
}

}  // namespace

std::vector<Window> windows_of(const view::View& view, Currency currency) {
    std::map<std::string, Window> all;
    std::map<std::string, const view::Transaction*> settled;  // by the last window that each one settled
    for (std::size_t i = 0; i < view.size(); ++i) {
        const view::Transaction& tx = view.at(i);
        if (!commits(tx) || tx.payment->amount.currency != currency) continue;
        const std::string number = tx.payment->idempotency_key.substr(tx.payment->idempotency_key.rfind('/') + 1);
        if (tx.payment->type == events::window_type)
            all[number] = {number, tx.payment->amount.minor, events::cut_of(*tx.payment), tx.decided_hlc, 0, tx.xid, {}};
        if (tx.payment->type == events::settlement_type) settled[number] = &tx;
    }
    std::vector<Window> list;
    for (auto& [number, window] : all) {
        if (const auto by = settled.lower_bound(number); by != settled.end()) {
            window.settled_hlc = by->second->decided_hlc;
            window.settled_by = by->second->xid;
        }
        list.push_back(std::move(window));
    }
    return list;
}

std::vector<Flow> open_flows(const view::View& view, const Standing& standing, const std::vector<Window>& windows) {
    std::int64_t settled_up_to = 0;
    for (const Window& window : windows)
        if (window.settled_hlc != 0) settled_up_to = std::max(settled_up_to, window.cut_hlc);
    std::vector<Flow> flows;
    for (std::size_t i = 0; i < view.size(); ++i) {
        const view::Transaction& tx = view.at(i);
        if (!commits(tx) || tx.decided_hlc <= settled_up_to || events::is_of_clearing(*tx.payment)) continue;
        if (std::any_of(tx.payment->legs.begin(), tx.payment->legs.end(), events::keeps_position))
            add(flows, flows_of(*tx.payment, standing.currency));
    }
    Positions owed;
    for (const BankStanding& bank : standing.banks) add(owed, {{bank.bank, bank.owes_minor}});
    return net(flows) == owed ? flows : std::vector<Flow>();
}

}  // namespace indoubt::clearing
