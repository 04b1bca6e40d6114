// SPDX-License-Identifier: GPL-3.0-or-later
// Release of effects: FIFO per machine instance, and nothing passes a forced append that is not yet durable
// (DESIGN.md, how effects are released).
#include "base/text.h"
#include "engine/runtime/core.h"

#include <algorithm>

#include "base/overloaded.h"
#include "engine/runtime/digest.h"
#include "events/compensation.h"

namespace indoubt::runtime {

using events::RecordKind;

namespace {

constexpr std::size_t effects_of_a_step = 8;  // they are large: a vector that grows by doubling moves each several times

events::Note touched_note(const ledger::Touch& touch) {
    events::Note note;
    note.account = touch.account;
    note.leg = touch.leg;
    note.amount = touch.amount;
    note.balance_minor = touch.balance_minor;
    note.held_minor = touch.held_minor;
    return note;
}

bool tells_outcome(const events::Message& message, bool from_coordinator) {
    using events::Knowledge;
    if (from_coordinator || message.kind == events::MessageKind::commit) return message.kind == events::MessageKind::commit;
    return (message.kind == events::MessageKind::peer_answer || message.kind == events::MessageKind::state_report) &&
           (message.knowledge == Knowledge::refused || message.knowledge == Knowledge::committed || message.knowledge == Knowledge::aborted);
}

// Works on records, messages, answers, decisions and notes alike.
template <class Said>
void take_words(Said& said) {
    said.refusal = events::Refusal::none;
    said.text.clear();
}

// That a message was sent before, or says what is presumed, is for people too: without it a repeat equals the first, and waits() keeps
// one of them.
void take_words(events::Message& message) {
    take_words<events::Message>(message);
    message.repeat = message.presumed = false;
}

// Who told a branch the decision is for those who ask for proof.
void take_words(events::Record& record) {
    take_words<events::Record>(record);
    if (record.kind == RecordKind::decision) record.node = {};
}

void take_words(commit::Effect& effect) {
    std::visit(base::Overloaded{
                   [](commit::Append& append) { take_words(append.record); },
                   [](commit::Send& send) { take_words(send.message); },
                   [](commit::Answer& answer) { take_words(answer); },
                   [](commit::Decide& decide) { take_words(decide); },
                   [](commit::Observe& observe) { take_words(observe.note); },
                   [](commit::SetTimer&) {},
                   [](commit::CancelTimer&) {},
                   [](commit::AskVote&) {},
                   [](commit::Apply&) {},
                   [](commit::Undo&) {},
                   [](commit::Finish&) {},
                   [](commit::Tell&) {},
                   [](commit::Book&) {},
               },
               effect);
}

bool binds_outcome(RecordKind kind) { return kind == RecordKind::decision || kind == RecordKind::refused || kind == RecordKind::damage; }

}  // namespace

void Core::run(const Key& key, const commit::Input& input, std::uint64_t token, Outputs& outputs) {
    const auto found = m_instances.find(key);
    if (found == m_instances.end() || !found->second.machine) return;
    Instance& instance = found->second;
    commit::Effects effects;
    effects.reserve(effects_of_a_step);
    instance.machine->step(input, effects);
    if (m_config.wordless)
        for (auto& effect : effects) take_words(effect);
    instance.held.reserve(std::max(instance.held.size() + effects.size(), instance.held.capacity()));
    for (auto& effect : effects)
        if (!waits(instance, effect)) instance.held.emplace_back(std::move(effect), token);
    if (!instance.releasing) release(key, outputs);
}

// A repeated message makes a machine repeat its answer. While the first answer still waits for its record one is enough: without
// this, what a node holds would grow with every duplicate.
bool Core::waits(const Instance& instance, const commit::Effect& effect) {
    const auto* send = std::get_if<commit::Send>(&effect);
    if (!send) return false;
    for (std::size_t i = instance.head; i < instance.held.size(); ++i)
        if (const auto* held = std::get_if<commit::Send>(&instance.held[i].effect); held && !instance.held[i].reply && *held == *send) return true;
    return false;
}

bool Core::writes(const Xid& xid, bool coordinator) const {
    const auto found = m_instances.find({xid, coordinator});
    return found != m_instances.end() && found->second.head < found->second.held.size() && found->second.held[found->second.head].lsn > m_synced_lsn;
}

// The machine has cancelled this timer, or is done, and only the disk keeps that from taking effect: its time means nothing any more.
bool Core::disarmed(const Key& key, commit::TimerKind kind) const {
    const auto found = m_instances.find(key);
    if (found == m_instances.end()) return false;
    const Instance& instance = found->second;
    for (std::size_t i = instance.held.size(); i-- > instance.head;) {
        if (instance.held[i].reply) continue;
        const commit::Effect& effect = instance.held[i].effect;
        if (const auto* set = std::get_if<commit::SetTimer>(&effect); set && set->kind == kind) return false;
        if (const auto* cancel = std::get_if<commit::CancelTimer>(&effect); (cancel && cancel->kind == kind) || std::holds_alternative<commit::Finish>(effect)) return true;
    }
    return false;
}

void Core::release(const Key& key, Outputs& outputs) {
    const auto found = m_instances.find(key);
    if (found == m_instances.end()) return;
    Instance& instance = found->second;
    instance.releasing = true;
    while (instance.head < instance.held.size()) {
        Held& front = instance.held[instance.head];
        auto* out = front.reply ? nullptr : std::get_if<commit::Append>(&front.effect);
        if (out && front.lsn == 0) {
            auto record = std::make_shared<events::Record>(std::move(out->record));
            if (record->coordinator || m_keeps_all_keys || ends_alone(*record)) record->at_ns = m_now_ns;  // dates an idempotency key
            if (record->kind == RecordKind::prepared && !record->coordinator) record->text = base::verbatim(m_books.counts_on(key.xid));
            const bool forced = record->forced, binds = binds_outcome(record->kind), refused = record->kind == RecordKind::refused;
            if (!record->coordinator && record->outcome == events::Outcome::commit && m_losses.cover(key.xid, m_config.self))
                for (const auto& known : instance.records)
                    if (known->kind == RecordKind::prepared) open_unknown(*known->payment, front.token, outputs);
            if (record->kind == RecordKind::order) chain(*record);
            else keep_record(instance, record);
            const std::uint64_t lsn = append(std::move(record), std::move(out->quorum), front.token, instance.released_by, outputs);
            if (refused && !forced) instance.refused_lsn = lsn;
            if (forced) {
                if (binds) instance.proof_lsn = lsn;
                front.lsn = lsn;
                m_waiting.emplace(lsn, key);
                break;
            }
            ++instance.head;
            continue;
        }
        if (out) {
            if (front.lsn > m_synced_lsn) break;
            instance.released_by = front.lsn;
            ++instance.head;
            continue;
        }
        Held held = std::move(front);  // performing may step the machine and grow `held`
        ++instance.head;
        perform(key, instance, std::move(held), outputs);
    }
    instance.releasing = false;
    if (instance.head < instance.held.size()) return;
    instance.held.clear();
    instance.head = 0;
    if (instance.finishing) finish(key, instance, 0, outputs);
    if (!m_key_waiters.empty()) wake_key_waiters(outputs);
}

void Core::perform(const Key& key, Instance& instance, Held&& held, Outputs& outputs) {
    const std::uint64_t after = instance.released_by, token = held.token;
    if (held.reply) {
        outputs.push_back({std::move(*held.reply), after, token});
        return;
    }
    struct Visitor {
        Core& core;
        const Key& key;
        Instance& instance;
        std::uint64_t after, token;
        Outputs& outputs;
        void operator()(commit::Send& send) {
            // A machine knows no lsn. The record that binds the outcome is on disk by now: nothing passes a forced append.
            if (tells_outcome(send.message, key.coordinator) && !core.m_config.wordless) send.message.proof_lsn = instance.proof_lsn;
            if (send.message.kind == events::MessageKind::vote_no) core.name_payer(key, instance, send.message);
            // A coordinator with losses asks for keys that its branches may hold; a branch asks without trusting what is presumed.
            if (core.m_losses.any()) send.message.lost = key.coordinator ? send.message.kind == events::MessageKind::prepare : core.distrusts(key.xid);
            core.send(std::move(send.message), after, token, outputs);
        }
        void operator()(commit::Append&) { INDOUBT_CHECK(false, "appends are released by release()"); }
        void operator()(commit::SetTimer& timer) { outputs.push_back({OutTimer{key.xid, key.coordinator, timer.kind, timer.delay_ms, timer.backoff}, after, token}); }
        void operator()(commit::CancelTimer& timer) { outputs.push_back({OutCancelTimer{key.xid, key.coordinator, timer.kind}, after, token}); }
        void operator()(commit::AskVote& ask) { core.ask_vote(key, ask.payment, token, outputs); }
        void operator()(commit::Apply&) { core.settle(key, instance, events::Outcome::commit, token, outputs); }
        void operator()(commit::Undo&) { core.settle(key, instance, events::Outcome::abort, token, outputs); }
        void operator()(commit::Decide& decide) {
            instance.outcome = decide.outcome;
            events::Note note;
            note.outcome = decide.outcome;
            note.refusal = decide.refusal;
            note.text = std::move(decide.text);
            core.observe(key.xid, events::EventKind::decide, std::move(note), after, token, outputs, std::move(decide.quorum));
            if (key.coordinator) core.m_vote_queue.leave(key.xid);
            core.admit_queued(token, outputs);
        }
        void operator()(commit::Answer& answer) { core.send_answer(key, instance, answer, token, outputs); }
        void operator()(commit::Observe& observe) { core.observe(key.xid, observe.kind, std::move(observe.note), after, token, outputs); }
        void operator()(commit::Tell& tell) { core.tell(tell, token, outputs); }
        void operator()(commit::Book& book) { core.book_externally(key.xid, instance, book.outcome, token, outputs); }
        void operator()(commit::Finish& finish) {
            instance.finishing = true;
            instance.remember = finish.remember;
        }
    };
    std::visit(Visitor{*this, key, instance, after, token, outputs}, held.effect);
}

void Core::send_answer(const Key& key, Instance& instance, const commit::Answer& answer, std::uint64_t token, Outputs& outputs) {
    OutAnswer out;
    out.xid = key.xid;
    out.outcome = answer.outcome;
    out.refusal = answer.refusal;
    out.text = answer.text;
    out.applied = answer.applied;
    const bool paid = answer_paid(instance, out);
    if (answer.outcome == events::Outcome::none) out.code = base::ErrorCode::unavailable;
    else if (!paid) instance.answered = out;
    events::Note note;
    note.outcome = answer.outcome;
    note.refusal = answer.refusal;
    note.text = base::verbatim(answer.applied ? translatable("applied") : translatable("decided"));
    if (answer.applied) note.topic = events::NoteTopic::applied;
    observe(key.xid, events::EventKind::answer, std::move(note), instance.released_by, token, outputs);
    const bool scheduled = m_scheduled.waiting() > 0 && key.coordinator && instance.key;
    const OutAnswer attempt = scheduled ? out : OutAnswer{};
    const bool last = paid || (scheduled && answer_retried(*instance.key, out));
    for (const std::uint64_t request : instance.requests) {
        out.request = request;
        out.duplicate = last || request != instance.begun_by;
        outputs.push_back({out, instance.released_by, token});
    }
    if (last) instance.requests.clear();  // they have their last word
    if (scheduled) scheduled_answered(*instance.key, attempt, token, outputs);
}

void Core::ask_vote(const Key& key, const events::PaymentPtr& payment, std::uint64_t token, Outputs& outputs) {
    const std::uint64_t after = m_instances.at(key).released_by;
    if (!guard_key(key, payment, token, outputs)) return;
    if (m_books.external()) return prepare_externally(key.xid, payment, token, outputs);
    std::vector<ledger::Touch> touched;
    const std::optional<ledger::Verdict> verdict = m_books.prepare(key.xid, payment, touched);
    if (!verdict) {
        outputs.push_back({OutAskVote{key.xid, payment}, after, token});
        return;
    }
    follow_verdict(key.xid, *verdict, touched, token, outputs);
}

void Core::follow_verdict(const Xid& xid, const ledger::Verdict& verdict, const std::vector<ledger::Touch>& touched, std::uint64_t token, Outputs& outputs) {
    const Key key{xid, false};
    const std::uint64_t after = m_instances.at(key).released_by;
    if (verdict.vote == events::Vote::none) {
        observe_wait(xid, verdict, after, token, outputs);
        outputs.push_back({OutTimer{xid, false, commit::TimerKind::lock, m_config.lock_timeout_ms, false}, after, token});
        return;
    }
    observe_locks(xid, touched, after, token, outputs);
    run(key, commit::LocalVote{verdict.vote, verdict.refusal, verdict.text}, token, outputs);
}

// This vote comes from outside the ledger. A YES must hold the money, so it counts only if the ledger agrees.
void Core::on_vote(const ExternalVote& vote, std::uint64_t token, Outputs& outputs) {
    const Key key{vote.xid, false};
    const bool yes = vote.vote.vote == events::Vote::yes;
    if (!vote.branch || (!yes && vote.vote.vote != events::Vote::none)) return run(key, vote.vote, token, outputs);
    const commit::Machine* machine = instance(vote.xid, false);
    if (!machine || machine->phase() != commit::Phase::active || m_books.holds(vote.xid)) return;
    std::vector<ledger::Touch> touched;
    ledger::Verdict verdict = m_books.hold(vote.xid, vote.branch, touched);
    if (yes && verdict.vote == events::Vote::read_only) verdict.vote = events::Vote::yes;
    follow_verdict(vote.xid, verdict, touched, token, outputs);
}

void Core::observe_wait(const Xid& xid, const ledger::Verdict& verdict, std::uint64_t after, std::uint64_t token, Outputs& outputs) {
    events::Note note;
    note.account = verdict.account;
    note.other = verdict.blockers.front();
    if (verdict.blockers.size() > 1) note.others = verdict.blockers;
    if (verdict.blocking > verdict.blockers.size()) note.count = verdict.blocking;  // more than are named
    note.text = verdict.text;
    observe(xid, events::EventKind::wait, std::move(note), after, token, outputs);
}

void Core::observe_locks(const Xid& xid, const std::vector<ledger::Touch>& touched, std::uint64_t after, std::uint64_t token, Outputs& outputs) {
    for (const auto& touch : touched) {
        observe(xid, events::EventKind::lock, touched_note(touch), after, token, outputs);
    }
}

void Core::settle(const Key& key, Instance& instance, events::Outcome outcome, std::uint64_t token, Outputs& outputs) {
    if (m_books.external()) return settle_externally(key.xid, instance, outcome, token, outputs);
    std::vector<ledger::Granted> list;
    const auto touches = m_books.settle(key.xid, outcome, list);
    const bool post = outcome == events::Outcome::commit;
    INDOUBT_CHECK(!post || !instance.posted || events::compensates(*instance.records.back()), "a branch posts its legs once");
    if (!instance.records.empty() && instance.records.back()->kind == RecordKind::heuristic) instance.posted = post;
    for (const auto& touch : touches) {
        if (touch.amount.minor != 0) observe(key.xid, post ? events::EventKind::apply : events::EventKind::undo, touched_note(touch), instance.released_by, token, outputs);
        observe(key.xid, events::EventKind::unlock, touched_note(touch), instance.released_by, token, outputs);
    }
    granted(list, instance.released_by, token, outputs);
}

void Core::granted(std::vector<ledger::Granted>& list, std::uint64_t after, std::uint64_t token, Outputs& outputs) {
    for (auto& grant : list) {
        const Key key{grant.xid, false};
        if (grant.verdict.vote == events::Vote::none) {  // this account is free, another it needs is not
            observe_wait(grant.xid, grant.verdict, after, token, outputs);
            continue;
        }
        outputs.push_back({OutCancelTimer{grant.xid, false, commit::TimerKind::lock}, after, token});
        observe_locks(grant.xid, grant.locked, after, token, outputs);
        run(key, commit::LocalVote{grant.verdict.vote, grant.verdict.refusal, grant.verdict.text}, token, outputs);
    }
}

void Core::finish(const Key& key, Instance& instance, std::uint64_t token, Outputs& outputs) {
    if (key.coordinator) {
        if (key.xid.coordinator == m_config.self) {
            if (key.xid.incarnation == m_incarnation) m_open_counters.erase(key.xid.counter);
        } else {
            m_foreign.erase(key.xid);
        }
        over(key.xid, instance.outcome);
        m_vote_queue.leave(key.xid);
        if (instance.key) m_open_keys.erase(*instance.key);
        if (instance.outcome == events::Outcome::commit) remember_key(key, instance, m_now_ns);
        if (!m_due.empty()) update_due(instance, token, outputs);
    } else {
        unguard(key, instance);
        if (instance.remember) remember_outcome(key, instance);
    }
    const Key gone = key;  // `key` may live inside what is erased
    m_instances.erase(gone);
    outputs.push_back({OutFinished{gone.xid, gone.coordinator}, 0, token});
}

void Core::remember_key(const Key& key, const Instance& instance, std::int64_t ended_ns) {
    if (!instance.key) return;
    base::Digest128 paid = instance.payment ? payment_digest(*instance.payment) : base::Digest128{};
    if (const auto known = m_keys.find(*instance.key); !instance.payment && known && known->xid == key.xid) paid = known->payment;  // as the group has told
    m_keys.put(*instance.key, {key.xid, ended_ns / 1'000'000'000, paid});
}

// From its records alone, so that a replay remembers the same.
void Core::remember_outcome(const Key& key, const Instance& instance) {
    auto knowledge = events::Knowledge::unknown;
    auto heuristic = events::Heuristic::none;
    for (const auto& record : instance.records) {
        if (record->kind == RecordKind::refused) knowledge = events::Knowledge::refused;
        if (record->kind == RecordKind::heuristic) heuristic = record->heuristic;
        if (record->kind != RecordKind::decision && record->kind != RecordKind::damage) continue;
        knowledge = record->outcome == events::Outcome::commit ? events::Knowledge::committed : events::Knowledge::aborted;
    }
    m_finished.finish(key.xid, knowledge, heuristic);
    if (instance.refused_lsn > m_synced_lsn) m_lazy_refusals.emplace(instance.refused_lsn, key.xid);
}

void Core::synced(std::uint64_t lsn, Outputs& outputs) {
    m_synced_lsn = std::max(m_synced_lsn, lsn);
    m_lazy_refusals.erase(m_lazy_refusals.begin(), m_lazy_refusals.upper_bound(m_synced_lsn));
    if (!m_started && m_synced_lsn >= m_start_lsn) {
        m_started = true;
        resume_instances(outputs);
        recover_accounts(outputs);
        auto deferred = std::move(m_deferred);
        m_deferred.clear();
        for (auto& input : deferred) step(input.input, input.token, outputs);
    }
    while (!m_waiting.empty() && m_waiting.begin()->first <= m_synced_lsn) {
        const Key key = m_waiting.begin()->second;
        m_waiting.erase(m_waiting.begin());
        release(key, outputs);
    }
    while (!m_answers.empty() && m_answers.front().lsn <= m_synced_lsn) {
        outputs.push_back({std::move(m_answers.front().answer), m_answers.front().lsn, m_answers.front().token});
        m_answers.erase(m_answers.begin());
    }
}

// Each order names the one before it in this log. An order that a crash took before it was appended was never one.
void Core::chain(events::Record& record) {
    auto note = std::make_shared<events::OperatorNote>(*record.order);
    note->previous = m_order_hash;
    record.order = std::move(note);
    m_order_hash = events::hash_value(record);
}

std::uint64_t Core::append(events::RecordPtr record, std::vector<NodeId> quorum, std::uint64_t token, std::uint64_t after, Outputs& outputs) {
    const std::uint64_t lsn = m_next_lsn++;
    m_safeguards.add(*record, lsn);
    outputs.push_back({OutAppend{lsn, std::move(record), std::move(quorum)}, after, token});
    return lsn;
}

void Core::send(events::Message&& message, std::uint64_t after, std::uint64_t token, Outputs& outputs) {
    if (message.kind == events::MessageKind::prepare) message.low_water = low_water();
    if (m_config.wordless) take_words(message);  // of those that no machine sent
    if (message.to == m_config.self) return on_message(message, token, outputs);  // between two halves here, or to itself behind a forced write: it crosses no nodes
    outputs.push_back({OutSend{std::make_shared<const events::Message>(std::move(message))}, after, token});
}

void Core::observe(const Xid& xid, events::EventKind kind, events::Note note, std::uint64_t after, std::uint64_t token, Outputs& outputs, std::vector<NodeId> quorum) {
    outputs.push_back({OutObserve{xid, kind, std::make_shared<const events::Note>(std::move(note)), std::move(quorum)}, after, token});
}

void Core::observe_order(const Xid& xid, const std::shared_ptr<const events::OperatorNote>& order, std::uint64_t token, Outputs& outputs, const std::string& account) {
    events::Note note;
    note.order = order;
    note.text = order->action;
    note.account = account;
    observe(xid, events::EventKind::order, std::move(note), 0, token, outputs);
}

void Core::answer_when_durable(std::uint64_t lsn, OutAnswer&& answer, std::uint64_t token, Outputs& outputs) {
    if (lsn > m_synced_lsn) m_answers.push_back({lsn, std::move(answer), token});
    else outputs.push_back({std::move(answer), 0, token});
}

std::uint64_t Core::low_water() const { return m_open_counters.empty() ? m_next_counter : *m_open_counters.begin(); }

}  // namespace indoubt::runtime
