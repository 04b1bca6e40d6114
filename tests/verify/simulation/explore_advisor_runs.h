// SPDX-License-Identifier: GPL-3.0-or-later
// The advisor's proof with its reductions, patient and not, against the exact search.
#pragma once
#include "support/test_main.h"
#include "verify/simulation/explore/advisor_check.h"

namespace indoubt::tests {

inline simulation::explore::ClusterSetup watched_setup(const QByteArray& protocol, std::uint32_t participants, std::uint32_t crashes,
                                                       std::uint64_t ballots) {
    simulation::explore::ClusterSetup setup;
    setup.protocol.name = protocol.toStdString();
    setup.participants = participants;
    setup.crashes = setup.restarts = crashes;
    setup.max_ballot = ballots;
    return setup;
}

// All searches see the same evidence with the same reachable outcomes, so they give the same verdict on any advisor.
inline void compare_proofs(const simulation::explore::ClusterSetup& setup) {
    using namespace simulation::explore;
    const AdvisorReport exact = check_advisor(setup, {}, {.exact = true});
    QVERIFY(exact.computed && !exact.reduced && !exact.outcomes.empty());
    for (const Proving& how : {Proving{}, Proving{.steps_max = 0}}) {
        const AdvisorReport reduced = check_advisor(setup, {}, how);
        qInfo("%llu states for %llu%s, %zu evidence classes", static_cast<unsigned long long>(reduced.states),
              static_cast<unsigned long long>(exact.states), reduced.assumptions.empty() ? "" : ", patient", exact.outcomes.size());
        QVERIFY(reduced.computed && reduced.reduced);
        QVERIFY(how.steps_max > 0 || !reduced.assumptions.empty());
        QVERIFY(reduced.states < exact.states);
        QCOMPARE(reduced.outcomes.size(), exact.outcomes.size());
        QVERIFY(reduced.outcomes == exact.outcomes);
        QCOMPARE(reduced.weak_orders, exact.weak_orders);
        QCOMPARE(reduced.unsound, exact.unsound);
        QCOMPARE(reduced.incomplete, exact.incomplete);
    }
}

}  // namespace indoubt::tests
