// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/checks/mutants.h"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <set>

#include "verify/checks/check.h"
#include "verify/simulation/explore/run.h"
#include "verify/simulation/seed.h"
#include "support/test_main.h"

using namespace indoubt;
using simulation::SeedOptions;
using simulation::SeedReport;

class MutantsTest : public QObject {
    Q_OBJECT
    static bool breaks(std::uint64_t seed, const SeedOptions& options, const std::string& invariant) {
        for (const auto& check : simulation::run_seed(seed, options).checks)
            if (check.name == invariant && !check.holds) return true;
        return false;
    }
    // The same in a process of its own. A life that stops that process does not count.
    static bool breaks_apart(std::uint64_t seed, const SeedOptions& options, const std::string& invariant) {
        const pid_t child = ::fork();
        if (child == 0) {
            std::signal(SIGABRT, [](int) { ::_exit(2); });
            ::_exit(breaks(seed, options, invariant) ? 0 : 1);
        }
        int status = 0;
        return child > 0 && ::waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) == 0;
    }
    // The first seed at which the invariant of this name breaks; 0: none did.
    static std::uint64_t caught_at(const SeedOptions& options, const std::string& invariant, std::uint64_t most, bool apart = false) {
        for (std::uint64_t seed = 1; seed <= most; ++seed)
            if ((apart ? breaks_apart : breaks)(seed, options, invariant)) return seed;
        return 0;
    }

  private slots:
    void every_invariant_has_a_mutant() {
        std::set<std::string> caught;
        for (const auto& mutant : tests::mutants()) caught.insert(mutant.caught_by);
        caught.insert("Blocked label");  // its liar is below
        for (const auto name : checks::check_names()) QVERIFY2(caught.contains(std::string(name)), std::string(name).c_str());
        QCOMPARE(caught.size(), checks::check_names().size());
    }
    void its_checker_catches_every_mutant_by_name_data() {
        QTest::addColumn<int>("index");
        for (std::size_t i = 0; i < tests::mutants().size(); ++i)
            QTest::newRow((tests::mutants()[i].protocol + " by " + tests::mutants()[i].caught_by).c_str()) << static_cast<int>(i);
    }
    void its_checker_catches_every_mutant_by_name() {
        QFETCH(int, index);
        const auto& mutant = tests::mutants()[static_cast<std::size_t>(index)];
        SeedOptions options;
        options.protocol = mutant.protocol;
        options.faults = mutant.faults;
        options.check_determinism = mutant.caught_by == "Determinism";
        QVERIFY2(caught_at(options, mutant.caught_by, mutant.faults ? 600 : 5, mutant.stops) != 0, "nobody noticed");
    }
    void the_explorer_catches_a_broken_fence() {
        simulation::explore::ExploreOptions options;
        options.setup.protocol.name = "m-ignores-the-fence";
        options.setup.participants = options.setup.faults = 1;
        options.setup.crashes = options.setup.restarts = 0;
        options.classify = false;
        const auto explored = simulation::explore::explore(options);
        QVERIFY(explored.ok() && !explored->violations.empty());
        const auto& violation = explored->violations.front();
        QCOMPARE(violation.invariant, "TCConsistent");
        QVERIFY(std::ranges::any_of(violation.steps, [](const Text& step) { return step.english().starts_with("etcd receives ETCD-CLOSE"); }));
    }
    void a_liar_about_blocked_branches_is_caught_both_ways() {
        SeedOptions options;
        options.distort_label = [](bool) { return true; };
        QVERIFY(caught_at(options, "Blocked label", 20) != 0);
        options.distort_label = [](bool) { return false; };
        QVERIFY(caught_at(options, "Blocked label", 200) != 0);
    }
    void the_wrapper_itself_breaks_nothing() {
        SeedOptions options;
        options.protocol = "m-healthy";
        for (std::uint64_t seed = 1; seed <= 50; ++seed) {
            const SeedReport report = simulation::run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
        }
    }
    void a_failing_seed_names_the_command_that_replays_it() {
        SeedOptions options;
        options.protocol = "m-two-faced";
        options.faults = false;
        const SeedReport report = simulation::run_seed(3, options);
        QVERIFY(!report.good());
        QVERIFY2(report.failure().find("indoubtctl simulate --protocol m-two-faced --seed 3\n") != std::string::npos, report.failure().c_str());
        QVERIFY(!report.trace.empty());
    }
};
INDOUBT_TEST(MutantsTest);
#include "mutants_test.moc"
