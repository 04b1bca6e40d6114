// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/windows.h"

#include <algorithm>

#include "events/clearing_leg.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"

namespace indoubt::clearing {

// The key of a settlement that is repeated has a suffix, as in "settlement/EUR/2026122001-2".
static std::string window_named_by(const events::Payment& payment) {
    const std::string last = payment.idempotency_key.substr(payment.idempotency_key.rfind('/') + 1);
    return last.substr(0, last.find('-'));
}

std::vector<view::TransactionPtr> clearing_payments(const view::View& view) {
    std::vector<view::TransactionPtr> payments;
    for (std::size_t i = 0; i < view.size(); ++i)
        if (const view::Transaction& tx = view.at(i); tx.payment && events::is_of_clearing(*tx.payment))
            payments.push_back(view.find(tx.xid));
    return payments;
}

std::vector<Window> windows_of(const std::vector<view::TransactionPtr>& payments, const Standing& standing) {
    const auto paid_hlc = [](const view::Transaction& tx) { return tx.decided_hlc != 0 ? tx.decided_hlc : tx.ended_hlc; };
    std::map<std::string, Window> all;
    std::map<std::string, const view::Transaction*> settled;  // by the last window that each one settled
    const view::Transaction* latest = nullptr;
    for (const view::TransactionPtr& tx : payments) {
        const events::Payment& payment = *tx->payment;
        if (payment.amount.currency != standing.currency || !(view::is_paid(*tx) || view::is_dismissed(*tx))) continue;
        if (!latest || paid_hlc(*tx) > paid_hlc(*latest)) latest = tx.get();
        if (!view::is_paid(*tx)) continue;
        const std::string number = window_named_by(payment);
        if (payment.type == events::window_type)
            all[number] = {number, payment.amount.minor, events::cut_of(payment), paid_hlc(*tx), 0, tx->xid, {}};
        else
            settled[number] = tx.get();
    }
    // Nothing is due either if a window has taken back the one before it, or if a dismissed settlement was corrected as paid.
    if (!all.empty() && standing.due().empty()) settled.try_emplace(all.rbegin()->first, latest);
    std::vector<Window> list;
    for (auto& [number, window] : all) {
        if (const auto by = settled.lower_bound(number); by != settled.end()) {
            window.settled_hlc = paid_hlc(*by->second);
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
        if (!tx.payment || !view::is_paid(tx) || tx.decided_hlc <= settled_up_to || events::is_of_clearing(*tx.payment)) continue;
        if (std::any_of(tx.payment->legs.begin(), tx.payment->legs.end(), events::keeps_position))
            add(flows, flows_of(*tx.payment, standing.currency));
    }
    Positions owed;
    for (const BankStanding& bank : standing.banks) add(owed, {{bank.bank, bank.owes_minor}});
    return net(flows) == owed ? flows : std::vector<Flow>();
}

}  // namespace indoubt::clearing
