// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/move_words.h"

#include <algorithm>
#include <utility>

#include "base/overloaded.h"
#include "engine/commit/etcd/store.h"

namespace indoubt::simulation {

namespace {

struct MoveWords {
    Text label, description;
};

// A node with its role, at the beginning of a sentence and within one.
struct RoleWords {
    Text subject, object;
};

RoleWords role_words(NodeId node, const World& world) {
    const std::string name = node.name();
    if (std::ranges::count(world.participants(), node) > 0) return {msg("Participant %1", name), msg("participant %1", name)};
    const commit::Declared& declared = commit::declared_of(world.protocol().name);
    if (declared.replicates) return {msg("Replica %1", name), msg("replica %1", name)};
    if (node == world.coordinator()) return {msg("Coordinator %1", name), msg("coordinator %1", name)};
    if (node == commit::etcd::store_node()) return {base::verbatim(name), base::verbatim(name)};
    if (declared.uses_store) return {msg("Coordinator %1", name), msg("coordinator %1", name)};
    if (declared.acceptors) return {msg("Acceptor %1", name), msg("acceptor %1", name)};
    return {msg("Backup coordinator %1", name), msg("backup coordinator %1", name)};
}

MoveWords timer_words(const PlannedMove& move, const Text& who, const World& world) {
    using commit::TimerKind;
    switch (move.timer) {
        case TimerKind::prepare:
            if (!move.coordinator && world.core(move.node)->config().participates())
                return {msg("Time out: request a takeover"), msg("%1 times out and asks the other coordinators to take over.", who)};
            return {msg("Time out: stop waiting for votes"), msg("%1 times out while waiting for the votes.", who)};
        case TimerKind::retry:
            return {msg("Time out: send again"), msg("%1 times out while waiting for an answer and sends its message again.", who)};
        case TimerKind::inquiry:
            return {msg("Time out: ask for the outcome"), msg("%1 times out and asks for the outcome.", who)};
        case TimerKind::lock:
            return {msg("Time out: stop waiting for the lock"), msg("%1 times out while waiting for a lock and votes NO.", who)};
        case TimerKind::heartbeat:
            return {msg("Send a heartbeat"), msg("%1 sends a heartbeat to its followers.", who)};
        case TimerKind::collect:
            if (move.group) return {msg("Clean up in etcd"), msg("%1 removes its finished payments from etcd.", who)};
            return {msg("Time out: accept the votes so far"), msg("%1 times out and accepts the votes that it has received.", who)};
        case TimerKind::scheduled:
            return {msg("Time out: retry the stored requests"), msg("%1 tries its stored requests again.", who)};
        case TimerKind::election:
            break;
    }
    if (!move.group) return {msg("Time out: take over"), msg("%1 times out and tries to finish the payment itself.", who)};
    if (world.core(move.node)->leadership().leader == move.node)
        return {msg("Time out: step down"), msg("%1 has not heard from a majority and steps down as leader.", who)};
    if (commit::declared_of(world.protocol().name).replicates && world.core(move.node)->leadership().leader.empty())
        return {msg("Time out: start an election"), msg("%1 has no leader, times out and asks for pre-votes.", who)};
    return {msg("Time out: look for a leader"), msg("%1 has not heard from a leader and times out.", who)};
}

MoveWords order_words(const PlannedOrder& order, const World& world) {
    using commit::OrderKind;
    const Text node = role_words(order.node, world).object;
    const std::string& payment = order.reference;
    switch (order.kind) {
        case OrderKind::force_commit:
            return {msg("Operator: force a commit"), msg("An operator forces %1 to commit payment %2.", node, payment)};
        case OrderKind::force_rollback:
            return {msg("Operator: force a rollback"), msg("An operator forces %1 to roll back payment %2.", node, payment)};
        case OrderKind::compensate:
            return {msg("Operator: compensate"), msg("An operator tells %1 to compensate payment %2.", node, payment)};
        case OrderKind::forget:
            return {msg("Operator: forget"), msg("An operator tells %1 to forget payment %2.", node, payment)};
        case OrderKind::retry:
            return {msg("Operator: retry"), msg("An operator tells %1 to retry payment %2.", node, payment)};
        default:
            return {msg("Operator: abort"), msg("An operator tells %1 to abort payment %2.", node, payment)};
    }
}

MoveWords node_act_words(const NodeAct& act, const World& world) {
    const Text who = role_words(act.node, world).subject;
    switch (act.kind) {
        case NodeAct::Kind::crash:
            return {msg("Crash %1", act.node.name()), msg("%1 crashes.", who)};
        case NodeAct::Kind::restart:
            return {msg("Restart %1", act.node.name()), msg("%1 restarts and reads its log.", who)};
        case NodeAct::Kind::pause:
            return {msg("Pause %1", act.node.name()), msg("%1 pauses and stops responding.", who)};
        case NodeAct::Kind::resume:
            break;
    }
    return {msg("Resume %1", act.node.name()), msg("%1 resumes where it paused.", who)};
}

MoveWords heal_words(bool partitioned) {
    if (!partitioned) return {msg("Cancel the planned faults"), msg("The planned faults are cancelled.")};
    return {msg("Heal the network"), msg("The network is healed, and all faults are removed.")};
}

MoveWords step_words(const MoveFacts& facts, const World& world) {
    return std::visit(base::Overloaded{
                          [](const events::PaymentPtr& payment) -> MoveWords {
                              const std::string reference(events::best_reference(*payment));
                              return {msg("Submit payment %1", reference), msg("A client submits payment %1.", reference)};
                          },
                          [](const runtime::FaultRule& rule) -> MoveWords {
                              return {msg("Add the next fault"), msg("A fault is added: %1.", base::fault_rule(rule.text))};
                          },
                          [&](const Heal&) { return heal_words(facts.partitioned); },
                          [&](const NodeAct& act) { return node_act_words(act, world); },
                          [&](const PlannedOrder& order) { return order_words(order, world); },
                          [&](const PlannedAccounts& opened) -> MoveWords {
                              return {msg("Open accounts"), msg("%1 opens new accounts.", role_words(opened.node, world).subject)};
                          },
                      },
                      facts.step->act);
}

MoveWords message_words(const PlannedMove& move, const MoveFacts& facts, const World& world) {
    const Text& word = facts.message;
    const Text name = facts.purpose.empty() ? word : facts.purpose,
               kind = facts.purpose.empty() ? word : msg("%1 (%2)", word, facts.purpose);
    const std::string sender = move.other.name();
    const RoleWords to = role_words(move.node, world);
    const Text from = role_words(move.other, world).object;
    if (move.kind == PlannedMove::Kind::duplicate)
        return {msg("Duplicate %1 from %2", name, sender),
                msg("%1 receives %2 from %3, and a copy is still in transit.", to.subject, kind, from)};
    if (move.kind == PlannedMove::Kind::drop)
        return {msg("Drop %1 from %2", name, sender), world.up(move.node)
                                                          ? msg("%1 from %2 to %3 is lost.", kind, from, to.object)
                                                          : msg("%1 from %2 is lost because %3 is down.", kind, from, to.object)};
    return {msg("%1 from %2", name, sender), facts.again ? msg("%1 receives %2 from %3 again.", to.subject, kind, from)
                                                         : msg("%1 receives %2 from %3.", to.subject, kind, from)};
}

// A YES leaves only when the PREPARED record is on disk, which is a later move.
Text vote_description(const Text& who, events::Vote vote) {
    if (vote == events::Vote::yes) return msg("%1 can post its part and starts to log PREPARED.", who);
    return msg("%1 votes %2.", who, events::word(vote));
}

MoveWords move_words(const OfferedMove& offered, const MoveFacts& facts, const World& world) {
    using Kind = PlannedMove::Kind;
    const PlannedMove& move = offered.move;
    const Text who = role_words(move.node, world).subject;
    switch (move.kind) {
        case Kind::deliver:
        case Kind::drop:
        case Kind::duplicate:
            return message_words(move, facts, world);
        case Kind::timer:
            return timer_words(move, who, world);
        case Kind::vote:
            if (move.vote == events::Vote::none) return {msg("Check the accounts and vote"), msg("%1 checks its accounts and votes.", who)};
            return {msg("Vote %1", events::word(move.vote)), vote_description(who, move.vote)};
        case Kind::sync:
            if (facts.records.empty()) return {msg("Write the log to disk"), msg("%1 writes its log to disk.", who)};
            return {msg("Write %1 to disk", facts.records), msg("%1 writes %2 to disk.", who, facts.records)};
        case Kind::crash:
            return {msg("Crash"), move.lost > 0 ? msg("%1 crashes, and its disk loses records that were already written.", who)
                                                : msg("%1 crashes.", who)};
        case Kind::restart:
            return {msg("Restart"), msg("%1 restarts and reads its log.", who)};
        case Kind::report: {
            const Text other = role_words(move.other, world).object;
            if (offered.mistaken)
                return {msg("Wrongly suspect %1", move.other.name()), msg("%1 wrongly concludes that %2 is down.", who, other)};
            if (commit::declared_of(world.protocol().name).replicates && world.core(move.node)->leadership().leader == move.other)
                return {msg("Time out: no heartbeat from %1", move.other.name()),
                        msg("%1 gets no heartbeat from its leader and starts its election timer.", who)};
            return {msg("Detect that %1 is down", move.other.name()), msg("%1 detects that %2 is down.", who, other)};
        }
        case Kind::partition: {
            std::vector<Text> side;
            for (const NodeId node : move.side) side.push_back(role_words(node, world).object);
            return {msg("Partition the network"), msg("A network partition separates %1 from the other nodes.", base::join_and(side))};
        }
        case Kind::heal:
            return heal_words(facts.partitioned);
        case Kind::order:
            return order_words({facts.ordered_payment, move.node, move.order, {}}, world);
        case Kind::step:
        case Kind::pay:
        case Kind::client:  // The client names its own moves.
            break;
    }
    return step_words(facts, world);
}

Text about_payment(const MoveFacts& facts, const Text& sentence) {
    return facts.payment.empty() ? sentence : msg("Payment %1: %2", facts.payment, sentence);
}

}  // namespace

void name_move(OfferedMove& offered, const MoveFacts& facts, const World& world) {
    MoveWords words = move_words(offered, facts, world);
    offered.label = facts.payment.empty() ? std::move(words.label) : msg("%1 (%2)", words.label, facts.payment);
    offered.description = offered.move.kind == PlannedMove::Kind::order ? words.description : about_payment(facts, words.description);
}

void tell_outcome(OfferedMove& made, const MoveFacts& facts, std::span<const Event> caused, const World& world) {
    using events::EventKind;
    const bool voted = made.move.kind == PlannedMove::Kind::vote;
    const bool sends_yes = std::ranges::any_of(
        caused, [](const Event& event) { return event.kind == EventKind::send && event.message()->kind == events::MessageKind::vote_yes; });
    if (sends_yes && made.move.kind == PlannedMove::Kind::sync && !facts.records.empty())
        made.description =
            about_payment(facts, msg("%1 writes %2 to disk and sends YES.", role_words(made.move.node, world).subject, facts.records));
    for (const Event& event : caused) {
        const auto who = [&] { return role_words(event.node, world).subject; };
        if (voted && event.kind == EventKind::wait) {
            made.description = about_payment(facts, msg("%1 cannot vote yet and waits for a lock.", who()));
        } else if (voted && event.kind == EventKind::vote && sends_yes) {  // a protocol that does not wait for its disk
            made.description = about_payment(facts, msg("%1 votes %2.", who(), events::word(events::Vote::yes)));
        } else if (voted && event.kind == EventKind::vote) {
            const events::Note& note = *event.note();
            const bool refused = note.vote == events::Vote::no && !note.text.empty();
            made.description =
                about_payment(facts, refused ? msg("%1 votes NO: %2.", who(), note.text) : vote_description(who(), note.vote));
        } else if (event.kind == EventKind::crash && event.fault != 0) {
            made.description = msg("%1 Then %2 crashes.", made.description, role_words(event.node, world).object);
        } else if (event.kind == EventKind::hold) {
            made.description = about_payment(facts, msg("A fault holds back %1 before it reaches %2.", events::word(event.message()->kind),
                                                        role_words(event.node, world).object));
        }
    }
}

}  // namespace indoubt::simulation
