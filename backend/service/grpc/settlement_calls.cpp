// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers of GetPositions and Settle.
#include "base/text.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/grpc/handlers.h"
#include "service/host/act_parts.h"
#include "service/settlement/positions.h"

namespace indoubt::operators {
namespace {

constexpr bool same_number(SettlementOrder::Action action, v1::SettlementAction message) { return static_cast<int>(action) == message; }
static_assert([] {
    using enum SettlementOrder::Action;
    return same_number(set_agent, v1::SETTLEMENT_ACTION_AGENT) && same_number(fund, v1::SETTLEMENT_ACTION_FUND) &&
           same_number(set_cap, v1::SETTLEMENT_ACTION_CAP) && same_number(close_window, v1::SETTLEMENT_ACTION_CLOSE_WINDOW) &&
           same_number(settle, v1::SETTLEMENT_ACTION_SETTLE) && same_number(set_credit_line, v1::SETTLEMENT_ACTION_CREDIT) &&
           same_number(pay_guarantee, v1::SETTLEMENT_ACTION_GUARANTEE) && same_number(repay_guarantee, v1::SettlementAction_MAX);
}());

void fill_position(const BankPosition& position, v1::BankPosition& out) {
    const clearing::BankStanding& bank = position.standing;
    out.set_bank(bank.bank.name());
    out.set_title(position.title);
    out.set_owes_minor(bank.owes_minor);
    out.set_due_minor(bank.due_minor);
    out.set_may_owe_minor(bank.may_owe_minor);
    out.set_may_get_minor(bank.may_get_minor);
    if (bank.money_minor) out.set_money_minor(*bank.money_minor);
    out.set_cap_minor(position.cap_minor);
    out.set_credit_minor(bank.credit_minor);
    out.set_lacks_minor(bank.lacks_minor());
    out.set_owes_fund_minor(bank.owes_fund_minor);
}

}  // namespace

grpc::Status get_positions(Host& host, const v1::GetPositionsRequest& request, v1::GetPositionsReply& reply) {
    const auto positions = current_positions(host, request.filter());
    if (!positions) return to_status(positions.error());
    if (!positions->agent.empty()) reply.set_agent(positions->agent.name());
    for (const CurrencyPositions& one : positions->currencies) {
        auto& out = *reply.add_currencies();
        out.set_currency(one.currency.code());
        out.set_state(one.state);
        out.set_guarantee_minor(one.guarantee_minor);
        for (const BankPosition& bank : one.banks) fill_position(bank, *out.add_banks());
        for (const clearing::Window& window : one.windows) {
            auto& listed = *out.add_windows();
            listed.set_number(window.number);
            listed.set_due_minor(window.due_minor);
            listed.set_closed_hlc(window.closed_hlc);
            listed.set_settled_hlc(window.settled_hlc);
        }
        for (const clearing::Flow& flow : one.flows) {
            auto& listed = *out.add_flows();
            listed.set_from(flow.from.name());
            listed.set_to(flow.to.name());
            listed.set_minor(flow.minor);
        }
    }
    return covered(host, reply);
}

grpc::Status order_settlement(Host& host, SettlementScheduler& scheduler, const v1::SettleRequest& request, v1::SettleReply& reply) {
    const auto note = note_of(requester_of(request), msg("set up settlement"));
    if (!note) return to_status(note.error());
    if (!v1::SettlementAction_IsValid(request.action()) || request.action() == v1::SETTLEMENT_ACTION_UNSPECIFIED)
        return to_status(base::invalid_argument(msg("action: must be agent, fund, cap, close window, settle, credit, guarantee or repay")));
    SettlementOrder asked{.action = static_cast<SettlementOrder::Action>(request.action()),
                          .currency = request.amount().currency(),
                          .cover = request.cover(),
                          .actor = request.actor(),
                          .note = *note};
    if (request.has_amount()) asked.amount_minor = request.amount().minor();
    if (asked.needs_bank()) {
        const auto bank = node_named(request.bank(), "bank");
        if (!bank) return to_status(bank.error());
        asked.bank = *bank;
    }
    const auto made = scheduler.execute(asked);
    if (!made) return to_status(made.error());
    for (const SettlementPayment& payment : *made) {
        auto& out = *reply.add_payments();
        to_message(payment.result.xid, *out.mutable_xid());
        out.set_outcome(static_cast<v1::Outcome>(payment.result.outcome));
        to_fields(payment.result.text, out.mutable_text(), out.mutable_text_ids());
        to_message(payment.amount, *out.mutable_amount());
        out.set_window(payment.window);
        out.set_covers(payment.covers);
        for (const auto& bank : payment.lacking)
            fill_position(position_of(host.hub().snapshot(), bank, payment.amount.currency), *out.add_lacking());
    }
    return covered(host, reply);
}

}  // namespace indoubt::operators
