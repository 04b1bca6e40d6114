// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/three_phase/three_phase.h"

#include "base/text.h"
#include "engine/commit/three_phase/coordinator.h"
#include "engine/commit/three_phase/participant.h"
#include "engine/commit/two_phase/row.h"

namespace indoubt::commit::three_phase {

namespace {

using events::MessageKind;

// As in presumed abort, with one difference: any branch may bring a COMMIT, and its ACK is the coordinator's. What a branch that is
// over still knows, the core adds.
void presume(const Rules& rules, const Context& context, const Message& message, Effects& effects) {
    Message reply = Identity{context, message.xid, message.protocol}.to(message.from, message.kind);
    reply.presumed = true;
    switch (message.kind) {
        case MessageKind::commit:
            if (message.to_manager) return;  // the coordinator has forgotten: it had every ACK
            reply.kind = MessageKind::ack;
            reply.to = context.coordinator;
            break;
        case MessageKind::pre_commit:
        case MessageKind::state_request:
        case MessageKind::move:
            reply.kind = MessageKind::state_report;
            reply.to_manager = !message.agreement;
            if (message.agreement) reply.agreement = std::make_shared<events::Agreement>();
            break;
        default: return two_phase::presume(rules.votes, context, message, effects);
    }
    effects.push_back(Send{std::move(reply)});
}

std::optional<CostFigures> cost(const CostQuestion& q) {
    if (q.noes + q.readers > 0 || q.colocated) return std::nullopt;
    if (q.convention == Convention::as_built) return CostFigures{6 * q.participants, 5, 3 * q.participants + 2};
    if (q.convention == Convention::unacknowledged) return CostFigures{5 * q.participants, 5, 2 * q.participants + 2};
    return std::nullopt;
}

Declared declared(Declared::Termination termination, Keepers keepers) { return {.termination = termination, .delays = 5, .keepers = keepers, .formula = "6N / 5 / 3N+2", .cost = cost}; }

Explained explained(std::vector<Text> own, std::vector<Text> blocks, std::vector<Text> breaks) {
    own.insert(own.begin(), msg("Votes as in two-phase commit. After the last YES the coordinator first tells all to pre-commit, and commits once they have acknowledged: between \"may still abort\" and \"has committed\" lies a phase that all must pass."));
    return {std::move(own), std::move(blocks), std::move(breaks)};
}

Text elects() { return msg("When the coordinator is silent the sites elect another, which asks all where they stand. It may move them towards commit or towards abort, and finishes only with a quorum on that side."); }
Text waits() { return msg("A group without a quorum waits: so does every group where the sites split evenly. A quorum that can talk to itself decides."); }
Text survives() { return msg("Crashes, losses and partitions do not, and a failure detector that is wrong does not. A disk that loses what it reported as written does."); }

template <const Rules& rules>
Protocol row(std::string_view title) {
    Protocol protocol;
    protocol.name = rules.votes.name;
    protocol.title = title;
    protocol.payments = !rules.enough;
    protocol.make_coordinator = [](const Context& context, const Xid& xid, const ProtocolChoice& choice) { return MachineValue(std::make_unique<Coordinator>(rules, context, xid, choice)); };
    protocol.make_participant = [](const Context& context, const Xid& xid, const ProtocolChoice& choice) { return MachineValue(std::make_unique<Participant>(rules, context, xid, choice)); };
    protocol.presume = [](const Context& context, const Message& message, Effects& effects) { presume(rules, context, message, effects); };
    protocol.hears_failures = rules.detects();
    return protocol;
}

}  // namespace

Protocol classic_protocol() {
    Protocol protocol = row<classic>(translatable("three-phase commit, site failures only"));
    protocol.assumptions = translatable(
        "failures are detected accurately; no partition; not all sites fail; links lose nothing and keep their order; what a site sent arrives before its failure is "
        "reported; a site that restarts only asks");
    protocol.declared = declared(Declared::sites, Keepers::operational_branches);
    protocol.explained = explained({msg("When the coordinator fails the others elect one of them, which decides by its own phase: pre-committed or committed means commit, anything before means abort.")},
                                   {msg("While its assumptions hold and one site stays up, nobody. After all have failed, everybody until the last to fail is back.")},
                                   {msg("A partition, or a report that a site is down which is not: both sides then decide by what they see, and they may see different things.")});
    return protocol;
}

Protocol quorum_protocol() {
    Protocol protocol = row<majority>(translatable("three-phase commit by quorum"));
    protocol.declared = declared(Declared::quorum, Keepers::branches);
    protocol.explained = explained({elects(), msg("Who has pre-committed never turns to pre-aborted, nor back.")},
                                   {waits(), msg("Unless earlier attempts have left some pre-committed and some pre-aborted: then even a quorum may have to wait.")}, {survives()});
    return protocol;
}

Protocol e3pc_protocol() {
    Protocol protocol = row<e3pc>(translatable("enhanced three-phase commit"));
    protocol.declared = declared(Declared::elected, Keepers::branches);
    protocol.explained = explained({elects(), msg("Two counters per site, of the last election and of the last attempt, let a site change its side in a later attempt: a quorum that meets again always decides, whatever earlier attempts left behind.")},
                                   {waits()}, {survives()});
    return protocol;
}

Protocol quorum_commit_counterexample() {
    Protocol protocol = row<quorum_commit>(translatable("counter-example: quorum-commit 3PC"));
    protocol.declared = {.termination = Declared::sites, .delays = 5};
    protocol.explained = two_phase::refuted(explained({msg("When the coordinator is silent the branches that hear each other decide by where they stand: pre-committed means commit, else abort.")},
                                                      {msg("Nobody for long: whoever hears nothing decides by itself, which is what is wrong with it.")}, {}),
                                            msg("Changed: the coordinator commits at a majority of the acknowledgements, and those who end a payment without it need no quorum."),
                                            msg("A partition: who never heard PRE-COMMIT aborts on one side, and the other side commits."));
    protocol.refuted = {2, 0, 0};
    return protocol;
}

}  // namespace indoubt::commit::three_phase
