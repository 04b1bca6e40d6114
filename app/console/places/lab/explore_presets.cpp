// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/explore_presets.h"

#include "places/lab/explore_page.h"

namespace indoubt::console::lab {

QList<ExplorePreset> explorePresets() {
    using simulation::SagaVariant;
    const auto sagaPreset = [](const char* id, SagaVariant variant, const QString& title, const QString& description) {
        return ExplorePreset{
            .id = id, .title = title, .description = description, .protocol = "2pc-pa", .crashes = 2, .restarts = 2, .saga = variant};
    };
    return {
        {.id = "2pc-blocks",
         .title = ExplorePage::tr("2PC blocks after a coordinator crash"),
         .description = ExplorePage::tr("Two participants, one crash and one restart. Atomicity holds, but a prepared participant must "
                                        "wait until the coordinator restarts."),
         .protocol = "2pc-pa",
         .crashes = 1,
         .restarts = 1},
        {.id = "3pc-survives",
         .title = ExplorePage::tr("3PC does not block after a crash"),
         .description = ExplorePage::tr("Two participants and one crash. With reliable links and a perfect failure detector, the nodes "
                                        "that remain always reach a decision."),
         .protocol = "3pc",
         .crashes = 1,
         .perfectDetector = true},
        {.id = "3pc-splits",
         .title = ExplorePage::tr("3PC splits under false failure reports"),
         .description = ExplorePage::tr("No node crashes, but a running node may be reported as down. One node then commits while "
                                        "another aborts."),
         .protocol = "3pc"},
        {.id = "quorum-3pc",
         .title = ExplorePage::tr("Quorum 3PC does not split"),
         .description = ExplorePage::tr("The same false failure reports cause no violation. A participant that cannot reach a quorum "
                                        "blocks instead."),
         .protocol = "3pc-quorum"},
        {.id = "paxos-commit",
         .title = ExplorePage::tr("Paxos Commit does not block after a crash"),
         .description = ExplorePage::tr("Two participants, three acceptors and one crash. If the leader fails, another acceptor takes "
                                        "over and decides."),
         .protocol = "paxos-commit",
         .faults = 1,
         .crashes = 1,
         .ballots = 1},
        {.id = "majority-voting",
         .title = ExplorePage::tr("Majority voting breaks atomicity"),
         .description = ExplorePage::tr("The coordinator commits as soon as two of three participants have voted YES. It does not "
                                        "wait for the third, which can still abort."),
         .protocol = "x-majority-2pc",
         .participants = 3},
        {.id = "unfenced-backup",
         .title = ExplorePage::tr("An unfenced backup splits the decision"),
         .description = ExplorePage::tr("A backup takes over while the coordinator is still running. Nothing stops the coordinator, so "
                                        "the two decide differently."),
         .protocol = "x-unfenced-backup",
         .faults = 1},
        sagaPreset("saga", SagaVariant::correct, ExplorePage::tr("A correct saga pays or refunds"),
                   ExplorePage::tr("Requests and answers are delayed and duplicated, and the saga times out and crashes twice. Its final "
                                   "state always agrees with the bookings.")),
        sagaPreset("saga-timeout", SagaVariant::refund_after_timeout, ExplorePage::tr("A saga refunds after a timeout"),
                   ExplorePage::tr("The saga takes a timeout for a rejection, and refunds the payer. The late credit is paid too.")),
        sagaPreset("saga-refusals", SagaVariant::refusals_not_final, ExplorePage::tr("A saga's rejections are not final"),
                   ExplorePage::tr("The saga calls Submit, so a rejection frees the key. A repeated step is then booked after the end.")),
        sagaPreset("saga-outbox", SagaVariant::no_outbox, ExplorePage::tr("A saga has no outbox"),
                   ExplorePage::tr("The saga does not send its stored step again after a restart. A crash before sending leaves it open.")),
    };
}

}  // namespace indoubt::console::lab
