// SPDX-License-Identifier: GPL-3.0-or-later
// Inputs of the core: payments, messages, timers, orders. What they cause is released in core_effects.cpp.
#include "engine/runtime/core.h"

#include <algorithm>

#include "base/check.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "engine/commit/declared.h"
#include "events/order_record.h"
#include "engine/runtime/account_change.h"
#include "engine/runtime/digest.h"
#include "events/clearing_leg.h"
#include "engine/runtime/lost_branch.h"

namespace indoubt::runtime {

using commit::OrderKind;
using commit::TimerKind;
using events::MessageKind;
using events::RecordKind;
using events::Refusal;

void Core::step(const CoreInput& input, std::uint64_t token, Outputs& outputs) {
    if (!m_started) {  // nothing leaves before the incarnation record is durable
        m_deferred.push_back({input, token});
        return;
    }
    if (m_losses.any() && defers_account_change(input, token)) return;
    std::visit(base::Overloaded{
                   [&](const events::Message& message) { on_message(message, token, outputs); },
                   [&](const PaidPrepare& prepare) { on_message(prepare.message, token, outputs, &prepare.paid); },
                   [&](const Submit& submit) { on_submit(submit, token, outputs); },
                   [&](const TimerFired& timer) { on_timer(timer, token, outputs); },
                   [&](const OperatorOrder& order) { on_order(order, token, outputs); },
                   [&](const OpenAccounts& open) { on_open(open, token, outputs); },
                   [&](const SetAccount& set) { on_set(set, token, outputs); },
                   [&](const AuditOrder& audit) { on_audit(audit, token, outputs); },
                   [&](const RepairRecords& repair) { on_repair_records(repair, token, outputs); },
                   [&](const PeerUp& peer) { on_peer_up(peer, token, outputs); },
                   [&](const PeerDown& peer) { on_peer_down(peer, token, outputs); },
                   [&](const ExternalVote& vote) { on_vote(vote, token, outputs); },
                   [&](const RecoverAccounts&) { recover_accounts(outputs); },
                   [&](const ports::AccountsAnswer& answer) { on_accounts_answer(answer, outputs); },
                   [&](const ports::AccountsWait& wait) { on_accounts_wait(wait, outputs); },
                   [&](const DayBegan& began) { on_day(began.day, token, outputs); },
                   [&](const WithdrawParked& withdraw) { on_withdraw(withdraw, token, outputs); },
                   [&](const AccountChanged& changed) {
                       if (changed.account.empty()) return m_scheduled.waiting() > 0 ? try_scheduled_again(token, outputs) : void();
                       m_due.funds_changed({changed.node, changed.account}, m_host_ns);
                       arm_due_timer(outputs);
                   },
               },
               input);
}

void Core::on_timer(const TimerFired& timer, std::uint64_t token, Outputs& outputs) {
    const Key key{timer.xid, timer.coordinator};
    if (timer.kind == TimerKind::scheduled && timer.coordinator) {
        m_awaits_peers = false;
        return try_scheduled_again(token, outputs);
    }
    if (timer.kind == TimerKind::scheduled) {  // arm_due_timer()
        m_due_armed_ns = 0;
        m_due.advance(m_host_ns);
        m_scheduled.wake_expired(m_now_ns);
        return begin_scheduled(token, outputs);
    }
    if (timer.kind != TimerKind::lock) return disarmed(key, timer.kind) ? void() : run(key, commit::Timeout{timer.kind}, token, outputs);
    if (timer.coordinator) return recheck_queued(timer.xid, token, outputs);
    if (give_up_key(timer.xid, token, outputs)) return;
    std::vector<ledger::Granted> list;
    const ledger::Verdict verdict = m_books.give_up(timer.xid, m_config.lock_timeout_ms, list);
    run({timer.xid, false}, commit::LocalVote{verdict.vote, verdict.refusal, verdict.text}, token, outputs);
    granted(list, 0, token, outputs);
}

base::Result<> Core::accepts(const Submit& submit, const commit::Protocol*& protocol) const {
    if (!m_config.manages()) return base::failed_precondition(msg("node %1 is not a coordinator; submit the payment to the coordinator", m_config.self.name()));
    const bool rejected = submit.payment->queued && !submit.payment->queued->rejection.empty();  // It is only stored, so it may be invalid.
    if (auto valid = events::validate(*submit.payment); !valid && !rejected) return valid.error();
    for (const auto& leg : submit.payment->legs) {
        if (!rejected && !m_config.shape->participates(leg.node)) return base::invalid_argument(msg("legs: this cluster has no participant named "
                                                                                       "\"%1\"", leg.node.name()));
    }
    auto found = commit::find_protocol(submit.protocol ? submit.protocol->name : m_config.shape->protocol.name);
    if (!found) return found.error();
    protocol = *found;
    if (!protocol->payments && !m_config.counter_examples) return base::failed_precondition(msg("protocol: \"%1\" is a counterexample for teaching and cannot be used for payments", protocol->name));
    for (const auto& leg : submit.payment->legs)
        if (!rejected && m_config.shape->has_external_accounts(leg.node))
            if (auto works = check_external_protocol(protocol->name, leg.node); !works) return works;
    const bool replicated = protocol->make_group != nullptr;
    if (protocol->declared.uses_store && !m_uses_store)
        return base::failed_precondition(msg("protocol: \"%1\" keeps its decisions in etcd, so the cluster must be created with this protocol", protocol->name));
    if (replicated && (!m_instances.contains({Xid{}, true}) || protocol->declared.uses_store != m_uses_store))
        return base::failed_precondition(msg("protocol: \"%1\" keeps its decision log in a Raft group, so the cluster must be started "
                                             "with this protocol", protocol->name));
    if (replicated && !leadership().established) {
        const commit::Leadership known = leadership();
        if (m_uses_store) return base::unavailable(msg("coordinator %1 cannot start payments: %2", m_config.self.name(), known.problem));
        return base::Error{base::ErrorCode::unavailable, known.leader.empty() || known.leader == m_config.self
                                                             ? msg("not leader: node %1 does not know the leader yet; retry, or try "
                                                                   "another replica", m_config.self.name())
                                                             : msg("not leader: submit the payment to %1, the leader in term %2", known.leader.name(), known.term)};
    }
    for (const auto& leg : submit.payment->legs)
        if (m_losses.unread().contains(leg.node))
            return base::unavailable(msg("node %1 has lost records and has not yet recovered its committed payments from the log of %2; "
                                         "retry with the same idempotency key", m_config.self.name(), leg.node.name()));
    if (!replicated && !m_config.is_coordinator())
        return base::failed_precondition(msg("node %1 is a standby acceptor; submit the payment to the coordinator %2", m_config.self.name(), m_config.shape->coordinator.name()));
    return base::Ok{};
}

// What became of this idempotency key. Answered: `answer` says it; under way: whoever asks is told with the others.
Core::KeyState Core::look_up(const Submit& submit, const base::Digest128& digest, OutAnswer& answer) {
    const auto another = [&](const Xid& xid) {
        answer.reject(key_used_by(submit.payment->idempotency_key, xid));
        return KeyState::answered;
    };
    auto known = m_keys.find(digest);
    // The index may know more: where a group replicates decisions, what was paid is told to the table only once.
    if (const auto& paid = submit.paid; paid && (!known || known->payment == base::Digest128{})) known = KeyTable::Entry{paid->xid, paid->ended_s, paid->payment};
    // Those under way first: a decided one is not applied before its last ACK.
    if (const auto open = m_open_keys.find(digest); open != m_open_keys.end()) {
        Instance& instance = m_instances.at(open->second);
        const auto paid = instance.payment ? payment_digest(*instance.payment) : known ? known->payment : base::Digest128{};
        if (!is_payment(paid, *submit.payment, m_now_ns / 1'000'000'000)) return another(open->second.xid);
        instance.requests.push_back(submit.request);
        if (!instance.answered) return KeyState::under_way;
        answer = *instance.answered;
        answer.request = submit.request;
        answer.duplicate = true;
        return KeyState::answered;
    }
    if (!known) known = m_keys.find_oldest(submit.payment->idempotency_key);
    if (!known) return KeyState::unused;
    if (!is_payment(known->payment, *submit.payment, known->ended_s)) return another(known->xid);
    answer.xid = known->xid;  // paid before: the first outcome
    answer.outcome = events::Outcome::commit;
    answer.duplicate = answer.applied = true;
    answer.text = msg("this payment has already been committed");
    return KeyState::answered;
}

void Core::on_submit(const Submit& submit, std::uint64_t token, Outputs& outputs) {
    OutAnswer answer;
    answer.request = submit.request;
    const auto digest = key_digest(submit.payment->idempotency_key);
    // Meanwhile this node may have lost the lead and won it again, and the payment may be withdrawn. What still waits is begun anew.
    if (const auto* entry = submit.scheduled ? m_scheduled.find(digest) : nullptr; submit.scheduled && (!entry || entry->step != ScheduledPayments::Step::begins || *entry->scheduled->payment != *submit.payment)) return;
    const auto tell = [&](OutAnswer&& response) {
        if (submit.scheduled) return scheduled_answered(digest, response, token, outputs);
        outputs.push_back({std::move(response), 0, token});
    };
    const commit::Protocol* protocol = nullptr;
    const bool of_schedule = needs_schedule(submit, digest);
    auto accepted = accepts(submit, protocol);
    if (accepted && of_schedule) accepted = may_serve_schedule(digest);
    if (!accepted) {
        // While etcd is unavailable, the retry of a payment that has begun here must not be rejected as if it were new.
        if (m_uses_store && accepted.error().code == base::ErrorCode::unavailable) {
            if (!of_schedule && answer_stored(submit, digest, token, outputs)) return;
            const bool is_known = !of_schedule || (!submit.scheduled && (submit.paid || m_keys.find(digest)));
            const KeyState earlier = is_known ? look_up(submit, digest, answer) : KeyState::unused;
            if (earlier == KeyState::answered) return tell(std::move(answer));
            if (earlier == KeyState::under_way) return;
        }
        answer.reject(accepted.error());
        const bool wonders = protocol && protocol->make_group && answer.code == base::ErrorCode::unavailable;
        if (wonders) answer.refusal = Refusal::not_leader;
        tell(std::move(answer));
        if (wonders && (of_schedule || !m_uses_store)) want_leader(token, outputs);
        return;
    }
    release_if_resubmitted(submit, digest, token, outputs);
    if (answer_stored(submit, digest, token, outputs)) return;
    const KeyState state = look_up(submit, digest, answer);
    if (state == KeyState::answered) tell(std::move(answer));
    if (state != KeyState::unused || park(submit, digest, token, outputs)) return;
    if (submit.scheduled && hold_of(*m_scheduled.find(digest)->scheduled) != events::Hold::none) {  // It came only to look up its key.
        m_scheduled.set_step(digest, ScheduledPayments::Step::held);
        m_held_for_clock = m_held_for_clock || doubts_clock();
        m_due.forget(digest);
        return begin_scheduled(token, outputs);
    }
    const Screening& screening = submit.screening;
    if (screening.forced == ForcedOutcomes::booked) {
        answer.xid = screening.attempt;
        answer.outcome = events::Outcome::commit;
        return tell(std::move(answer));
    }
    if (submit.scheduled && (end_unpayable(digest, screening, token, outputs) || hold_for_review(digest, screening, token, outputs))) return;
    const bool may_start = !screening.review && !screening.postponed && !screening.grant_lost && screening.lists == BlockLists::passed && (screening.forced == ForcedOutcomes::none || screening.forced == ForcedOutcomes::unknown);
    if (!may_start) {
        answer.code = base::ErrorCode::unavailable;
        return tell(std::move(answer));
    }
    if (submit.start_by_ns != 0 && m_host_ns > submit.start_by_ns) {
        answer.reject(base::unavailable(msg("the request waited too long at %1 and was not executed; try again", m_config.self.name())));
        return tell(std::move(answer));
    }
    events::PaymentPtr payment = submit.payment;
    if (!screening.clearing_legs.empty()) {
        auto cleared = std::make_shared<events::Payment>(*payment);
        std::erase_if(cleared->legs, events::keeps_position);
        cleared->legs.insert(cleared->legs.end(), screening.clearing_legs.begin(), screening.clearing_legs.end());
        INDOUBT_CHECK(payment_digest(*cleared) == payment_digest(*payment), "clearing legs do not make it another payment");
        if (auto valid = events::validate(*cleared); !valid) {
            answer.reject(valid.error());
            return tell(std::move(answer));
        }
        payment = std::move(cleared);
    }
    const auto* scheduled = m_scheduled.find(digest);
    const bool is_due = scheduled && scheduled->waits();
    if (is_due) {
        m_scheduled.set_step(digest, ScheduledPayments::Step::begins);
        if (!scheduled->queued()) m_due.start(ScheduledPayments::place(digest, *scheduled), *submit.payment, m_host_ns);
    } else if (!payment->execution_date.empty() && events::made_by_hand(*payment)) {
        // The audit lists a dated payment when it is scheduled, not when it begins (events/order_record.h). This one was never scheduled,
        // so it is recorded without its date.
        auto undated = std::make_shared<events::Payment>(*payment);
        undated->execution_date.clear();
        payment = std::move(undated);
    }

    const Xid xid{m_config.self, m_incarnation, m_next_counter++, m_config.shape->tag()};
    const Key key{xid, true};
    INDOUBT_CHECK(!m_open_keys.contains(digest) && !m_keys.find(digest), "an attempt starts only under a key that is neither open nor paid");
    const auto choice = submit.protocol ? *submit.protocol : m_config.shape->protocol;
    Instance& instance = m_instances[key];
    instance.machine = protocol->make_coordinator(context(m_config.self), xid, choice);
    instance.requests.push_back(submit.request);
    instance.begun_by = submit.request;
    instance.key = digest;
    instance.payment = payment;
    m_open_keys.emplace(digest, key);
    m_open_counters.insert(xid.counter);

    commit::Begin begin;
    begin.payment = payment;
    if (protocol->make_group && (is_due || !m_uses_store)) begin.term = schedule_leadership().term;
    begin.enrolled.reserve(payment->legs.size());
    for (const auto& leg : payment->legs) {
        auto at = std::find_if(begin.enrolled.begin(), begin.enrolled.end(), [&](const auto& e) { return e.node == leg.node; });
        if (at == begin.enrolled.end()) {
            const auto peer = m_peers.find(leg.node);
            begin.enrolled.push_back({leg.node, false, peer == m_peers.end() ? 0 : peer->second});
            at = std::prev(begin.enrolled.end());
        }
        at->updater = at->updater || leg.moves_money();
    }
    order_locks(xid, begin, token, outputs);
    events::Note note;
    note.payment = payment;
    note.protocol = choice;
    note.enrolled = begin.enrolled;
    note.text = base::verbatim(payment->idempotency_key);
    observe(xid, events::EventKind::submit, std::move(note), 0, token, outputs);
    run(key, std::move(begin), token, outputs);
}

void Core::on_message(const events::Message& message, std::uint64_t token, Outputs& outputs, const ports::Paid* paid) {
    if (message.to != m_config.self) return;
    if (!message.xid.empty() && message.xid.cluster != m_config.shape->tag()) return;  // another cluster's: nothing is known of it here
    auto& incarnation = m_peers[message.from];
    const bool stale = message.from_incarnation < incarnation;
    incarnation = std::max(incarnation, message.from_incarnation);
    if (!stale && !m_away.empty()) m_away.erase(message.from);  // the report of its end came after its next life

    const Key key{message.xid, message.to_manager || events::for_coordinator(message.kind)};
    // Where a group replicates decisions, whoever began a transaction may have lost the lead: its mark says nothing of what is acknowledged.
    const bool replicated = m_instances.contains({Xid{}, true});
    if (key.coordinator && message.low_water != 0 && message.xid.coordinator != m_config.self && !replicated) ended_elsewhere(message.xid, message.low_water, &outputs);
    if (const auto found = m_instances.find(key); found != m_instances.end() && key.coordinator && message.refusal == Refusal::paid_before && message.agreement && !message.agreement->entries.empty())
        found->second.paid = message.agreement->entries.front();
    if (m_instances.contains(key)) {
        // A branch of before the loss only waits for the outcome: nobody knows any more whether it had said YES, or NO since.
        if (message.kind == MessageKind::prepare && m_losses.cover(message.xid, m_config.self)) return;
        // The lost records may include a forced outcome that was kept. The repair finds that, and delivers every other outcome.
        const bool hearsay = message.kind == MessageKind::peer_answer || (message.presumed && message.kind != MessageKind::undecided);
        // A presumed COMMIT holds only for a branch that has voted YES. The coordinator forgets an abort without the ACK of one that voted NO.
        const bool assumes_yes = message.presumed && message.kind == MessageKind::commit && commit::declared_of(message.protocol.name).presumes_commit;
        if (hearsay && !key.coordinator && (m_losses.open() || assumes_yes) && m_losses.cover(message.xid, m_config.self)) return;
        const bool votes = message.kind == MessageKind::vote_yes || message.kind == MessageKind::vote_no || message.kind == MessageKind::vote_read_only;
        if (votes) m_vote_queue.voted(message, queue_time());
        run(key, message, token, outputs);
        return votes ? admit_queued(token, outputs) : void();
    }
    if (!message.xid.coordinator.empty() && may_have_known(message, key, token, outputs)) return;
    if (open_manager(key, message)) return run(key, message, token, outputs);
    if (message.xid.coordinator.empty()) return;  // of a Raft group that this node has no part in
    if (message.kind == MessageKind::prepare) {
        // An older incarnation of the coordinator has presumed this transaction aborted when it restarted.
        if (stale) return refuse_prepare(message, Refusal::already_finished, msg("sent before the coordinator restarted"), token, outputs);
        return start_participant(message, paid, token, outputs);
    }
    if ((message.kind == MessageKind::peer_inquiry || message.kind == MessageKind::state_request) && !m_finished.contains(message.xid)) {
        const auto me = std::find_if(message.enrolled.begin(), message.enrolled.end(), [&](const auto& e) { return e.node == m_config.self; });
        const auto protocol = commit::find_protocol(message.protocol.name);
        // Only an updater may refuse: a reader that voted READ-ONLY left no record of it.
        if (me != message.enrolled.end() && me->updater && protocol && message.xid.coordinator != m_config.self) {
            m_instances[key].machine = (*protocol)->make_participant(context(message.xid.coordinator), message.xid, message.protocol);
            return run(key, message, token, outputs);
        }
    }
    presume(message, token, outputs);
}

void Core::start_participant(const events::Message& prepare, const ports::Paid* paid, std::uint64_t token, Outputs& outputs) {
    // A coordinator that has not heard of this incarnation cannot tell whether a former one has voted: 0 is refused like any other.
    if (prepare.to_incarnation != m_incarnation) {
        const Text why = prepare.to_incarnation == 0 ? msg("PREPARE names no incarnation because its sender had not yet heard from this "
                                                           "node; the current incarnation is %1", m_incarnation)
                                                     : msg("PREPARE is addressed to incarnation %1, but the current incarnation is %2", prepare.to_incarnation, m_incarnation);
        return refuse_prepare(prepare, Refusal::wrong_incarnation, why, token, outputs);
    }
    // Before its mark is taken: what is over for the coordinator may be among what is lost here, and would never be booked again.
    if (m_losses.open()) return refuse_prepare(prepare, Refusal::lock_timeout, msg("%1 has lost records and is still restoring postings "
                                                                                   "from the other nodes' logs; try again shortly", m_config.self.name()), token, outputs);
    if (m_losses.any() && m_safeguards.loss_state() != events::Safeguard::State::settled)
        return refuse_prepare(prepare, Refusal::lock_timeout, awaits_controls_text(m_config.self), token, outputs);
    m_finished.low_water(prepare.xid.coordinator, prepare.xid.incarnation, prepare.low_water);
    if (m_finished.contains(prepare.xid)) return refuse_prepare(prepare, Refusal::already_finished, msg("this transaction has already finished here"), token, outputs);
    const auto protocol = commit::find_protocol(prepare.protocol.name);
    if (!protocol) return refuse_prepare(prepare, Refusal::injected, protocol.error().message, token, outputs);
    const bool mine = prepare.payment && !prepare.payment->legs.empty() &&
                      std::all_of(prepare.payment->legs.begin(), prepare.payment->legs.end(), [&](const auto& leg) { return leg.node == m_config.self; });
    if (!mine || prepare.xid.coordinator != prepare.from) return refuse_prepare(prepare, Refusal::unknown_account, msg("PREPARE contains no leg for this participant"), token, outputs);
    for (const events::Leg& leg : prepare.payment->legs) {  // A balance that is too low would let a credit pass the maximum.
        if (!m_losses.any() || leg.signed_minor() <= 0 || !m_losses.unopened().contains(leg.name())) continue;
        if (const auto line = m_books.line(leg.name()); line && line->ceiling_minor != 0 && line->kind < events::AccountKind::own)
            return refuse_prepare(prepare, Refusal::lock_timeout, msg("the opening balance of account %1 was lost; open the account again first", leg.name()), token, outputs);
    }
    const Key key{prepare.xid, false};
    Instance& branch = m_instances[key];
    branch.machine = (*protocol)->make_participant(context(prepare.from), prepare.xid, prepare.protocol);
    branch.after_loss = prepare.lost;
    if (!prepare.payment->idempotency_key.empty()) branch.key = key_digest(prepare.payment->idempotency_key);
    if (paid && branch.key == paid->key) branch.paid = holder_entry(*paid);
    run(key, prepare, token, outputs);
}

void Core::presume(const events::Message& message, std::uint64_t token, Outputs& outputs) {
    auto protocol = commit::find_protocol(message.protocol.name);
    if (!protocol) protocol = commit::find_protocol(m_config.shape->protocol.name);
    if (!protocol) return;
    const Key group{Xid{}, true};
    if ((*protocol)->make_group && events::for_coordinator(message.kind) && m_instances.contains(group)) return run(group, message, token, outputs);
    const bool proves_nothing = message.presumed && m_losses.cover(message.xid, m_config.self);  // it may have committed, and lost that
    commit::Effects effects;
    (*protocol)->presume(context(message.xid.coordinator), message, effects);
    const auto answer = [&](commit::Send& out) {
        // A later life that knows nothing of it knows no end of it either: another acceptor would drop the votes that it holds.
        if (out.message.kind == MessageKind::learned && !m_ended.contains(message.xid)) return;
        inform(message, out.message);
        send(std::move(out.message), 0, token, outputs);
    };
    const auto finish = [&](const commit::Finish&) {
        if (proves_nothing || m_finished.knowledge(message.xid) != events::Knowledge::unknown) return;  // it answers an inquiry of before the commit, and is no news
        m_finished.finish(message.xid, events::Knowledge::aborted);
    };
    const auto never = [](const auto&) { INDOUBT_CHECK(false, "a presumption has an effect that only an instance can have"); };
    const base::Overloaded of_an_instance{
        [&](const commit::Append& it) { never(it); }, [&](const commit::SetTimer& it) { never(it); }, [&](const commit::CancelTimer& it) { never(it); },
        [&](const commit::AskVote& it) { never(it); }, [&](const commit::Apply& it) { never(it); }, [&](const commit::Undo& it) { never(it); },
        [&](const commit::Decide& it) { never(it); }, [&](const commit::Answer& it) { never(it); }, [&](const commit::Observe& it) { never(it); },
        [&](const commit::Tell& it) { never(it); }, [&](const commit::Book& it) { never(it); }};
    for (auto& effect : effects) std::visit(base::Overloaded{answer, finish, of_an_instance}, effect);
}

// A branch that is over can still tell what it knows for good, instead of "unknown" or a bare ACK.
void Core::inform(const events::Message& asked, events::Message& reply) const {
    if (reply.kind == MessageKind::ack) {
        reply.heuristic = m_finished.heuristic(asked.xid);
        return;
    }
    if (reply.kind == MessageKind::undecided) {
        // What is over here was acknowledged by every branch, if it was committed: one that is still in doubt can only be told ABORT.
        if (m_ended.contains(asked.xid)) reply.kind = m_ended.knowledge(asked.xid) == events::Knowledge::committed ? MessageKind::commit : MessageKind::abort;
        reply.presumed = true;
    }
    if (reply.kind == MessageKind::learned) reply.knowledge = m_ended.knowledge(asked.xid);
    if (reply.kind != MessageKind::peer_answer && reply.kind != MessageKind::state_report) return;
    const events::Knowledge known = m_finished.knowledge(asked.xid);
    if (known == events::Knowledge::unknown) return;
    if (known == events::Knowledge::refused) {
        // As a living branch would: only of an updater, and only behind a durable refusal (DESIGN.md, identity and amnesia).
        const bool updater = std::any_of(asked.enrolled.begin(), asked.enrolled.end(), [&](const auto& e) { return e.node == m_config.self && e.updater; });
        const bool lazy = std::any_of(m_lazy_refusals.begin(), m_lazy_refusals.end(), [&](const auto& entry) { return entry.second == asked.xid; });
        if (!updater || lazy) return;
    }
    reply.knowledge = known;
    reply.presumed = false;
}

void Core::on_order(const OperatorOrder& order, std::uint64_t token, Outputs& outputs) {
    const bool at_coordinator = order_for_manager(order);
    const Key key{order.xid, at_coordinator};
    OutAnswer answer;
    answer.request = order.request;
    answer.xid = order.xid;
    auto turn_away = [&](const base::Error& error) {
        answer.reject(error);
        events::Note note;
        note.text = msg("%1: %2", base::term(events::word(order.kind)), answer.text);
        note.order = order.note;
        observe(order.xid, events::EventKind::refuse, std::move(note), 0, token, outputs);
        outputs.push_back({std::move(answer), 0, token});
    };
    const commit::Order asked{order.kind, order.note, order.proof_lsn, order.proof_node, order.enrolled};
    if (!m_instances.contains(key) && order.kind == OrderKind::refuse && !at_coordinator && !m_finished.contains(order.xid)) {
        if (m_losses.cover(order.xid, m_config.self)) return turn_away(base::failed_precondition(msg("node %1 has lost its records of that period: it may have voted YES, so it cannot vote NO", m_config.self.name())));
        const auto protocol = commit::find_protocol(m_config.shape->protocol.name);
        if (protocol) m_instances[key].machine = (*protocol)->make_participant(context(order.xid.coordinator), order.xid, m_config.shape->protocol);
    }
    const auto found = m_instances.find(key);
    if (found == m_instances.end() || order.xid.empty()) {
        return turn_away(base::failed_precondition(at_coordinator ? msg("coordinator %1 has no open transaction %2: it has finished or "
                                                                        "never started", m_config.self.name(), order.xid.short_text())
                                        : msg("node %1 has no open branch of %2", m_config.self.name(), order.xid.short_text())));
    }
    if (auto allowed = found->second.machine->permits(asked); !allowed) {
        if (found->second.machine->phase() == commit::Phase::none) m_instances.erase(found);  // made for this order alone
        return turn_away(allowed.error());
    }
    if (auto can = can_book(*this, asked, order.xid); !can) return turn_away(can.error());
    if (!at_coordinator && m_forced_answers.contains(order.xid))
        return turn_away(base::unavailable(msg("the external accounts of %1 are still booking an earlier action; try again shortly", m_config.self.name())));
    const bool compensates_externally = order.kind == OrderKind::compensate && m_books.external();
    if (order.kind == OrderKind::compensate && !compensates_externally)
        if (auto held = m_books.hold_compensation(order.xid, found->second.records, m_config.self); !held) return turn_away(held.error());

    // The order itself is on disk before anything it causes leaves. It is chained to the one before as it is appended, for only
    // then is it sure to come behind that one (core_effects.cpp).
    auto note = std::make_shared<events::OperatorNote>(order.note ? *order.note : events::OperatorNote{});
    if (note->action.empty()) note->action = base::term(events::word(order.kind));
    events::Record record;
    record.kind = RecordKind::order;
    record.forced = true;
    record.xid = order.xid;
    record.coordinator = at_coordinator;
    record.order = note;
    observe_order(order.xid, note, token, outputs);

    Instance& instance = found->second;
    instance.held.emplace_back(commit::Append{std::move(record), {}}, token);
    commit::Effects effects;
    if (compensates_externally) effects.emplace_back(commit::Book{});  // The machine hears of it once it is booked.
    else instance.machine->step(commit::Order{asked.kind, note, asked.proof_lsn, asked.proof_node, asked.enrolled}, effects);
    for (auto& effect : effects) instance.held.emplace_back(std::move(effect), token);
    answer.text = msg("%1 carried out at %2", base::term(events::word(order.kind)), m_config.self.name());
    if (m_books.external() && (order.kind == OrderKind::force_commit || order.kind == OrderKind::force_rollback || compensates_externally))
        m_forced_answers[order.xid] = {order.kind == OrderKind::force_commit ? events::Outcome::commit : events::Outcome::abort, std::move(answer), note, token};
    else instance.held.emplace_back(std::move(answer), token);
    release(key, outputs);
}

void Core::on_open(const OpenAccounts& open, std::uint64_t token, Outputs& outputs) {
    constexpr std::size_t chunk = 500;  // lines of one record
    OutAnswer answer;
    answer.request = open.request;
    auto unopened = m_books.unopened(open.lines);
    if (const auto agree = can_open(*this, open.lines); unopened && !agree) unopened = agree.error();
    if (m_books.external()) unopened = needs_ledger(m_config.self);
    if (const auto opened = unopened ? m_books.open(*unopened) : base::Result<std::size_t>(unopened.error()); !opened) {
        answer.reject(opened.error());
        outputs.push_back({std::move(answer), 0, token});
        return;
    }
    std::vector<events::AccountLine>& fresh = *unopened;
    if (m_losses.any()) std::ranges::move(lost_openings(open), std::back_inserter(fresh));
    open_again(fresh);
    std::uint64_t last = 0;
    for (std::size_t i = 0; i < fresh.size(); i += chunk) {
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::account;
        record->order = open.note;
        record->forced = i + chunk >= fresh.size();  // one sync for all: the log is a prefix
        record->accounts.assign(fresh.begin() + static_cast<std::ptrdiff_t>(i), fresh.begin() + static_cast<std::ptrdiff_t>(std::min(i + chunk, fresh.size())));
        last = append(std::move(record), {}, token, 0, outputs);
    }
    answer.text = base::verbatim(std::to_string(fresh.size()));
    answer_when_durable(last, std::move(answer), token, outputs);
}

void Core::on_set(const SetAccount& set, std::uint64_t token, Outputs& outputs) {
    OutAnswer answer;
    answer.request = set.request;
    const auto line = m_books.line(set.account);
    const events::AccountLine after = line ? events::with_settings(*line, set.settings) : events::AccountLine{};
    if (m_books.external()) {
        answer.reject(needs_ledger(m_config.self));
    } else if (!line) {
        answer.reject(base::not_found(msg("account %1 does not exist at %2", set.account, m_config.self.name())));
    } else if (auto can = can_set(*this, set.account, after); !can) {
        answer.reject(can.error());
    }
    if (answer.code != base::ErrorCode::ok || after == *line) {  // nothing to write down
        outputs.push_back({std::move(answer), 0, token});
        return;
    }
    auto note = std::make_shared<events::OperatorNote>(set.note ? *set.note : events::OperatorNote{});
    if (note->action.empty()) note->action = msg("set account");
    events::Record record;
    record.kind = RecordKind::account_set;
    record.forced = true;
    record.text = base::verbatim(set.account);
    record.accounts = {after};
    record.accounts.front().posted_minor = record.accounts.front().spent_minor = 0;  // no settings
    record.accounts.front().spent_day.clear();
    record.order = std::move(note);
    chain(record);
    observe_order({}, record.order, token, outputs, set.account);
    const std::uint64_t lsn = append(std::make_shared<const events::Record>(std::move(record)), {}, token, 0, outputs);
    m_answers.push_back({lsn, std::move(answer), token});
    std::vector<ledger::Granted> list;
    m_books.set(set.account, after, list);
    granted(list, 0, token, outputs);  // whoever waited for nothing else any more; what they write comes behind that record
}

void Core::on_audit(const AuditOrder& audit, std::uint64_t token, Outputs& outputs) {
    auto note = std::make_shared<events::OperatorNote>(audit.note ? *audit.note : events::OperatorNote{});
    note->previous = m_order_hash;
    auto record = std::make_shared<events::Record>();
    record->kind = RecordKind::order;
    record->forced = true;
    record->xid = audit.xid;
    record->coordinator = m_config.manages();
    record->order = note;
    m_order_hash = events::hash_value(*record);
    observe_order(audit.xid, note, token, outputs);
    OutAnswer answer;
    answer.request = audit.request;
    answer.xid = audit.xid;
    answer.text = note->action;
    m_answers.push_back({append(std::move(record), {}, token, 0, outputs), std::move(answer), token});
}

std::vector<Core::Key> Core::sorted_keys() const {
    std::vector<Key> keys;
    for (const auto& [key, instance] : m_instances) keys.push_back(key);
    std::sort(keys.begin(), keys.end());
    return keys;
}

std::vector<Xid> Core::open() const {
    std::vector<Xid> list;
    for (const auto& [key, instance] : m_instances)
        if (!key.xid.coordinator.empty()) list.push_back(key.xid);
    std::sort(list.begin(), list.end());
    return list;
}

const commit::Machine* Core::instance(const Xid& xid, bool coordinator) const {
    const auto found = m_instances.find({xid, coordinator});
    return found == m_instances.end() || !found->second.machine ? nullptr : found->second.machine.operator->();
}

const std::vector<events::RecordPtr>* Core::records(const Xid& xid, bool coordinator) const {
    const auto found = m_instances.find({xid, coordinator});
    return found == m_instances.end() ? nullptr : &found->second.records;
}

std::vector<std::pair<Xid, std::string>> Core::describe() const {
    std::vector<std::pair<Xid, std::string>> list;
    for (const auto& [key, instance] : m_instances)
        if (instance.machine) list.emplace_back(key.xid, instance.machine->describe());
    std::sort(list.begin(), list.end());
    return list;
}

}  // namespace indoubt::runtime
