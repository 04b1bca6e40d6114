// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/risk_calls.h"

#include <chrono>
#include <utility>

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "client/api/sources.h"

namespace indoubt::client {
namespace {

constexpr std::chrono::seconds risk_call_timeout{30}, backtest_timeout{300};

base::Error no_risk_control() { return {base::ErrorCode::unimplemented, msg("risk control requires a connection to one running cluster")}; }

Result<RiskRules> risk_rules_from(const Result<v1::RiskRules>& reply) {
    if (!reply) return reply.error();
    RiskRules rules{reply->text(), Text::decoded(reply->incomplete(), reply->incomplete_ids())};
    for (const auto& warning : reply->warnings()) rules.warnings.push_back(Text::decoded(warning.text(), warning.text_ids()));
    return rules;
}

risk::Tally risk_tally_from(const v1::RiskTally& message) {
    risk::Tally tally{message.payments(), message.fraud(), message.good()};
    for (const auto& amount : message.fraud_amounts()) tally.fraud_minor[base::Currency::of(amount.currency())] = amount.minor();
    return tally;
}

class GrpcRisk final : public RiskCalls {
  public:
    explicit GrpcRisk(std::shared_ptr<Target> target) : m_target(std::move(target)) {}

    Result<RiskRules> rules() override {
        return risk_rules_from(m_target->ask(&Stub::GetRiskRules, v1::GetRiskRulesRequest(), risk_call_timeout));
    }
    Result<RiskRules> load(const std::string& text, const By& by, const std::optional<std::string>& replaces, bool allow_weaker) override {
        auto request = signed_by<v1::LoadRiskRulesRequest>(by);
        request.set_text(text);
        request.set_allow_weaker_rules(allow_weaker);
        if (replaces) request.set_replaces(*replaces);
        return risk_rules_from(m_target->ask(&Stub::LoadRiskRules, request, risk_call_timeout));
    }
    Result<risk::Backtest> backtest(const std::string& text, std::int64_t from_ns) override {
        v1::TryRiskRulesRequest request;
        request.set_text(text);
        request.set_from_ns(from_ns);
        const auto reply = m_target->ask(&Stub::TryRiskRules, request, backtest_timeout);
        if (!reply) return reply.error();
        risk::Backtest result{{reply->review(), reply->reject()},
                              {},
                              {},
                              reply->from_ns(),
                              reply->until_ns(),
                              Text::decoded(reply->incomplete(), reply->incomplete_ids())};
        for (const auto& score : reply->scores()) result.scores[score.score()] = risk_tally_from(score.tally());
        for (const auto& one : reply->rules())
            result.rules.push_back({{one.rule().rule(), one.rule().points(), one.rule().shadow()},
                                    risk_tally_from(one.hits()),
                                    one.needed_for(),
                                    one.unknown()});
        return result;
    }
    Result<> mark(const std::variant<Xid, std::string>& payment, events::FraudLabel label, const By& by) override {
        auto request = signed_by<v1::MarkPaymentRequest>(by);
        if (const Xid* xid = std::get_if<Xid>(&payment))
            to_message(*xid, *request.mutable_xid());
        else
            request.set_rejected_key(std::get<std::string>(payment));
        request.set_label(static_cast<v1::FraudLabel>(label));
        const auto reply = m_target->ask(&Stub::MarkPayment, request, risk_call_timeout);
        return reply ? Result<>(base::Ok{}) : reply.error();
    }

  private:
    template <class Request>
    static Request signed_by(const By& by) {
        Request request;
        request.set_actor(by.actor);
        request.set_reason(by.reason);
        request.set_idempotency_key(key_or_fresh(by.idempotency_key, "risk-"));
        return request;
    }

    const std::shared_ptr<Target> m_target;
};

}  // namespace

Result<RiskRules> RiskCalls::rules() { return no_risk_control(); }
Result<RiskRules> RiskCalls::load(const std::string&, const By&, const std::optional<std::string>&, bool) { return no_risk_control(); }
Result<risk::Backtest> RiskCalls::backtest(const std::string&, std::int64_t) { return no_risk_control(); }
Result<> RiskCalls::mark(const std::variant<Xid, std::string>&, events::FraudLabel, const By&) { return no_risk_control(); }

std::unique_ptr<RiskCalls> make_risk_calls(std::shared_ptr<Target> target) { return std::make_unique<GrpcRisk>(std::move(target)); }

RiskCalls& OperatorClient::risk() {
    static RiskCalls none;
    return none;
}

}  // namespace indoubt::client
