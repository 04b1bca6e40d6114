// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/paxos/paxos.h"

#include "base/text.h"
#include "engine/commit/paxos/manager.h"
#include "engine/commit/paxos/participant.h"
#include "engine/commit/two_phase/row.h"

namespace indoubt::commit::paxos {

namespace {

using events::MessageKind;
using two_phase::Policy;

constexpr Policy normal = {.name = "paxos-commit", .ask_managers = true, .acceptors = true};
constexpr Policy faster = {.name = "paxos-commit-fast", .ask_managers = true, .acceptors = true};

// Only whoever began it in this very life may conclude from its having nothing: it keeps a commit until every ACK is in. A single
// acceptor may always: what it did not write down nobody has.
void presume(const Context& context, const Message& message, Effects& effects) {
    const bool own = message.xid.coordinator == context.self;
    const bool conclusive = own && (message.xid.incarnation == context.incarnation || two_phase::managers_of(context).size() == 1);
    switch (message.kind) {
        case MessageKind::vote_yes:
        case MessageKind::inquiry:
            if (conclusive) return two_phase::presume(normal, context, message, effects);
            effects.push_back(Send{Identity{context, message.xid, message.protocol}.to(message.from, MessageKind::undecided)});  // or what the core remembers of it
            return;
        case MessageKind::phase_1a:
        case MessageKind::phase_2a:
        case MessageKind::phase_2b: {  // over: everybody has acknowledged it, or it was aborted. The core adds what it remembers
            Message learned = Identity{context, message.xid, message.protocol}.to(message.from, MessageKind::learned);
            auto agreement = std::make_shared<events::Agreement>();
            agreement->granted = true;
            learned.agreement = std::move(agreement);
            effects.push_back(Send{std::move(learned)});
            return;
        }
        default: return two_phase::presume(normal, context, message, effects);
    }
}

bool opens(const Context& context, const Message& message) {
    if (two_phase::managers_of(context).size() == 1) return false;
    switch (message.kind) {
        case MessageKind::vote_yes:
        case MessageKind::vote_no:
        case MessageKind::vote_read_only:
        case MessageKind::inquiry:
        case MessageKind::phase_1a:
        case MessageKind::phase_2a: return !message.enrolled.empty();
        default: return false;
    }
}

template <bool is_faster>
MachineValue make_manager(const Context& context, const Xid& xid, const ProtocolChoice& choice) {
    return MachineValue(std::make_unique<Manager>(context, xid, choice, is_faster));
}

// Gray and Lamport 2006, section 5.3 and figure 6; as built: the same with N ACKs, a client outside and the branches' own outcome records.
std::optional<CostFigures> normal_cost(const CostQuestion& q) {
    const std::uint32_t n = q.participants, f = q.faults, wait = f > 0 ? 1 : 0;  // with one acceptor there is nobody else to hear from
    if (q.noes + q.readers > 0 || q.convention == Convention::unacknowledged) return std::nullopt;
    if (q.convention == Convention::as_built) return CostFigures{n * (f + 4) + f, 3 + wait, 2 * n + f + 1};
    // Co-located with two participants, each vote is at an acceptor's already when the other's comes: no chain is longer than 2PC's.
    return q.colocated ? CostFigures{n * (f + 3) - 3, 3 + (n > 2 ? wait : 0), n + f + 1} : CostFigures{(n + 1) * (f + 3) - 4, 4 + wait, n + f + 1};
}

std::optional<CostFigures> faster_cost(const CostQuestion& q) {
    const std::uint32_t n = q.participants, f = q.faults;
    if (q.noes + q.readers > 0 || q.convention == Convention::unacknowledged) return std::nullopt;
    if (q.convention == Convention::as_built) return CostFigures{n * (2 * f + 4), 3, 2 * n + f + 1};
    return q.colocated ? CostFigures{(n - 1) * (2 * f + 3), 3, n + f + 1} : CostFigures{n * (2 * f + 3) - 1, 4, n + f + 1};
}

Explained explained(const Text& who_tells) {
    Explained words;
    words.rules = {msg("Each branch's vote is a separate consensus instance among 2F+1 acceptors, with ballot 0 reserved for the "
                       "branch. The payment commits when every instance has chosen prepared."), who_tells,
                   msg("If the leader stops responding, another takes over with a higher ballot. It proposes aborted for any branch "
                       "whose vote it cannot find at F+1 acceptors. With F = 0, the messages are exactly those of two-phase commit.")};
    words.blocks = {msg("When more than F of the 2F+1 acceptors are unreachable. With F = 0, when the coordinator is unreachable.")};
    words.breaks = {msg("An acceptor that loses a promise or an accepted value. Crashes, message loss, delays and partitions are "
                        "tolerated.")};
    return words;
}

}  // namespace

Protocol paxos_commit() {
    Protocol protocol = two_phase::row<normal>(translatable("Paxos Commit"));
    protocol.make_coordinator = make_manager<false>;
    protocol.declared = {.acceptors = true, .decides_elsewhere = true, .delays = 4, .keepers = Keepers::managers, .formula = "N(F+4)+F / 4 / 2N+F+1", .cost = normal_cost};
    protocol.explained = explained(msg("The acceptors report to the leader, which notifies the branches."));
    protocol.presume = presume;
    protocol.opens = opens;
    protocol.alone_presumes_abort = false;
    return protocol;
}

Protocol faster_paxos_commit() {
    Protocol protocol = two_phase::row<faster>(translatable("Faster Paxos Commit"));
    protocol.make_coordinator = make_manager<true>;
    protocol.declared = {.acceptors = true, .decides_elsewhere = true, .keepers = Keepers::managers, .formula = "N(2F+4) / 3 / 2N+F+1", .cost = faster_cost};
    protocol.explained = explained(msg("The acceptors report directly to every branch. This saves one message delay but takes more "
                                       "messages."));
    protocol.make_participant = [](const Context& context, const Xid& xid, const ProtocolChoice& choice) {
        return MachineValue(std::make_unique<FasterParticipant>(faster, context, xid, choice));
    };
    protocol.presume = presume;
    protocol.opens = opens;
    protocol.alone_presumes_abort = false;
    return protocol;
}

}  // namespace indoubt::commit::paxos
