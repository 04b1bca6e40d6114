// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/settlement_calls.h"

#include "events/clearing_leg.h"
#include "payments/clearing/bank_filter.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/host/act_parts.h"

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

void fill_position(const clearing::BankStanding& bank, base::Currency currency, const view::View& view, v1::BankPosition& out) {
    out.set_bank(bank.bank.name());
    if (const auto* node = view.node(bank.bank)) out.set_title(node->title);
    out.set_owes_minor(bank.owes_minor);
    out.set_due_minor(bank.due_minor);
    out.set_may_owe_minor(bank.may_owe_minor);
    out.set_may_get_minor(bank.may_get_minor);
    if (bank.money_minor) out.set_money_minor(*bank.money_minor);
    if (const auto row = view.account(bank.bank, events::clearing_account(bank.bank, currency))) out.set_cap_minor(row->ceiling_minor);
    out.set_credit_minor(bank.credit_minor);
    out.set_lacks_minor(bank.lacks_minor());
    out.set_owes_fund_minor(bank.owes_fund_minor);
}

std::string settlement_state(const clearing::Standing& standing) {
    if (!standing.due().empty()) return standing.short_of_money().empty() ? "due" : "short";
    return standing.not_yet_due().empty() ? "settled" : "open";
}

}  // namespace

grpc::Status get_positions(Host& host, const v1::GetPositionsRequest& request, v1::GetPositionsReply& reply) {
    const auto filter = view::RowFilter::parse(request.filter(), view::RowsOf::positions);
    if (!filter) return to_status(filter.error());
    host.hub().catch_up();
    const auto view = host.hub().with_view([](const view::View& now) { return now; });
    const NodeId agent = clearing::agent_of(view);
    if (!agent.empty()) reply.set_agent(agent.name());
    for (const base::Currency currency : clearing::cleared(view)) {
        const auto standing = clearing::standing_of(view, currency);
        if (!standing) continue;
        std::set<NodeId> fitting;
        for (const auto& bank : standing->banks)
            if (clearing::bank_fits(*filter, bank, currency, view)) fitting.insert(bank.bank);
        if (fitting.empty()) continue;
        auto& out = *reply.add_currencies();
        out.set_currency(currency.code());
        out.set_state(settlement_state(*standing));
        out.set_guarantee_minor(standing->guarantee_minor);
        for (const auto& bank : standing->banks)
            if (fitting.contains(bank.bank)) fill_position(bank, currency, view, *out.add_banks());
        const auto closed = closed_windows(host, agent, currency);
        for (auto window = closed.rbegin(); window != closed.rend(); ++window) {
            if (static_cast<std::size_t>(out.windows_size()) == windows_listed) break;
            auto& listed = *out.add_windows();
            listed.set_number(window->number);
            listed.set_due_minor(window->due_minor);
            listed.set_closed_hlc(window->closed_hlc);
            listed.set_settled_hlc(window->settled_hlc);
        }
        for (const auto& flow : clearing::open_flows(view, *standing, closed)) {
            if (!fitting.contains(flow.from) && !fitting.contains(flow.to)) continue;
            auto& listed = *out.add_flows();
            listed.set_from(flow.from.name());
            listed.set_to(flow.to.name());
            listed.set_minor(flow.minor);
        }
    }
    cover(host, *reply.mutable_coverage());
    return grpc::Status::OK;
}

grpc::Status order_settlement(Host& host, SettlementScheduler& scheduler, const v1::SettleRequest& request, v1::SettleReply& reply) {
    const auto note = note_of(requester_of(request), "set up settlement");
    if (!note) return to_status(note.error());
    if (!v1::SettlementAction_IsValid(request.action()) || request.action() == v1::SETTLEMENT_ACTION_UNSPECIFIED)
        return to_status(base::invalid_argument("action: one of agent, fund, cap, close window, settle, credit, guarantee, repay"));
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
        out.set_text(payment.result.text);
        out.mutable_amount()->set_minor(payment.amount.minor);
        out.mutable_amount()->set_currency(payment.amount.currency.code());
        out.set_window(payment.window);
        out.set_covers(payment.covers);
        for (const auto& bank : payment.lacking)
            host.hub().with_view([&](const view::View& view) { fill_position(bank, payment.amount.currency, view, *out.add_lacking()); });
    }
    cover(host, *reply.mutable_coverage());
    return grpc::Status::OK;
}

}  // namespace indoubt::operators
