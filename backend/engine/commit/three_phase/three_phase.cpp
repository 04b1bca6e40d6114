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
    own.insert(own.begin(), msg("Voting works as in two-phase commit. After the last YES, the coordinator sends PRE-COMMIT, and it "
                                "commits once the branches have acknowledged. This extra phase separates \"may still abort\" from \"has "
                                "committed\"."));
    return {std::move(own), std::move(blocks), std::move(breaks)};
}

Text elects() { return msg("If the coordinator stops responding, the sites elect a new one, which collects their states. It moves them "
                           "towards commit or abort, and decides only when a quorum has followed."); }
Text waits() { return msg("When a group of sites has no quorum. An even split blocks both groups. A connected quorum can decide."); }
Text survives() { return msg("A disk that loses acknowledged writes. Crashes, message loss, partitions and false failure reports are "
                             "tolerated."); }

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
        "accurate failure detection; no partitions; at least one site stays up; reliable FIFO links; a site's messages arrive before "
        "its failure is reported; a restarted site only inquires");
    protocol.declared = declared(Declared::sites, Keepers::operational_branches);
    protocol.explained = explained({msg("If the coordinator fails, the remaining sites elect a new one, which decides from its own "
                                        "state: commit if it is pre-committed or committed, otherwise abort.")},
                                   {msg("Never, while the assumptions hold and one site stays up. After a total failure, all sites wait "
                                        "until the last one to fail has recovered.")},
                                   {msg("A partition or a false failure report. Each side decides from its own state, and the decisions "
                                        "can differ.")});
    return protocol;
}

Protocol quorum_protocol() {
    Protocol protocol = row<majority>(translatable("quorum-based three-phase commit"));
    protocol.declared = declared(Declared::quorum, Keepers::branches);
    protocol.explained = explained({elects(), msg("A pre-committed site never becomes pre-aborted, and vice versa.")},
                                   {waits(), msg("Even a quorum can block if earlier attempts left some sites pre-committed and others "
                                                 "pre-aborted.")}, {survives()});
    return protocol;
}

Protocol e3pc_protocol() {
    Protocol protocol = row<e3pc>(translatable("enhanced three-phase commit"));
    protocol.declared = declared(Declared::elected, Keepers::branches);
    protocol.explained = explained({elects(), msg("Each site keeps two counters, for the last election and the last attempt. They let a "
                                                  "site change direction in a later attempt, so a connected quorum can always decide, "
                                                  "regardless of earlier attempts.")},
                                   {waits()}, {survives()});
    return protocol;
}

Protocol quorum_commit_counterexample() {
    Protocol protocol = row<quorum_commit>(translatable("counterexample: quorum-commit 3PC"));
    protocol.declared = {.termination = Declared::sites, .delays = 5};
    protocol.explained = two_phase::refuted(explained({msg("If the coordinator stops responding, the connected branches decide from "
                                                           "their states: commit if one is pre-committed, otherwise abort.")},
                                                      {msg("Only briefly: a branch that gets no response decides unilaterally, which is "
                                                           "the flaw.")}, {}),
                                            msg("Difference: the coordinator commits once a majority has acknowledged, but the "
                                                "termination protocol needs no quorum."),
                                            msg("A partition. The side that never received PRE-COMMIT aborts, while the other side "
                                                "commits."));
    protocol.refuted = {2, 0, 0};
    return protocol;
}

}  // namespace indoubt::commit::three_phase
