// SPDX-License-Identifier: GPL-3.0-or-later
// The simulator and the explorer with external accounts.
// ctest: timeout=900
#include "verify/external_accounts/runs.h"
#include "verify/simulation/seed_external_accounts.h"

using namespace indoubt;

class ExternalRunsTest : public QObject {
    Q_OBJECT

  private slots:
    void seeded_runs_keep_all_invariants() { tests::verify_external_seeds(1, 150); }
    void the_accounts_agree_after_lost_disks() { tests::verify_external_lost_disks(1, 40); }
    void no_interleaving_of_a_crash_and_a_timeout_splits_a_payment() {
        tests::verify_external_search(
            {.protocol = {"2pc-pa"}, .participants = 2, .crashes = 1, .restarts = 1, .patient = true, .external_accounts = {{1, false}}});
    }
    void the_log_tells_the_truth_after_any_interference() {
        tests::verify_external_search(
            {.protocol = {"2pc-pa"}, .participants = 1, .crashes = 1, .restarts = 1, .patient = true, .external_accounts = {{1, true}}});
    }

    void the_comparison_notices_a_commit_without_a_record() {
        simulation::SeedOptions options;
        options.external_accounts = true;
        options.at_end = [](simulation::World& world) {
            const base::Xid unknown{base::NodeId::of("T"), 99, 1};
            auto& accounts = *world.accounts(base::NodeId::of("A"));
            accounts.answered = [](const ports::AccountsAnswer&) {};
            accounts.call({ports::AccountsMethod::prepare, unknown});
            world.run_until(world.now_ns() + 10 * simulation::ms);
            QVERIFY(simulation::compare_accounts(world).ends_with("is left prepared"));
            accounts.end_by_hand(unknown, events::Outcome::commit);
            QVERIFY(simulation::compare_accounts(world).ends_with("is committed without a record"));
        };
        QVERIFY(simulation::run_seed(1, options).good());
    }
};

INDOUBT_TEST(ExternalRunsTest);
#include "external_runs_test.moc"
