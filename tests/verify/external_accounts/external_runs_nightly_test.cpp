// SPDX-License-Identifier: GPL-3.0-or-later
// More seeds and larger searches with external accounts.
// ctest: label=nightly timeout=3600
#include "support/rotation.h"
#include "verify/external_accounts/runs.h"

using namespace indoubt;

class ExternalRunsNightlyTest : public QObject {
    Q_OBJECT

  private slots:
    void seeded_runs_keep_all_invariants() {
        const auto [first, count] = tests::seeds({151, 2850}, 150);
        tests::verify_external_seeds(first, first + count - 1);
    }
    void the_accounts_agree_after_lost_disks() {
        const auto [first, count] = tests::seeds({41, 560}, 40);
        tests::verify_external_lost_disks(first, first + count - 1);
    }
    void two_crashes_and_two_timeouts_are_safe() {
        for (const char* protocol : {"2pc-pa", "2pc"})
            tests::verify_external_search({.protocol = {protocol},
                                           .participants = 1,
                                           .crashes = 2,
                                           .restarts = 2,
                                           .patient = true,
                                           .external_accounts = {{2, false}}});
    }
    void inputs_may_overtake_forced_writes() {
        tests::verify_external_search({.protocol = {"2pc-pa"}, .participants = 1, .external_accounts = {{1, true}}});
    }
    void cooperative_termination_is_safe() {
        tests::verify_external_search(
            {.protocol = {"2pc-pa", true}, .participants = 2, .patient = true, .external_accounts = {{1, false}}});
    }
};

INDOUBT_TEST(ExternalRunsNightlyTest);
#include "external_runs_nightly_test.moc"
