// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/type_calls.h"

#include <chrono>
#include <utility>

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "client/api/sources.h"
#include "payments/types/type.h"
#include "wire/codec.h"

namespace indoubt::client {

namespace {

using namespace std::chrono_literals;
constexpr auto type_question_most = 10s;
constexpr auto type_act_most = 20s;

class GrpcTypes final : public TypeCalls {
  public:
    explicit GrpcTypes(std::shared_ptr<Target> target) : m_target(std::move(target)) {}

    Result<std::vector<PaymentType>> fitting(const std::string& filter) override {
        v1::ListTypesRequest request;
        request.set_filter(filter);
        const auto reply = m_target->ask(&Stub::ListTypes, request, type_question_most);
        if (!reply) return reply.error();
        return types_of(*reply);
    }
    Result<std::vector<PaymentType>> load(const std::string& text, const By& by) override {
        v1::LoadTypesRequest request;
        request.set_text(text);
        request.set_actor(by.actor);
        request.set_reason(by.reason);
        request.set_idempotency_key(by.idempotency_key);
        const auto reply = m_target->ask(&Stub::LoadTypes, request, type_act_most);
        if (!reply) return reply.error();
        return types_of(*reply);
    }
    Result<std::vector<ChainedPayment>> chain(const Xid& xid) override {
        v1::GetFollowUpsRequest request;
        to_message(xid, *request.mutable_xid());
        const auto reply = m_target->ask(&Stub::GetFollowUps, request, type_question_most);
        if (!reply) return reply.error();
        std::vector<ChainedPayment> chain;
        for (const auto& one : reply->payments()) {
            auto id = from_message(one.xid());
            if (!id) return id.error();
            auto payment = wire::decode_payment(one.payment().SerializeAsString());
            if (!payment) return payment.error();
            chain.push_back({*id,
                             std::make_shared<const events::Payment>(std::move(payment).value()),
                             static_cast<events::Outcome>(one.outcome()),
                             one.left_minor(),
                             one.next_key(),
                             {one.types().begin(), one.types().end()}});
        }
        return chain;
    }

  private:
    template <class Reply>
    static std::vector<PaymentType> types_of(const Reply& reply) {
        std::vector<PaymentType> types;
        for (const auto& one : reply.types())
            types.push_back({one.name(),
                             one.line(),
                             {one.after().begin(), one.after().end()},
                             one.asks_payer(),
                             one.asks_payee(),
                             one.asks_amount(),
                             one.loaded()});
        return types;
    }
    const std::shared_ptr<Target> m_target;
};

class NoTypes final : public TypeCalls {
  public:
    Result<std::vector<PaymentType>> fitting(const std::string&) override { return none(); }
    Result<std::vector<PaymentType>> load(const std::string&, const By&) override { return none(); }
    Result<std::vector<ChainedPayment>> chain(const Xid&) override { return none(); }

  private:
    static base::Error none() { return {base::ErrorCode::unimplemented, msg("payment types require a running cluster")}; }
};

}  // namespace

std::int64_t left_of(const std::vector<ChainedPayment>& chain) {
    std::int64_t left = 0;
    for (const ChainedPayment& one : chain)
        if (types::stays_paid(*chain.front().payment, *one.payment)) left += one.left_minor;
    return left;
}

std::unique_ptr<TypeCalls> make_type_calls(std::shared_ptr<Target> target) { return std::make_unique<GrpcTypes>(std::move(target)); }

TypeCalls& RuleCalls::types() {
    static NoTypes none;  // it has no state
    return none;
}

}  // namespace indoubt::client
