// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers for alert rules and notification channels.
#include <sys/resource.h>
#include <unistd.h>

#include <deque>

#include "alerts/rules/codec.h"
#include "base/text.h"
#include "service/alerts/rule_trial.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/grpc/handlers.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {
namespace {

constexpr int trial_behind = 10;  // a nice value: commits and searches take priority

// Reports the progress of the search, and then its result. The worker queues replies, and gRPC sends one at a time.
class TrialStream : public grpc::ServerWriteReactor<v1::TryRuleReply> {
  public:
    TrialStream(Host& host, Worker& worker, const v1::TryRuleRequest& request) : m_host(host), m_request(request) {
        if (!worker.run([this] { answer(); })) Finish(to_status(cluster_stopping()));
    }
    void OnWriteDone(bool ok) override {
        std::unique_lock lock(m_mutex);
        if (!ok) m_gone = true;
        if (!m_replies.empty()) m_replies.pop_front();
        go_on(lock);
    }
    void OnCancel() override { m_gone = true; }
    void OnDone() override { delete this; }

  private:
    void answer() {
        (void)::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), trial_behind);  // The pool then retires this thread.
        const grpc::Status status = m_gone ? grpc::Status::CANCELLED : search();
        std::unique_lock lock(m_mutex);
        m_end = status;
        if (m_replies.empty()) go_on(lock);
    }
    grpc::Status search() {
        auto given = rules::from_message(m_request.rule());
        if (!given) return to_status(given.error());
        if (given->name.empty()) given->name = "trial";
        const auto rule = rules::valid(std::move(given).value());
        if (!rule) return to_status(rule.error());
        TrialLimits limits;
        limits.from_ns = m_request.from_hlc();
        const auto trial = try_rule(
            m_host, *rule, limits,
            [this](double done) {
                v1::TryRuleReply reply;
                reply.set_done(done);
                send(std::move(reply));
            },
            m_gone);
        if (!trial) return to_status(trial.error());
        v1::TryRuleReply reply;
        reply.set_done(1);
        reply.set_complete(true);
        for (const auto& alert : trial->alerts) {
            auto& out = *reply.add_alerts();
            out.set_from_hlc(alert.from_ns);
            out.set_until_hlc(alert.until_ns);
            to_fields(alert.text, out.mutable_text(), out.mutable_text_ids());
        }
        reply.set_count(trial->count);
        reply.set_from_hlc(trial->from_ns);
        reply.set_until_hlc(trial->until_ns);
        reply.set_payments(trial->payments);
        to_fields(trial->missing, reply.mutable_missing(), reply.mutable_missing_ids());
        to_message(trial->complete_until, *reply.mutable_complete_until());
        cover(m_host, *reply.mutable_coverage());
        send(std::move(reply));
        return grpc::Status::OK;
    }
    void send(v1::TryRuleReply&& reply) {
        std::unique_lock lock(m_mutex);
        m_replies.push_back(std::move(reply));
        if (m_replies.size() == 1) go_on(lock);
    }
    // Finish() may end this object on another thread, so it comes last and without the lock.
    void go_on(std::unique_lock<std::mutex>& lock) {
        if (!m_replies.empty() && !m_gone) {
            const v1::TryRuleReply* next = &m_replies.front();
            lock.unlock();
            return StartWrite(next);
        }
        if (!m_end) return m_replies.clear();  // the client is gone; the worker ends the call
        const grpc::Status end = m_gone ? grpc::Status::CANCELLED : *m_end;
        lock.unlock();
        Finish(end);
    }

    Host& m_host;
    const v1::TryRuleRequest m_request;
    std::atomic<bool> m_gone{false};
    std::mutex m_mutex;
    std::deque<v1::TryRuleReply> m_replies;  // the first is being sent
    std::optional<grpc::Status> m_end;
};

}  // namespace

grpc::Status list_rules(Host& host, AlertEvaluator& evaluator, const Caller& caller, v1::ListRulesReply& reply) {
    const auto list = evaluator.list();
    if (!list) return to_status(list.error());
    const auto fill = [](const AlertEvaluator::Standing& one, v1::AlertRuleState& out) {
        rules::to_message(one.rule, *out.mutable_rule());
        out.set_rings(one.since_ns != 0);
        out.set_since_hlc(one.since_ns);
        to_fields(one.reading, out.mutable_says(), out.mutable_says_ids());
    };
    for (const auto& one : list->rules) fill(one, *reply.add_rules());
    for (const auto& one : list->built_in) fill(one, *reply.add_built_in());
    for (const auto& one : list->silences) rules::to_message(one, *reply.add_silences());
    for (const auto& one : list->acknowledgements) rules::to_message(one, *reply.add_acknowledgements());
    rules::ChannelSettings channels = list->channels;
    if (!has(caller.person, Right::act)) channels.webhook = rules::server_of(channels.webhook);
    rules::to_message(channels, *reply.mutable_ways());
    to_fields(list->trouble, reply.mutable_trouble(), reply.mutable_trouble_ids());
    return covered(host, reply);
}

