// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/counterexample/counterexample.h"

#include "base/text.h"
#include "engine/commit/counterexample/backup.h"
#include "engine/commit/two_phase/policy.h"
#include "engine/commit/two_phase/row.h"

namespace indoubt::commit::counterexample {

namespace {

using two_phase::Policy;
constexpr Policy majority = {.name = "x-majority-2pc", .majority = true};
constexpr Policy early = {.name = "x-premature-end", .early_end = true};
constexpr Policy lazy_collecting = {.name = "x-pc-unforced-collecting", .ack_commit = false, .ack_abort = true, .presumption = Outcome::commit};
constexpr Policy unfenced = {.name = "x-unfenced-backup", .ask_managers = true};

template <const Policy& policy>
Protocol refused(std::string_view title, Explained explained, Refuted refuted) {
    Protocol protocol = two_phase::row<policy>(title);
    protocol.payments = false;
    protocol.explained = std::move(explained);
    protocol.refuted = refuted;
    return protocol;
}

}  // namespace

Protocol majority_two_phase() {
    return refused<majority>(translatable("counterexample: commit by majority vote"),
                             two_phase::refuted(two_phase::explained_presumed_abort(), msg("Difference: the coordinator commits as soon "
                                                                                           "as a majority has voted YES."), msg("A branch that voted NO, or has not voted, receives COMMIT for funds that it never put on hold.")),
                             {3, 0, 0});
}

Protocol premature_end() {
    return refused<early>(translatable("counterexample: END before the ACKs"),
                          two_phase::refuted(two_phase::explained_presumed_abort(), msg("Difference: the coordinator logs END and "
                                                                                        "forgets the payment before all ACKs have "
                                                                                        "arrived."), msg("A branch that missed COMMIT inquires later. The coordinator has no record and presumes ABORT.")),
                          {2, 0, 1});
}

Protocol unforced_collecting() {
    Protocol protocol = refused<lazy_collecting>(translatable("counterexample: presumed commit without its forced collecting record"),
                                    two_phase::refuted(two_phase::explained_presumed_commit(), msg("Difference: the list of branches is not forced to the log before PREPARE is sent."),
                                                       msg("The coordinator crashes before it decides. After the restart it has no "
                                                           "record and presumes COMMIT.")),
                                    {2, 0, 1});
    protocol.declared = {.acks_commit = false, .acks_abort = true, .collects = true, .presumes_commit = true};  // as if it were what it says
    return protocol;
}

Protocol unfenced_backup() {
    Protocol protocol = refused<unfenced>(translatable("counterexample: a backup coordinator without fencing"),
                                          two_phase::refuted(two_phase::explained_presumed_abort(), msg("Difference: a backup takes over from a coordinator that it suspects has failed, but the coordinator can still decide."),
                                                             msg("Both decide: the backup aborts a payment that the coordinator commits.")),
                                          {2, 1, 0});
    protocol.make_coordinator = [](const Context& context, const Xid& xid, const ProtocolChoice& choice) {
        if (xid.coordinator != context.self) return MachineValue(std::make_unique<Backup>(context, xid, choice));
        return two_phase::make_coordinator(unfenced, context, xid, choice);
    };
    protocol.opens = [](const Context& context, const Message& message) { return message.kind == events::MessageKind::inquiry && message.xid.coordinator != context.self; };
    return protocol;
}

}  // namespace indoubt::commit::counterexample
