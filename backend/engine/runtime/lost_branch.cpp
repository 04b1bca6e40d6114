// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/lost_branch.h"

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

base::Result<> can_book(const Core& core, const commit::Order& order, const Xid& xid) {
    if (order.kind != commit::OrderKind::force_commit && order.kind != commit::OrderKind::deliver_commit) return base::Ok{};
    const auto lost = core.losses().any() ? lost_branch(core, xid) : nullptr;
    const events::Leg* leg = lost ? core.books().in_other_currency(*lost) : nullptr;
    if (!leg) return base::Ok{};
    return base::failed_precondition("account " + leg->name() + " is not kept in " + leg->amount.currency.code() + ", so " +
                                     core.config().self.name() + " had not agreed to this payment: force ROLLBACK there");
}

base::Result<> can_open(const Core& core, const std::vector<events::AccountLine>& lines) {
    if (!core.losses().any()) return base::Ok{};
    for (const Xid& xid : core.open()) {
        const auto lost = lost_branch(core, xid);
        if (!lost) continue;
        for (const auto& leg : lost->legs)
            for (const auto& line : lines)
                if (line.name() == leg.name() && line.currency != leg.amount.currency)
                    return base::failed_precondition("payment " + xid.short_text() + ", which is in doubt at " + core.config().self.name() +
                                                     ", names the account " + line.name() + " in " + leg.amount.currency.code() +
                                                     ", not in " + line.currency.code() + "; if it is wrong, force ROLLBACK there first");
    }
    return base::Ok{};
}

}  // namespace indoubt::runtime