Result<> authorise_webhook(AlertEvaluator& evaluator, const Caller& caller, const v1::SetRuleRequest& request) {
    if (!request.has_ways() || has(caller.person, Right::administer)) return base::Ok{};
    const auto change = rules::channels_change(request);
    if (!change) return change.error();
    const auto current = evaluator.list();
    if (!current) return current.error();
    if (change->smtp)
        return base::Error{
            base::ErrorCode::permission_denied,
            msg("permission denied: changing the SMTP server of a cluster on several hosts requires the administer permission")};
    if (!change->webhook || *change->webhook == current->channels.webhook) return base::Ok{};
    return base::Error{base::ErrorCode::permission_denied,
                       msg("permission denied: changing the webhook of a cluster on several hosts requires the administer permission")};
}

grpc::Status set_rule(Host& host, AlertEvaluator& evaluator, const v1::SetRuleRequest& request, v1::SetRuleReply& reply) {
    const auto by = note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    if (!request.has_rule() && !request.has_ways())
        return to_status(base::invalid_argument(msg("rule: specify a rule or notification channels")));
    if (request.has_rule()) {
        auto given = rules::from_message(request.rule());
        if (!given) return to_status(given.error());
        const auto rule = evaluator.set(std::move(given).value(), *by);
        if (!rule) return to_status(rule.error());
        rules::to_message(*rule, *reply.mutable_rule());
    }
    if (request.has_ways()) {
        const auto change = rules::channels_change(request);
        if (!change) return to_status(change.error());
        const auto channels = evaluator.set(*change, *by);
        if (!channels) return to_status(channels.error());
        rules::to_message(*channels, *reply.mutable_ways());
    }
    return covered(host, reply);
}

grpc::Status remove_rule(Host& host, AlertEvaluator& evaluator, const v1::RemoveRuleRequest& request, v1::RemoveRuleReply& reply) {
    const auto by = note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    if (const auto gone = evaluator.remove(request.name(), *by); !gone) return to_status(gone.error());
    return covered(host, reply);
}

grpc::Status add_silence(Host& host, AlertEvaluator& evaluator, const v1::AddSilenceRequest& request, v1::AddSilenceReply& reply) {
    const auto by = signed_note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    const auto silence = evaluator.add_silence(request.alert(), request.duration_s(), *by);
    if (!silence) return to_status(silence.error());
    rules::to_message(*silence, *reply.mutable_silence());
    return covered(host, reply);
}

grpc::Status remove_silence(Host& host, AlertEvaluator& evaluator, const v1::RemoveSilenceRequest& request, v1::RemoveSilenceReply& reply) {
    const auto by = signed_note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    if (const auto removed = evaluator.remove_silence(request.alert(), *by); !removed) return to_status(removed.error());
    return covered(host, reply);
}

grpc::Status acknowledge_alert(Host& host, AlertEvaluator& evaluator, const v1::AcknowledgeAlertRequest& request,
                               v1::AcknowledgeAlertReply& reply) {
    const auto by = signed_note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    const auto acknowledgement = evaluator.acknowledge(request.alert(), *by);
    if (!acknowledgement) return to_status(acknowledgement.error());
    rules::to_message(*acknowledgement, *reply.mutable_acknowledgement());
    return covered(host, reply);
}

grpc::Status test_channel(Host& host, AlertEvaluator& evaluator, const v1::TestWayRequest& request, v1::TestWayReply& reply) {
    const auto by = note_of(requester_of(request), {});
    if (!by) return to_status(by.error());
    const auto channel = rules::channel_of(request.way());
    if (!channel) return to_status(in_field("way", channel.error()));
    const auto done = evaluator.test(*channel, by->actor);
    if (!done) return to_status(done.error());
    to_fields(*done, reply.mutable_text(), reply.mutable_text_ids());
    return covered(host, reply);
}

grpc::ServerWriteReactor<v1::TryRuleReply>* make_trial_stream(Host& host, Worker& worker, const v1::TryRuleRequest& request) {
    return new TrialStream(host, worker, request);
}

}  // namespace indoubt::operators
