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
    return refused<majority>(translatable("counter-example: commit by majority vote"),
                             two_phase::refuted(two_phase::explained_presumed_abort(), msg("Changed: it commits once more than half said YES."), msg("A branch that said NO, or has not voted, is told to commit money that it never held.")),
                             {3, 0, 0});
}

Protocol premature_end() {
    return refused<early>(translatable("counter-example: END before the ACKs"),
                          two_phase::refuted(two_phase::explained_presumed_abort(), msg("Changed: END is written, and the payment forgotten, before the ACKs are in."), msg("A branch that missed COMMIT asks later, and nothing known means ABORT.")),
                          {2, 0, 1});
}

Protocol unforced_collecting() {
    Protocol protocol = refused<lazy_collecting>(translatable("counter-example: presumed commit without its forced collecting record"),
                                    two_phase::refuted(two_phase::explained_presumed_commit(), msg("Changed: the names of the branches are not forced before PREPARE leaves."),
                                                       msg("The coordinator crashes before a decision, comes back with nothing, and nothing known means COMMIT.")),
                                    {2, 0, 1});
    protocol.declared = {.acks_commit = false, .acks_abort = true, .collects = true, .presumes_commit = true};  // as if it were what it says
    return protocol;
}

Protocol unfenced_backup() {
    Protocol protocol = refused<unfenced>(translatable("counter-example: a backup coordinator without a fence"),
                                          two_phase::refuted(two_phase::explained_presumed_abort(), msg("Changed: a backup answers for a coordinator that it takes for dead, and nothing stops that one from deciding."),
                                                             msg("Both decide: the backup aborts what the coordinator commits.")),
                                          {2, 1, 0});
    protocol.make_coordinator = [](const Context& context, const Xid& xid, const ProtocolChoice& choice) {
        if (xid.coordinator != context.self) return MachineValue(std::make_unique<Backup>(context, xid, choice));
        return two_phase::make_coordinator(unfenced, context, xid, choice);
    };
    protocol.opens = [](const Context& context, const Message& message) { return message.kind == events::MessageKind::inquiry && message.xid.coordinator != context.self; };
    return protocol;
}

}  // namespace indoubt::commit::counterexample
