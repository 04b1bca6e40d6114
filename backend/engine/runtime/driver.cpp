// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/driver.h"

#include <algorithm>
#include <tuple>

#include "base/overloaded.h"
#include "base/text.h"

namespace indoubt::runtime {

using events::Event;
using events::EventKind;
using events::EventRef;

namespace {

constexpr std::size_t outputs_of_a_step = 16;  // they are large: a vector that grows by doubling moves each several times

// Several of these together can be the ground of one step.
bool is_counted(events::MessageKind kind) {
    using events::MessageKind;
    if (kind == MessageKind::pre_commit_ack || kind == MessageKind::state_report || kind == MessageKind::moved) return true;
    return kind == MessageKind::vote_yes || kind == MessageKind::vote_no || kind == MessageKind::vote_read_only || kind == MessageKind::ack;
}

}  // namespace

Driver::Driver(Ports ports, Core core) : m_ports(std::move(ports)), m_core(std::move(core)), m_paid_lookup(m_ports.log) {}

base::Result<std::unique_ptr<Driver>> Driver::start(CoreConfig config, const ports::Recovered& log, Ports ports, std::int64_t after_hlc) {
    Outputs outputs;
    // The token of a step is the seq of the event that caused it; the restart event is the first of its incarnation.
    auto core = Core::recover(std::move(config), log, 1, outputs);
    if (!core) return core.error();
    INDOUBT_CHECK(!core->books().external() || ports.accounts, "a participant with external accounts needs their port");
    std::unique_ptr<Driver> driver(new Driver(std::move(ports), std::move(core).value()));
    driver->m_hlc = std::max(after_hlc, log.last_hlc);
    driver->read_clock();
    driver->m_snapshot_lsn = log.snapshot_lsn;
    driver->m_last_lsn = driver->m_synced_lsn = log.last_lsn;
    events::Note note;
    note.count = log.snapshot.size() + log.tail.size();
    note.text = log.last_lsn == 0 ? msg("first start") : msg("replayed %1 records", note.count);
    driver->record_note(EventKind::restart, {}, std::move(note), 0, log.last_lsn);
    driver->perform(outputs);
    driver->emit_balances();
    driver->tell_day();
    return driver;
}

void Driver::read_clock() {
    m_now_ns = m_ports.clock.now_ns();
    m_host_ns = m_ports.clock.host_ns();
    m_core.tell_time(m_now_ns, m_host_ns);
}

void Driver::announce() {
    m_announced = true;
    for (auto& event : m_early) m_ports.observer.publish(std::move(event));
    m_early = {};
}

bool Driver::handle(DriverInput&& input) {
    if (m_crashed) return false;
    read_clock();
    // Accounts have limits of a day. Where payments wait for theirs, a timer tells it, and begins them.
    if (m_core.scheduled().waiting() == 0 && m_ports.clock.cluster_ns() >= m_day_until_ns && !tell_day()) return false;
    ++m_stats.inputs;
    return std::visit(base::Overloaded{
                          [&](events::Envelope& envelope) { return deliver(std::move(envelope), true); },
                          [&](Synced& sync) { return synced(sync); },
                          [&](Submit& payment) { return submit(std::move(payment)); },
                          [&](ports::PaidAnswer& answer) { return answered(answer); },
                          [&](Kept& kept) { return drop(kept), true; },
                          [&](OperatorOrder& order) {
                              keep(order.xid);
                              m_hlc = std::max(m_hlc, order.proof_hlc);
                              return step(order, {}, order.proof_event);
                          },
                          [&](OpenAccounts& open) { return step(open, {}); },
                          [&](SetAccount& set) { return step(set, {}); },
                          [&](AuditOrder& audit) { return step(audit, {}); },
                          [&](RepairRecords& repair) { return step(repair, {}); },
                          [&](PeerUp& peer) { return step(peer, {}); },
                          [&](PeerDown& peer) { return step(peer, {}); },
                          [&](ExternalVote& vote) { return step(vote, {}); },
                          [&](WithdrawParked& withdraw) { return step(withdraw, {}); },
                          [&](AccountChanged& changed) { return step(changed, {}); },
                          [&](RecoverAccounts& recover) { return step(recover, {}); },
                          [&](ports::AccountsAnswer& answer) { return answered(std::move(answer)); },
                          [&](ports::AccountsWait& wait) { return step(wait, {}); },
                          [&](KeyQuery& query) { return query_key(std::move(query)), true; },
                          [&](KeyScan& scan) { return scan_keys(std::move(scan)), true; },
                          [&](AskNow& ask) { return ask_now(ask.coordinator), true; },
                          [&](KeepTrace& trace) {
                              if (lives_here(trace.xid)) keep(trace.xid);
                              return true;
                          },
                          [&](Released& released) {
                              tell_of(EventKind::release, released.envelope, released.envelope.message->from, 0);
                              return deliver(std::move(released.envelope), false);
                          },
                          [&](Lost& lost) { return tell_of(EventKind::drop, lost.envelope, lost.envelope.message->to, lost.fault), true; },
                          [&](Suspension& suspension) { return tell_of(suspension), true; },
                          [&](FaultNotice& fault) { return tell_of(fault), true; },
                      },
                      input);
}

// What became of a message that a fault has dropped or held back.
void Driver::tell_of(EventKind kind, const events::Envelope& envelope, NodeId peer, std::uint64_t fault) {
    Event event = make(kind, envelope.message->xid, {envelope.sent});
    event.peer = peer;
    event.fault = fault;
    event.payload = envelope.message;
    record_event(std::move(event));
}

void Driver::tell_of(const Suspension& suspension) {
    events::Note note;
    note.text = suspension.text;
    record_note(suspension.on ? EventKind::suspend : EventKind::resume, {}, std::move(note));
}

void Driver::tell_of(const FaultNotice& fault) {
    events::Note note;
    note.text = base::fault_rule(fault.text);
    note.count = fault.id;
    note.order = fault.order;
    record_note(fault.on ? EventKind::fault_on : EventKind::fault_off, {}, std::move(note), fault.id);
}

bool Driver::receive(events::Envelope&& envelope, bool faults, const std::optional<ports::Paid>& paid) {
    const auto message = envelope.message;
    m_hlc = std::max(m_hlc, envelope.hlc);
    const bool keeps = envelope.keep_trace;
    if (keeps) keep(message->xid);
    ++m_stats.messages_received;
    if (faults && !m_ports.faults.idle()) {
        const FaultVerdict verdict = m_ports.faults.at_receive(m_core.config().self, false, *message);
        if (verdict.kind == FaultVerdict::Kind::crash) return crash(verdict);
        if (verdict.kind == FaultVerdict::Kind::hold) {
            keep(message->xid);
            const EventRef sent = envelope.sent;
            const bool held = m_ports.faults.hold(verdict.rule, std::move(envelope));  // else it is lost, as any message may be
            Event event = make(held ? EventKind::hold : EventKind::drop, message->xid, {sent});
            event.peer = held ? message->from : message->to;
            event.fault = verdict.rule;
            event.payload = message;
            record_event(std::move(event));
            return true;
        }
    }
    Event event = make(EventKind::receive, message->xid, {envelope.sent});
    if (message->kind == events::MessageKind::etcd_reply && envelope.sent.empty()) event.causes.clear();  // A real etcd makes no events.
    event.peer = message->from;
    event.payload = message;
    const EventRef ref = record_event(std::move(event));
    if (is_counted(message->kind) && lives_here(message->xid)) {
        auto& received = m_beside[message->xid].received;
        const auto at = std::find_if(received.begin(), received.end(), [&](const auto& entry) { return entry.first == message->from; });
        if (at == received.end()) received.emplace_back(message->from, ref);
        else at->second = ref;
    }
    Outputs outputs;
    outputs.reserve(outputs_of_a_step);
    m_origin = {};
    paid ? m_core.step(PaidPrepare{*message, *paid}, ref.seq, outputs) : m_core.receive(*message, ref.seq, outputs);
    if (!perform(outputs)) return false;
    if (keeps && !lives_here(message->xid)) m_kept.erase(message->xid);
    if (faults && !m_ports.faults.idle()) {
        const FaultVerdict verdict = m_ports.faults.at_receive(m_core.config().self, true, *message);
        if (verdict.kind == FaultVerdict::Kind::crash) return crash(verdict);
    }
    return true;
}

bool Driver::step(const CoreInput& input, const EventRef& cause, const EventRef& origin) {
    Outputs outputs;
    outputs.reserve(outputs_of_a_step);
    m_origin = origin;
    m_core.step(input, cause.seq, outputs);
    return perform(outputs);
}

bool Driver::perform(Outputs& outputs) {
    for (Output& output : outputs)
        if (!perform_one(output)) return false;
    return true;
}

bool Driver::perform_one(Output& output) {
    return std::visit(base::Overloaded{
                          [&](OutSend& out) {
                              if (out.message->kind != events::MessageKind::raft_snapshot) return send(output, out);
                              return m_paid_lookup.ask_page(m_core.keys(), std::move(output)), true;
                          },
                          [&](OutAppend& out) { return append(output, out); },
                          [&](OutObserve& out) { return observe(output, out), true; },
                          [&](OutTimer& out) { return arm(out), true; },
                          [&](OutCancelTimer& out) { return m_timers.erase({out.xid, out.coordinator, out.kind}), true; },
                          [&](OutAnswer& out) { return m_ports.answer(out), true; },
                          [&](OutFinished& out) { return finished(out), true; },
                          [&](OutBegin& out) { return m_due.push_back(std::move(out.scheduled)), true; },
                          [&](ports::AccountsCall& call) { return m_ports.accounts->call(std::move(call)), true; },
                          [](OutAskVote&) { return true; },  // whoever votes for the ledger sees the PREPARE, and sends an ExternalVote
                      },
                      output.body);
}

void Driver::observe(const Output& output, OutObserve& out) {
    // Whoever first has a reason to keep a trace announces it on its next messages.
    const bool abort = out.kind == EventKind::decide && out.note->outcome == events::Outcome::abort;
    if (abort || out.kind == EventKind::ask || out.kind == EventKind::heuristic || out.kind == EventKind::damage ||
        out.note->topic == events::NoteTopic::accounts_waiting)
        keep(out.xid);
    Event event = make(out.kind, out.xid, causes_of(output, out.xid, out.quorum));
    event.payload = std::move(out.note);
    const EventRef ref = record_event(std::move(event));
    // A payment or an order has no event before this one: the rest of its step is caused by it.
    if (out.kind == EventKind::submit || out.kind == EventKind::order) m_origin = ref;
}

bool Driver::append(const Output& output, const OutAppend& out) {
    const bool forced = out.record->forced;
    if (forced && !m_ports.faults.idle()) {
        const FaultVerdict verdict = m_ports.faults.at_force(m_core.config().self, false, *out.record);
        if (verdict.kind == FaultVerdict::Kind::crash) return crash(verdict);
    }
    auto event = std::make_shared<Event>(make(EventKind::append, out.record->xid, causes_of(output, out.record->xid, out.quorum)));
    event->lsn = out.lsn;
    event->durable = forced;
    event->payload = out.record;
    m_last_lsn = out.lsn;
    if (forced) {
        ++m_stats.forced_writes;
        m_unsynced.push_back({out.lsn, event->ref(), out.record});
    }
    record_event(Event(*event));
    m_ports.log.append(event, forced);
    return true;
}

bool Driver::send(const Output& output, const OutSend& out) {
    const events::Message& message = *out.message;
    const auto kind = static_cast<std::size_t>(message.kind);
    std::uint32_t index = 0;
    const bool faulty = !m_ports.faults.idle();
    FaultVerdict verdict;
    if (faulty) {
        auto beside = m_beside.find(message.xid);  // still there when this very step has finished the instance
        if (beside == m_beside.end() && lives_here(message.xid)) beside = m_beside.try_emplace(message.xid).first;
        if (beside != m_beside.end() && kind < sizeof(beside->second.sends)) index = ++beside->second.sends[kind];
        verdict = m_ports.faults.at_send(m_core.config().self, false, message, index);
        if (verdict.kind == FaultVerdict::Kind::crash) return crash(verdict);
        if (verdict.kind != FaultVerdict::Kind::pass) keep(message.xid);
    }
    if (message.repeat) keep(message.xid);
    Event event = make(EventKind::send, message.xid, causes_of(output, message.xid, {}));
    event.peer = message.to;
    event.payload = out.message;
    event.fault = verdict.rule;
    const std::int64_t hlc = event.hlc;
    const EventRef sent = record_event(std::move(event));
    ++m_stats.messages_sent;
    const events::Envelope envelope{out.message, sent, hlc, !m_kept.empty() && m_kept.contains(message.xid)};
    switch (verdict.kind) {
        case FaultVerdict::Kind::drop: tell_of(EventKind::drop, envelope, message.to, verdict.rule); break;
        case FaultVerdict::Kind::delay: m_delayed.emplace(m_ports.clock.cluster_ns() + verdict.delay_ms * 1'000'000, envelope); break;
        case FaultVerdict::Kind::duplicate:
            m_ports.network.send(envelope);
            m_ports.network.send(envelope);
            break;
        default: m_ports.network.send(envelope);
    }
    if (faulty) {
        const FaultVerdict later = m_ports.faults.at_send(m_core.config().self, true, message, index);
        if (later.kind == FaultVerdict::Kind::crash) return crash(later);
    }
    return true;
}

bool Driver::synced(const Synced& synced) {
    m_synced_lsn = std::max(m_synced_lsn, synced.lsn);
    if (!m_announced && synced.lsn >= m_core.start_lsn()) announce();
    events::Note note;
    note.count = synced.records;
    note.duration_ns = synced.duration_ns;
    record_note(EventKind::sync, {}, std::move(note), 0, synced.lsn);
    while (!m_unsynced.empty() && m_unsynced.front().lsn <= synced.lsn) {
        const Unsynced done = std::move(m_unsynced.front());
        m_unsynced.pop_front();
        Event durable = make(EventKind::durable, done.record->xid, {done.append});
        durable.lsn = done.lsn;
        durable.durable = true;
        durable.payload = done.record;
        m_durable[done.lsn] = record_event(std::move(durable));
        if (m_ports.faults.idle()) continue;
        const FaultVerdict verdict = m_ports.faults.at_force(m_core.config().self, true, *done.record);
        if (verdict.kind == FaultVerdict::Kind::crash) return crash(verdict);
    }
    Outputs outputs;
    outputs.reserve(outputs_of_a_step);
    m_core.synced(synced.lsn, outputs);
    const bool lives = perform(outputs);
    m_durable.clear();
    if (!lives) return false;
    hand_over(false);
    maybe_snapshot();
    return true;
}

bool Driver::fire_timers() {
    if (m_crashed) return false;
    read_clock();
    const std::int64_t now = m_ports.clock.cluster_ns();
    while (!m_delayed.empty() && m_delayed.begin()->first <= now) {
        m_ports.network.send(m_delayed.begin()->second);
        m_delayed.erase(m_delayed.begin());
    }
    while (!m_deadlines.empty() && m_deadlines.top().at_ns <= now) {
        const Deadline due = m_deadlines.top();
        m_deadlines.pop();
        const auto armed = m_timers.find(due.key);
        if (armed == m_timers.end() || !armed->second.armed || armed->second.generation != due.generation) continue;
        armed->second.armed = false;
        if (!expire(due.key)) return false;
    }
    if (m_recover_ns && *m_recover_ns <= now) {
        m_recover_ns.reset();  // The next answer sets it again.
        if (!step(RecoverAccounts{}, {})) return false;
    }
    return begin_due();
}

bool Driver::answered(ports::AccountsAnswer&& answer) {
    constexpr std::int64_t retry_ms = 1000;
    if (!step(std::move(answer), {})) return false;
    const std::int64_t delay_ms = m_core.books().external()->needs_recovery() ? retry_ms : m_ports.recover_interval_ms;
    const std::int64_t due_ns = m_ports.clock.cluster_ns() + delay_ms * 1'000'000;
    if (delay_ms > 0) m_recover_ns = std::min(due_ns, m_recover_ns.value_or(due_ns));
    return true;
}

bool Driver::expire(const TimerKey& key) {
    events::Note note;
    note.text = base::term(commit::word(key.kind));
    const EventRef ref = record_note(EventKind::timer, key.xid, std::move(note));
    if (!step(TimerFired{key.xid, key.coordinator, key.kind}, ref)) return false;
    if (key.xid.empty() || m_ports.faults.idle()) return true;
    // Only the payment that timed out suspects the other side of a partition, so removing the fault leaves nothing to undo.
    for (const NodeId peer : m_ports.faults.suspected_by(m_core.config().self, key.xid))
        if (!step(PeerDown{peer, key.xid}, ref)) return false;
    return true;
}

bool Driver::fire_now(const Xid& xid, bool coordinator, commit::TimerKind kind) {
    if (m_crashed) return false;
    read_clock();
    const auto armed = m_timers.find({xid, coordinator, kind});
    if (armed == m_timers.end() || !armed->second.armed) return false;
    armed->second.armed = false;
    return expire({xid, coordinator, kind});
}

std::vector<PendingTimer> Driver::armed_timers() const {
    std::vector<PendingTimer> timers;
    for (const auto& [key, armed] : m_timers)
        if (armed.armed) timers.push_back({key.xid, key.coordinator, key.kind, armed.due_ns});
    std::ranges::sort(timers, {}, [](const PendingTimer& timer) { return std::tie(timer.due_ns, timer.xid, timer.coordinator, timer.kind); });
    return timers;
}

void Driver::send_delayed_now() {
    for (const auto& [due_ns, envelope] : m_delayed) m_ports.network.send(envelope);
    m_delayed.clear();
}

std::optional<std::int64_t> Driver::next_timer_ns() const {
    std::optional<std::int64_t> next;
    if (!m_deadlines.empty()) next = m_deadlines.top().at_ns;
    if (!m_delayed.empty() && (!next || m_delayed.begin()->first < *next)) next = m_delayed.begin()->first;
    if (m_core.scheduled().waiting() > 0 && (!next || m_day_until_ns < *next)) next = m_day_until_ns;
    if (m_recover_ns && (!next || *m_recover_ns < *next)) next = m_recover_ns;
    if (!m_due.empty()) next = m_ports.clock.cluster_ns();
    return next;
}

void Driver::arm(const OutTimer& timer) {
    const TimerKey key{timer.xid, timer.coordinator, timer.kind};
    Armed& armed = m_timers[key];
    std::int64_t delay_ms = timer.delay_ms;
    if (timer.backoff) {
        // It never reaches the same length everywhere: nodes that take turns by waiting differently long would then meet for ever.
        for (std::uint32_t i = 0; i < armed.attempts && 2 * delay_ms <= base::limits::backoff_most_ms; ++i) delay_ms *= 2;
        ++armed.attempts;
    }
    armed.armed = true;
    armed.generation = ++m_generation;
    armed.due_ns = m_ports.clock.cluster_ns() + delay_ms * 1'000'000;
    m_deadlines.push({armed.due_ns, armed.generation, key});
}

void Driver::ask_now(NodeId coordinator) {
    std::vector<TimerKey> keys;
    for (const auto& [key, armed] : m_timers)
        if (key.kind == commit::TimerKind::inquiry && armed.armed && armed.attempts > 1 && key.xid.coordinator == coordinator) keys.push_back(key);
    std::sort(keys.begin(), keys.end(), [](const TimerKey& a, const TimerKey& b) { return a.xid < b.xid; });
    for (const auto& key : keys) {
        Armed& armed = m_timers[key];
        armed.attempts = 0;
        armed.generation = ++m_generation;
        armed.due_ns = m_ports.clock.cluster_ns();
        m_deadlines.push({armed.due_ns, armed.generation, key});
    }
}

Event Driver::make(EventKind kind, const Xid& xid, std::vector<EventRef> causes) {
    m_hlc = std::max(m_hlc + 1, m_host_ns);
    Event event;
    event.node = m_core.config().self;
    event.incarnation = m_core.incarnation();
    event.seq = m_next_seq++;
    event.at_ns = m_now_ns;
    event.hlc = m_hlc;
    event.kind = kind;
    event.xid = xid;
    event.causes = std::move(causes);
    return event;
}

EventRef Driver::record_event(Event&& event) {
    const EventRef ref = event.ref();
    if (m_announced) m_ports.observer.publish(std::move(event));
    else m_early.push_back(std::move(event));
    return ref;
}

EventRef Driver::record_note(EventKind kind, const Xid& xid, events::Note&& note, std::uint64_t fault, std::uint64_t lsn) {
    Event event = make(kind, xid, {});
    event.fault = fault;
    event.lsn = lsn;
    event.payload = std::make_shared<const events::Note>(std::move(note));
    return record_event(std::move(event));
}

std::vector<EventRef> Driver::causes_of(const Output& output, const Xid& xid, const std::vector<NodeId>& quorum) const {
    std::vector<EventRef> causes;
    const auto durable = output.after_lsn == 0 ? m_durable.end() : m_durable.find(output.after_lsn);
    if (durable != m_durable.end()) causes.push_back(durable->second);
    else if (output.token != 0) causes.push_back({m_core.config().self, m_core.incarnation(), output.token});
    else if (!m_origin.empty()) causes.push_back(m_origin);
    if (quorum.empty()) return causes;
    const auto beside = m_beside.find(xid);
    if (beside == m_beside.end()) return causes;
    for (const auto& [node, ref] : beside->second.received) {
        const bool counted = std::find(quorum.begin(), quorum.end(), node) != quorum.end();
        if (counted && std::find(causes.begin(), causes.end(), ref) == causes.end()) causes.push_back(ref);
    }
    return causes;
}

void Driver::keep(const Xid& xid) {
    if (xid.empty() || !m_kept.insert(xid).second) return;
    m_kept_order.push_back(xid);
    if (m_kept_order.size() <= kept_max) return;
    m_kept.erase(m_kept_order.front());
    m_kept_order.pop_front();
}

void Driver::finished(const OutFinished& out) {
    for (const auto kind : {commit::TimerKind::prepare, commit::TimerKind::retry, commit::TimerKind::inquiry, commit::TimerKind::lock})
        m_timers.erase({out.xid, out.coordinator, kind});
    m_beside.erase(out.xid);
    m_kept.erase(out.xid);
}

bool Driver::crash(const FaultVerdict& verdict) {
    events::Note note;
    const Text why = msg("fault: %1", base::fault_rule(verdict.text));
    note.text = why;
    note.topic = events::NoteTopic::injected_crash;
    note.count = verdict.rule;
    record_note(EventKind::crash, {}, std::move(note), verdict.rule);
    if (!m_announced) announce();
    m_crashed = true;
    m_ports.crash(why);
    return false;
}

void Driver::crash_now(const Text& why, events::NoteTopic topic) {
    if (m_crashed) return;
    read_clock();
    events::Note note;
    note.text = why;
    note.topic = topic;
    record_note(EventKind::crash, {}, std::move(note));
    if (!m_announced) announce();
    m_crashed = true;
}

void Driver::emit_balances() {
    constexpr std::size_t chunk = 500;
    const auto lines = m_core.books().lines();
    for (std::size_t i = 0; i < lines.size(); i += chunk) {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::account;
        record->accounts.assign(lines.begin() + static_cast<std::ptrdiff_t>(i), lines.begin() + static_cast<std::ptrdiff_t>(std::min(i + chunk, lines.size())));
        Event event = make(EventKind::balance, {}, {});
        event.payload = events::RecordPtr(std::move(record));
        record_event(std::move(event));
    }
}

void Driver::maybe_snapshot() {
    if (m_core.keys().has_older()) return;  // millions, perhaps, which the index is about to have
    // The more it has to say, the rarer: what snapshots cost stays in proportion to what was written since.
    if (m_last_lsn - m_snapshot_lsn >= std::max<std::uint64_t>(base::limits::snapshot_records, m_core.snapshot_entries())) take_snapshot();
}

}  // namespace indoubt::runtime
