// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers of GetPositions and Settle.
#include <algorithm>

#include "base/text.h"
#include "service/access/permissions.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/grpc/handlers.h"
#include "service/host/act_parts.h"
#include "service/settlement/positions.h"
#include "storage/disk/directory_files.h"
#include "wire/by_fields.h"

namespace indoubt::operators {
namespace {

constexpr bool same_number(SettlementOrder::Action action, v1::SettlementAction message) { return static_cast<int>(action) == message; }
static_assert([] {
    using enum SettlementOrder::Action;
    return same_number(set_agent, v1::SETTLEMENT_ACTION_AGENT) && same_number(fund, v1::SETTLEMENT_ACTION_FUND) &&
           same_number(set_cap, v1::SETTLEMENT_ACTION_CAP) && same_number(close_window, v1::SETTLEMENT_ACTION_CLOSE_WINDOW) &&
           same_number(settle, v1::SETTLEMENT_ACTION_SETTLE) && same_number(set_credit_line, v1::SETTLEMENT_ACTION_CREDIT) &&
           same_number(pay_guarantee, v1::SETTLEMENT_ACTION_GUARANTEE) && same_number(repay_guarantee, v1::SETTLEMENT_ACTION_REPAY) &&
           same_number(adjust, v1::SettlementAction_MAX);
}());

Result<> authorise_adjustment(Host& host, const Users& users, const Caller& caller, SettlementOrder& order) {
    if (order.actor.empty()) return actor_missing();
    if (auto allowed = authorise(users, caller, {Right::administer}); !allowed) return allowed;
    if (auto known = host.settings().check(storage::users_file); !known) return known;  // It has the thresholds.
    const std::int64_t minor = order.amount_minor.value_or(0);
    order.by_authenticated = !caller.owner;
    order.needs_approval = std::ranges::any_of(users.seen_by(caller).second_above, [&](const events::Amount& limit) {
        return limit.currency.code() == order.currency && (minor > limit.minor || minor < -limit.minor);
    });
    return base::Ok{};
}

}  // namespace

grpc::Status get_positions(Host& host, const v1::GetPositionsRequest& request, v1::GetPositionsReply& reply) {
    const auto positions = current_positions(host, request.filter());
    if (!positions) return to_status(positions.error());
    wire::to_generated(*positions, reply);
    return covered(host, reply);
}

Result<> order_settlement(Host& host, SettlementScheduler& scheduler, const Users& users, const Caller& caller,
                          const v1::SettleRequest& request, v1::SettleReply& reply) {
    const auto note = note_of(requester_of(request), msg("set up settlement"));
    if (!note) return note.error();
    if (!v1::SettlementAction_IsValid(request.action()) || request.action() == v1::SETTLEMENT_ACTION_UNSPECIFIED)
        return base::invalid_argument(msg("action: must be agent, fund, cap, close window, settle, credit, guarantee, repay or adjust"));
    SettlementOrder asked{.action = static_cast<SettlementOrder::Action>(request.action()),
                          .currency = request.amount().currency(),
                          .cover = request.cover(),
                          .actor = request.actor(),
                          .note = *note};
    if (request.has_amount()) asked.amount_minor = request.amount().minor();
    if (asked.needs_bank()) {
        const auto bank = node_named(request.bank(), "bank");
        if (!bank) return bank.error();
        asked.bank = *bank;
    }
    if (asked.action == SettlementOrder::Action::adjust) {
        asked.account = request.account();
        if (const auto allowed = authorise_adjustment(host, users, caller, asked); !allowed) return allowed.error();
    }
    const auto made = scheduler.execute(asked);
    if (!made) return made.error();
    rpcs::SettleResult result;
    for (const SettlementPayment& payment : *made) {
        result.payments.push_back(
            {payment.result.xid, payment.window, payment.amount, payment.result.outcome, payment.result.text, payment.covers});
        for (const auto& bank : payment.lacking)
            result.payments.back().lacking.push_back(position_of(host.hub().snapshot(), bank, payment.amount.currency));
    }
    wire::to_generated(result, reply);
    cover(host, *reply.mutable_coverage());
    return base::Ok{};
}

}  // namespace indoubt::operators
