// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/rule_calls.h"

#include <chrono>
#include <utility>

#include "alerts/rules/built_in.h"
#include "alerts/rules/codec.h"
#include "client/api/channel.h"
#include "client/api/convert.h"
#include "client/api/sources.h"

namespace indoubt::client {
namespace {
using namespace std::chrono_literals;
constexpr auto rule_question_most = 10s;
constexpr auto rule_act_most = 20s;
constexpr auto channel_timeout = 60s;  // a webhook has 10 seconds to answer, and others may be tried before
constexpr auto trial_most = 10min;     // the service ends it sooner
constexpr auto causes_most = 60s;      // the reply is large with hundreds of thousands of payments

view::Cause cause_from(const v1::Cause& message) {
    using Kind = view::Cause::Kind;
    view::Cause cause;
    for (auto kind = Kind::node_down; kind <= Kind::rule; kind = static_cast<Kind>(static_cast<int>(kind) + 1))
        if (view::word(kind) == message.kind()) cause.kind = kind;
    if (const auto node = base::NodeId::parse(message.node())) cause.node = *node;
    if (const auto peer = base::NodeId::parse(message.peer())) cause.peer = *peer;
    cause.bidirectional = message.both_ways();
    cause.late = message.late();
    cause.since_hlc = message.since_hlc();
    cause.repaired_hlc = message.mended_hlc();
    cause.leaves_hlc = message.leaves_hlc();
    cause.in_time = message.in_time();
    for (const auto& held : message.held()) cause.held_minor[base::Currency::of(held.currency())] = held.minor();
    cause.first_due_ns = message.first_due_ns();
    cause.rule = message.rule();
    cause.said = Text::decoded(message.said(), message.said_ids());
    cause.filter = message.filter();
    return cause;
}

class GrpcRules final : public RuleCalls {
  public:
    explicit GrpcRules(std::shared_ptr<Target> target) : m_target(std::move(target)) {}

    Result<RuleList> list() override {
        const auto reply = m_target->ask(&Stub::ListRules, v1::ListRulesRequest(), rule_question_most);
        if (!reply) return reply.error();
        RuleList list;
        for (const auto& [from, to] : {std::pair(&reply->rules(), &list.rules), std::pair(&reply->built_in(), &list.built_in)})
            for (const auto& one : *from) {
                auto rule = rules::from_message(one.rule());
                if (!rule) return rule.error();
                to->push_back({std::move(rule).value(), one.since_hlc(), Text::decoded(one.says(), one.says_ids())});
            }
        for (const auto& one : reply->silences()) list.silences.push_back(rules::from_message(one));
        for (const auto& one : reply->acknowledgements()) list.acknowledgements.push_back(rules::from_message(one));
        list.channels = rules::from_message(reply->ways());
        list.trouble = Text::decoded(reply->trouble(), reply->trouble_ids());
        list.coverage = from_message(reply->coverage());
        return list;
    }
    Result<rules::Rule> set(const rules::Rule& rule, const By& by) override {
        v1::SetRuleRequest request;
        rules::to_message(rule, *request.mutable_rule());
        const auto reply = set(request, by);
        if (!reply) return reply.error();
        return rules::from_message(reply->rule());
    }
    Result<rules::ChannelSettings> set(const rules::ChannelsChange& channels, const By& by) override {
        v1::SetRuleRequest request;
        rules::to_message(channels, request);
        const auto reply = set(request, by);
        if (!reply) return reply.error();
        return rules::from_message(reply->ways());
    }
    Result<> remove(const std::string& name, const By& by) override {
        v1::RemoveRuleRequest request;
        request.set_name(name);
        request.set_reason(by.reason);
        sign(request, by);
        const auto reply = m_target->ask(&Stub::RemoveRule, request, rule_act_most);
        return reply ? Result<>(base::Ok{}) : reply.error();
    }
    Result<rules::Silence> add_silence(const std::string& alert, std::int64_t duration_s, const By& by) override {
        auto request = alert_request<v1::AddSilenceRequest>(alert, by);
        request.set_duration_s(duration_s);
        const auto reply = m_target->ask(&Stub::AddSilence, request, rule_act_most);
        if (!reply) return reply.error();
        return rules::from_message(reply->silence());
    }
    Result<> remove_silence(const std::string& alert, const By& by) override {
        const auto reply = m_target->ask(&Stub::RemoveSilence, alert_request<v1::RemoveSilenceRequest>(alert, by), rule_act_most);
        return reply ? Result<>(base::Ok{}) : reply.error();
    }
    Result<rules::Acknowledgement> acknowledge(const std::string& alert, const By& by) override {
        const auto reply = m_target->ask(&Stub::AcknowledgeAlert, alert_request<v1::AcknowledgeAlertRequest>(alert, by), rule_act_most);
        if (!reply) return reply.error();
        return rules::from_message(reply->acknowledgement());
    }
    Result<RuleTrial> attempt(const rules::Rule& rule, std::int64_t from_hlc, const std::function<void(double)>& progress,
                              std::stop_token stop) override {
        v1::TryRuleRequest request;
        rules::to_message(rule, *request.mutable_rule());
        request.set_from_hlc(from_hlc);
        RuleTrial trial;
        const auto take = [&](const v1::TryRuleReply& reply) -> Result<> {
            if (progress) progress(reply.done());
            if (!reply.complete()) return base::Ok{};
            for (const auto& alert : reply.alerts()) trial.alerts.push_back({alert.from_hlc(), alert.until_hlc(), text_of(alert)});
            trial.count = reply.count();
            trial.from_hlc = reply.from_hlc();
            trial.until_hlc = reply.until_hlc();
            trial.payments = reply.payments();
            trial.missing = missing_of(reply);
            trial.complete_until = from_message(reply.complete_until());
            trial.coverage = from_message(reply.coverage());
            return base::Ok{};
        };
        if (auto done = m_target->read(&Stub::TryRule, request, trial_most, take, stop); !done) return done.error();
        return trial;
    }
    Result<Text> test(rules::ChannelKind channel, const By& by) override {
        v1::TestWayRequest request;
        request.set_way(std::string(rules::word(channel)));
        sign(request, by);
        const auto reply = m_target->ask(&Stub::TestWay, request, channel_timeout);
        if (!reply) return reply.error();
        return text_of(*reply);
    }
    Result<WhatIsWrong> what_is_wrong() override {
        v1::ListCausesRequest request;
        request.set_evidence(true);
        WhatIsWrong wrong;
        std::string last;
        const auto take = [&](const v1::ListCausesReply& reply) -> Result<> {
            for (const auto& part : reply.causes()) {
                if (std::exchange(last, part.id()) != part.id() || wrong.causes.empty()) wrong.causes.push_back(cause_from(part));
                if (auto read = read_all(part.payments(), wrong.causes.back().payments); !read) return read;
            }
            if (!reply.has_events()) return base::Ok{};
            const auto events = events_of(reply.events());
            if (!events) return events.error();
            for (const auto& event : *events) wrong.known.fold(event);
            return base::Ok{};
        };
        if (auto done = m_target->read(&Stub::ListCauses, request, causes_most, take); !done) return done.error();
        return wrong;
    }

