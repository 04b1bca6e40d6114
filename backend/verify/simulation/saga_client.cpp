// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the saga's machine to a simulated cluster, through a queue that loses nothing. Each step is a payment at one bank.
#include <algorithm>
#include <map>

#include "verify/simulation/client.h"

namespace indoubt::simulation {

namespace {

Text saga_stage_text(SagaStage stage) {
    switch (stage) {
        case SagaStage::debit:
        case SagaStage::credit:
        case SagaStage::refund:
            return base::verbatim(stage == SagaStage::debit ? "DEBIT" : stage == SagaStage::credit ? "CREDIT" : "REFUND");
        case SagaStage::idle:
            return msg("not started");
        case SagaStage::paid:
            return msg("paid");
        case SagaStage::rejected:
            return msg("rejected");
        case SagaStage::refunded:
            return msg("refunded");
        case SagaStage::stranded:
            break;
    }
    return msg("stranded");
}

ClientLine saga_message_line(SagaMessage message) {
    const Text step = saga_stage_text(message.step);
    if (message.is_request()) return {msg("request %1", step)};
    if (message.kind == SagaMessage::Kind::committed) return {msg("%1: %2", step, msg("committed")), ClientTone::good};
    return {msg("%1: %2", step, msg("rejected")), ClientTone::bad};
}

class SagaClient final : public Client {
  public:
    SagaClient(const ScenarioPlan& plan, World& world) : Client(plan, world), m_variant(*plan.client->saga) {}

    std::vector<OfferedMove> offered() const override {
        const Text step = saga_stage_text(m_saga.stage);
        std::vector<OfferedMove> offers;
        const auto add = [&](ClientAction action, Text label, Text description, SagaMessage message = {}) {
            const bool repeats = std::ranges::contains(offers, client_move(action, message), &OfferedMove::move);
            if (!repeats && m_saga.after(m_variant, action, message))
                offers.push_back(offer(action, std::move(label), std::move(description), message));
        };
        for (const Queued& queued : deliverable())
            add(ClientAction::deliver, msg("Deliver %1", saga_message_line(queued.message).text), arrival(queued.message), queued.message);
        add(ClientAction::send, msg("Send %1", step), msg("The saga sends its request %1 to the queue.", step));
        add(ClientAction::start, msg("Start the saga"), msg("The saga starts, and stores DEBIT as its step."));
        const auto timed_out = m_saga.after(m_variant, ClientAction::timeout);
        add(ClientAction::timeout, msg("Time out"),
            timed_out && timed_out->stage != m_saga.stage
                ? msg("The saga times out, takes that for a rejection, and stores REFUND as its step.")
                : msg("The saga times out, and prepares to send %1 again.", step));
        for (const Queued& queued : deliverable())
            add(ClientAction::duplicate, msg("Duplicate %1", saga_message_line(queued.message).text),
                msg("%1 A copy stays in the queue.", arrival(queued.message)), queued.message);
        add(ClientAction::crash, msg("Crash"), msg("The saga crashes."));
        add(ClientAction::restart, msg("Restart"), msg("The saga restarts and reads its stored step."));
        return offers;
    }

    void perform(const PlannedMove& move) override {
        using enum ClientEvent::Kind;
        const Saga before = m_saga;
        const auto next = before.after(m_variant, move.action, move.queued);
        INDOUBT_CHECK(next.has_value(), "only an offered move is made");
        m_saga = next.value_or(before);
        if (move.action == ClientAction::send) enqueue({before.stage});
        if (move.action == ClientAction::deliver || move.action == ClientAction::duplicate) deliver(move);
        if (move.action == ClientAction::timeout) m_events.push_back({timeout, client_node, {msg("timeout")}});
        if (move.action == ClientAction::crash) m_events.push_back({crash, client_node, {msg("crashes")}});
        if (move.action == ClientAction::restart) m_events.push_back({restart, client_node, {msg("restarts")}});
        if (m_saga.stage != before.stage) m_events.push_back({write, client_node, {msg("stores: %1", saga_stage_text(m_saga.stage))}});
    }

    // As in the event feed, a queued request is answered once the record of its end is on the coordinator's disk.
    void observe() override {
        const std::uint64_t durable_lsn = m_world.disk(m_world.coordinator()).durable_lsn();
        for (; m_read < m_world.trace().size(); ++m_read) read(m_world.trace()[m_read], durable_lsn);
        while (!m_unsynced_ends.empty() && m_unsynced_ends.begin()->first <= durable_lsn)
            enqueue(m_unsynced_ends.extract(m_unsynced_ends.begin()).mapped());
    }

    NodeSituation lane() const override {
        NodeSituation lane = empty_lane();
        lane.up = m_saga.up;
        const Text stage = saga_stage_text(m_saga.stage);
        lane.status.push_back({m_variant == SagaVariant::correct ? msg("Saga") : msg("Faulty saga")});
        if (is_step(m_saga.stage)) {
            lane.status.push_back(
                {m_saga.duty == Saga::Duty::wait ? msg("waits for %1", stage) : msg("step %1", stage), ClientTone::pending});
        } else {
            const bool is_stranded = m_saga.stage == SagaStage::stranded;
            lane.status.push_back({stage, is_stranded                       ? ClientTone::bad
                                          : m_saga.stage == SagaStage::idle ? ClientTone::plain
                                                                            : ClientTone::good});
            if (is_stranded) lane.status.push_back({base::term(events::word(m_refund_refusal)), ClientTone::bad});
        }
        if (const Text transit = money_in_transit(); !transit.empty()) lane.status.push_back({transit, ClientTone::pending});
        return lane;
    }

