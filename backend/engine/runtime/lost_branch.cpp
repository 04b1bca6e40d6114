// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/lost_branch.h"

#include "base/text.h"

namespace indoubt::runtime {

events::PaymentPtr lost_branch(const Core& core, const Xid& xid) {
    const auto* records = core.records(xid, false);
    if (!records || !core.losses().cover(xid, core.config().self) || !core.books().holds(xid)) return nullptr;
    events::PaymentPtr payment;
    for (const auto& record : *records) {
        if (record->kind == events::RecordKind::prepared) payment = record->payment;
        if (record->kind == events::RecordKind::heuristic) return nullptr;
    }
    return payment;
}

Text awaits_controls_text(NodeId bank) {
    return msg(
        "%1 has lost records, and takes no payments until its freezes and limits are restored; try again, or see `indoubtctl "
        "recovery show`",
        bank.name());
}

base::Result<> can_book(const Core& core, const commit::Order& order, const Xid& xid) {
    if (order.kind != commit::OrderKind::force_commit && order.kind != commit::OrderKind::deliver_commit) return base::Ok{};
    const auto lost = core.losses().any() ? lost_branch(core, xid) : nullptr;
    const events::Leg* leg = lost ? core.books().in_other_currency(*lost) : nullptr;
    if (!leg) return base::Ok{};
    return base::failed_precondition(msg("account %1 is not in %2, so %3 cannot have voted YES on this payment: force ROLLBACK there",
                                         leg->name(), leg->amount.currency.code(), core.config().self.name()));
}

base::Result<> can_open(const Core& core, const std::vector<events::AccountLine>& lines) {
    if (!core.losses().any()) return base::Ok{};
    for (const Xid& xid : core.open()) {
        const auto lost = lost_branch(core, xid);
        if (!lost) continue;
        for (const auto& leg : lost->legs)
            for (const auto& line : lines)
                if (line.name() == leg.name() && line.currency != leg.amount.currency)
                    return base::failed_precondition(
                        msg("payment %1, which is in doubt at %2, uses account %3 in %4, not %5; if the payment is wrong, force ROLLBACK "
                            "there first",
                            xid.short_text(), core.config().self.name(), line.name(), leg.amount.currency.code(), line.currency.code()));
    }
    return base::Ok{};
}

}  // namespace indoubt::runtime