  private:
    template <class Request>
    static void sign(Request& request, const By& by) {
        request.set_actor(by.actor);
        request.set_idempotency_key(key_or_fresh(by.idempotency_key, "rule-"));
    }
    template <class Request>
    static Request alert_request(const std::string& alert, const By& by) {
        Request request;
        request.set_alert(alert);
        request.set_reason(by.reason);
        sign(request, by);
        return request;
    }
    Result<v1::SetRuleReply> set(v1::SetRuleRequest& request, const By& by) {
        request.set_reason(by.reason);
        sign(request, by);
        return m_target->ask(&Stub::SetRule, request, rule_act_most);
    }
    const std::shared_ptr<Target> m_target;
};

// A simulation or the dry run of an import has no alert rules.
class NoRules final : public RuleCalls {
  public:
    Result<RuleList> list() override { return none(); }
    Result<rules::Rule> set(const rules::Rule&, const By&) override { return none(); }
    Result<rules::ChannelSettings> set(const rules::ChannelsChange&, const By&) override { return none(); }
    Result<> remove(const std::string&, const By&) override { return none(); }
    Result<rules::Silence> add_silence(const std::string&, std::int64_t, const By&) override { return none(); }
    Result<> remove_silence(const std::string&, const By&) override { return none(); }
    Result<rules::Acknowledgement> acknowledge(const std::string&, const By&) override { return none(); }
    Result<RuleTrial> attempt(const rules::Rule&, std::int64_t, const std::function<void(double)>&, std::stop_token) override {
        return none();
    }
    Result<Text> test(rules::ChannelKind, const By&) override { return none(); }

  private:
    static base::Error none() { return {base::ErrorCode::unimplemented, msg("alert rules require a running cluster")}; }
};

}  // namespace

rules::Severity RuleList::severity_of(const view::Cause& cause) const {
    for (const RuleState& state : rules)
        if (state.rule.name == cause.rule) return state.rule.severity;
    return rules::severity_of(cause);
}

const rules::Silence* RuleList::silence_of(const view::Cause& cause) const {
    return rules::last_silence(silences, rules::alert_name(cause));
}

const rules::Acknowledgement* RuleList::acknowledgement_of(const view::Cause& cause) const {
    const std::string place = cause.place();
    for (const rules::Acknowledgement& one : acknowledgements)
        if (one.cause == place && cause.since_hlc <= one.at_ns) return &one;
    return nullptr;
}

std::unique_ptr<RuleCalls> make_rule_calls(std::shared_ptr<Target> target) { return std::make_unique<GrpcRules>(std::move(target)); }

RuleCalls& OperatorClient::rules() {
    static NoRules none;  // it has no state
    return none;
}

}  // namespace indoubt::client
