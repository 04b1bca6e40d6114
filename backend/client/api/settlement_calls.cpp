// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/settlement_calls.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "client/api/sources.h"

namespace indoubt::client {
namespace {
using namespace std::chrono_literals;
constexpr auto positions_most = 20s;
constexpr auto settle_most = 130s;  // a payment for each currency, and one may wait for a node

NodeId node_from(const std::string& name) {
    const auto node = NodeId::parse(name);
    return node ? *node : NodeId();
}

BankPosition position_from(const v1::BankPosition& message) {
    BankPosition bank;
    bank.bank = node_from(message.bank());
    bank.title = message.title();
    bank.owes_minor = message.owes_minor();
    bank.due_minor = message.due_minor();
    bank.may_owe_minor = message.may_owe_minor();
    bank.may_get_minor = message.may_get_minor();
    if (message.has_money_minor()) bank.money_minor = message.money_minor();
    bank.cap_minor = message.cap_minor();
    bank.credit_minor = message.credit_minor();
    // Counted here, for an older cluster does not say it.
    bank.lacks_minor = std::max<std::int64_t>(bank.due_minor - std::max<std::int64_t>(message.money_minor() + bank.credit_minor, 0), 0);
    bank.owes_fund_minor = message.owes_fund_minor();
    return bank;
}

CurrencyPositions positions_from(const v1::CurrencyPositions& message) {
    CurrencyPositions one;
    one.currency = base::Currency::of(message.currency());
    one.state = message.state();
    one.guarantee_minor = message.guarantee_minor();
    for (const auto& bank : message.banks()) one.banks.push_back(position_from(bank));
    for (const auto& flow : message.flows()) one.flows.push_back({node_from(flow.from()), node_from(flow.to()), flow.minor()});
    for (const auto& window : message.windows())
        one.windows.push_back({window.number(), window.due_minor(), window.closed_hlc(), window.settled_hlc()});
    return one;
}

class GrpcSettlement final : public SettlementCalls {
  public:
    explicit GrpcSettlement(std::shared_ptr<Target> target) : m_target(std::move(target)) {}

    Result<PositionList> positions_of(const std::string& filter) override {
        v1::GetPositionsRequest request;
        request.set_filter(filter);
        const auto reply = m_target->ask(&Stub::GetPositions, request, positions_most);
        if (!reply) return reply.error();
        PositionList list;
        list.agent = node_from(reply->agent());
        for (const auto& one : reply->currencies()) list.currencies.push_back(positions_from(one));
        list.coverage = from_message(reply->coverage());
        return list;
    }
    Result<SettleResult> settle(const SettleOrder& order) override {
        v1::SettleRequest request;
        request.set_action(static_cast<v1::SettlementAction>(order.action));
        request.set_bank(order.bank.name());
        if (!order.amount.currency.empty()) {
            request.mutable_amount()->set_minor(order.amount.minor);
            request.mutable_amount()->set_currency(order.amount.currency.code());
        }
        request.set_cover(order.cover);
        request.set_actor(order.actor);
        request.set_reason(order.reason);
        request.set_idempotency_key(key_or_fresh(order.idempotency_key, ""));
        const auto reply = m_target->ask(&Stub::Settle, request, settle_most);
        if (!reply) return reply.error();
        SettleResult result;
        for (const auto& message : reply->payments()) {
            SettlementPayment payment;
            if (const auto xid = from_message(message.xid())) payment.xid = *xid;
            payment.window = message.window();
            payment.amount = {message.amount().minor(), base::Currency::of(message.amount().currency())};
            payment.outcome = static_cast<events::Outcome>(message.outcome());
            payment.text = text_of(message);
            payment.covers = message.covers();
            for (const auto& bank : message.lacking()) payment.lacking.push_back(position_from(bank));
            result.payments.push_back(std::move(payment));
        }
        result.coverage = from_message(reply->coverage());
        return result;
    }

  private:
    const std::shared_ptr<Target> m_target;
};

}  // namespace

std::unique_ptr<SettlementCalls> make_settlement_calls(std::shared_ptr<Target> target) {
    return std::make_unique<GrpcSettlement>(std::move(target));
}

SettlementCalls& OperatorClient::settlement() {
    static SettlementCalls none;  // it has no state
    return none;
}

}  // namespace indoubt::client