    Text money_in_transit() const override {
        const bool in_transit = m_posted.debit && !m_posted.credit && !m_posted.refund;
        return in_transit ? msg("%1 in transit", amount_words(m_plan.payments.front()->amount.minor)) : Text();
    }

    std::string state() const override { return std::string(saga_stage_names.at(std::to_underlying(m_saga.stage))); }

    std::vector<checks::CheckResult> invariants(bool at_rest) const override {
        const bool has_started = m_saga.stage != SagaStage::idle, must_be_final = has_started && at_rest && m_saga.up;
        return {
            verdict(saga_result_invariant, has_started, wrong_saga_result(m_saga.stage, m_booked)),
            verdict(saga_end_invariant, must_be_final,
                    must_be_final && is_step(m_saga.stage) ? msg("the saga stays at its step %1 for ever", saga_stage_text(m_saga.stage))
                                                           : Text())};
    }

  private:
    struct Queued {
        SagaMessage message;
        std::size_t number = 0;
    };

    std::vector<Queued> deliverable() const {
        std::vector<Queued> found = m_queue;
        if (!m_world.running(m_world.coordinator())) std::erase_if(found, [](const Queued& queued) { return queued.message.is_request(); });
        return found;
    }

    Text arrival(SagaMessage message) const {
        const Text step = saga_stage_text(message.step);
        if (message.is_request()) return msg("Coordinator %1 receives the request %2.", m_world.coordinator().name(), step);
        if (message.step != m_saga.stage) return msg("The saga ignores an answer about %1, because that is no longer its step.", step);
        return message.kind == SagaMessage::Kind::committed ? msg("The saga learns that %1 has committed.", step)
                                                            : msg("The saga learns that %1 was rejected.", step);
    }

    void enqueue(SagaMessage message) {
        m_queue.push_back({message, ++m_messages});
        const NodeId coordinator = m_world.coordinator();
        m_events.push_back({ClientEvent::Kind::send, message.is_request() ? client_node : coordinator, saga_message_line(message),
                            m_messages, message.is_request() ? coordinator : client_node});
    }

    void deliver(const PlannedMove& move) {
        const auto found = std::ranges::find(m_queue, move.queued, &Queued::message);
        const Queued queued = *found;
        m_queue.erase(found);
        const bool keeps_copy = move.action == ClientAction::duplicate;
        if (keeps_copy) m_queue.push_back(queued);
        m_events.push_back({keeps_copy ? ClientEvent::Kind::receive_copy : ClientEvent::Kind::receive,
                            queued.message.is_request() ? m_world.coordinator() : client_node,
                            {},
                            queued.number});
        if (queued.message.is_request()) submit(queued.message.step);
    }

    // The answer to a queued request says only that it is stored. That to a plain Submit is the result, once of the decision and once of
    // the last acknowledgement.
    void submit(SagaStage step) {
        const events::PaymentPtr& payment = m_plan.payments.at(std::to_underlying(step));
        m_world.submit(payment, std::nullopt,
                       [this, step, answered = payment->queued != nullptr](const runtime::OutAnswer& answer) mutable {
                           if (answer.outcome != events::Outcome::none && !std::exchange(answered, true))
                               enqueue(answer_to(step, answer.outcome, answer.refusal));
                       });
    }

    SagaMessage answer_to(SagaStage step, events::Outcome outcome, events::Refusal refusal) {
        if (step == SagaStage::refund) m_refund_refusal = refusal;
        return {step, outcome == events::Outcome::commit ? SagaMessage::Kind::committed : SagaMessage::Kind::rejected};
    }

    std::optional<SagaStage> step_with_key(const std::string& key) const {
        for (const SagaStage step : saga_steps)
            if (m_plan.payments.at(std::to_underlying(step))->idempotency_key == key) return step;
        return {};
    }

    void read(const Event& event, std::uint64_t durable_lsn) {
        using events::EventKind;
        const events::Record* record = event.record();
        if (event.kind == EventKind::crash && event.node == m_world.coordinator())
            m_unsynced_ends.erase(m_unsynced_ends.upper_bound(durable_lsn), m_unsynced_ends.end());
        if (event.kind == EventKind::append && record->kind == events::RecordKind::scheduled_over)
            if (const auto step = step_with_key(record->idempotency_key))
                m_unsynced_ends[event.lsn] = answer_to(*step, record->outcome, record->refusal);
        if (event.kind == EventKind::submit && event.note()->payment)
            if (const auto step = step_with_key(event.note()->payment->idempotency_key)) m_attempts[event.xid] = *step;
        const auto attempt = m_attempts.find(event.xid);
        if (attempt == m_attempts.end()) return;
        const bool commits = event.kind == EventKind::durable && record && record->kind == events::RecordKind::decision &&
                             record->outcome == events::Outcome::commit;
        if (commits || event.kind == EventKind::apply) m_booked.of(attempt->second) = true;
        if (event.kind == EventKind::apply) m_posted.of(attempt->second) = true;
    }

    const SagaVariant m_variant;
    Saga m_saga;
    std::vector<Queued> m_queue;  // oldest first
    std::size_t m_messages = 0, m_read = 0;
    std::map<std::uint64_t, SagaMessage> m_unsynced_ends;  // by LSN
    std::map<Xid, SagaStage> m_attempts;
    SagaBookings m_booked, m_posted;  // A step is booked as soon as its COMMIT is on a disk, and posted when its bank has applied it.
    events::Refusal m_refund_refusal = events::Refusal::none;
};

}  // namespace

std::unique_ptr<Client> make_saga_client(const ScenarioPlan& plan, World& world) { return std::make_unique<SagaClient>(plan, world); }

}  // namespace indoubt::simulation
