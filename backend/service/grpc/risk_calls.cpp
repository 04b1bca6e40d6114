// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/risk_calls.h"

#include "service/convert/convert.h"
#include "service/host/act_parts.h"
#include "service/payments/risk_history.h"

namespace indoubt::operators {
namespace {

void set_risk_tally(const risk::Tally& tally, v1::RiskTally& out) {
    out.set_payments(tally.payments);
    out.set_fraud(tally.fraud);
    out.set_good(tally.good);
    for (const auto& [currency, minor] : tally.fraud_minor) {
        auto& amount = *out.add_fraud_amounts();
        amount.set_minor(minor);
        amount.set_currency(currency.code());
    }
}

}  // namespace

grpc::Status get_risk_rules(RiskControl& control, v1::RiskRules& reply) {
    const auto status = control.status();
    if (!status) return to_status(status.error());
    reply.set_text(status->text);
    reply.set_incomplete(status->incomplete.english());
    reply.set_incomplete_ids(std::string(status->incomplete.ids()));
    for (const Text& warning : status->warnings) {
        auto& out = *reply.add_warnings();
        out.set_text(warning.english());
        out.set_text_ids(std::string(warning.ids()));
    }
    return grpc::Status::OK;
}

grpc::Status load_risk_rules(RiskControl& control, const v1::LoadRiskRulesRequest& request, v1::RiskRules& reply) {
    auto by = note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    const auto replaces = request.has_replaces() ? std::optional(request.replaces()) : std::nullopt;
    if (const auto loaded = control.load(request.text(), replaces, std::move(by).value(), request.allow_weaker_rules()); !loaded)
        return to_status(loaded.error());
    return get_risk_rules(control, reply);
}

grpc::Status try_risk_rules(Host& host, const v1::TryRiskRulesRequest& request, v1::TryRiskRulesReply& reply,
                            const std::function<bool()>& cancelled) {
    const auto rules = risk::read_rules(request.text());
    if (!rules) return to_status(rules.error());
    const auto result = backtest_history(host, *rules, request.from_ns(), cancelled);
    if (!result) return to_status(result.error());
    reply.set_review(result->thresholds.review);
    reply.set_reject(result->thresholds.reject);
    for (const auto& [score, tally] : result->scores) {
        auto& out = *reply.add_scores();
        out.set_score(score);
        set_risk_tally(tally, *out.mutable_tally());
    }
    for (const risk::RuleResult& one : result->rules) {
        auto& out = *reply.add_rules();
        out.mutable_rule()->set_rule(one.rule.rule);
        out.mutable_rule()->set_points(one.rule.points);
        out.mutable_rule()->set_shadow(one.rule.shadow);
        set_risk_tally(one.hits, *out.mutable_hits());
        out.set_needed_for(one.needed_for);
        out.set_unknown(one.unknown);
    }
    reply.set_from_ns(result->from_ns);
    reply.set_until_ns(result->until_ns);
    reply.set_incomplete(result->incomplete.english());
    reply.set_incomplete_ids(std::string(result->incomplete.ids()));
    return grpc::Status::OK;
}

Result<> mark_payment(Host& host, RiskControl& control, const v1::MarkPaymentRequest& request) {
    if (request.label() != v1::FRAUD_LABEL_FRAUD && request.label() != v1::FRAUD_LABEL_GOOD)
        return base::invalid_argument(msg("label: must be fraud or good"));
    const auto by = signed_note_of(requester_of(request), {});
    if (!by) return by.error();
    const auto label = static_cast<events::FraudLabel>(request.label());
    if (!request.rejected_key().empty()) {
        if (request.has_xid()) return base::invalid_argument(msg("rejected_key: cannot be combined with an XID"));
        return control.mark_rejected(request.rejected_key(), label, *by);
    }
    const auto xid = own_xid(host, request.xid());
    if (!xid) return xid.error();
    return control.mark(*xid, label, *by);
}

}  // namespace indoubt::operators
