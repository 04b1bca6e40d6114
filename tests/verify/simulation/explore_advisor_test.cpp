// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// The advisor against everything that can still happen, in every reachable state, for every set of nodes that can be reached.
#include <algorithm>

#include "verify/simulation/explore/advisor_check.h"
#include "support/test_main.h"

using namespace indoubt::simulation::explore;
using indoubt::commit::Ground;
using indoubt::commit::Verdict;

namespace {

struct Checked {
    QByteArray protocol;
    std::uint32_t participants = 1, faults = 0, crashes = 0, restarts = 0;
    std::uint64_t ballots = 4;
    std::uint64_t incomplete = 0;
};

AdvisorReport checked(const Checked& one, const Advisor& advisor = indoubt::commit::advise) {
    ClusterSetup setup;
    setup.protocol.name = one.protocol.toStdString();
    setup.participants = one.participants;
    setup.faults = one.faults;
    setup.crashes = one.crashes;
    setup.restarts = one.restarts;
    setup.max_ballot = one.ballots;
    setup.accurate_detector = one.protocol == "3pc";
    setup.timeouts = !setup.accurate_detector;  // the smaller search
    const AdvisorReport report = check_advisor(setup, {}, {}, advisor);
    qInfo("%s: N=%u F=%u, %u crashes, %u restarts: %llu states, %llu evidence classes in %.1f s: %llu commit, %llu roll back, %llu once fenced, %llu undetermined, %llu settled; %llu unsound, %llu incomplete %s",
          one.protocol.constData(), one.participants, one.faults, one.crashes, one.restarts, static_cast<unsigned long long>(report.states), static_cast<unsigned long long>(report.evidence_classes), report.seconds,
          static_cast<unsigned long long>(report.verdicts[0]), static_cast<unsigned long long>(report.verdicts[1]), static_cast<unsigned long long>(report.verdicts[2]),
          static_cast<unsigned long long>(report.verdicts[3]), static_cast<unsigned long long>(report.verdicts[4]), static_cast<unsigned long long>(report.unsound), static_cast<unsigned long long>(report.incomplete),
          report.why_not.c_str());
    for (const AdvisorFlaw& flaw : report.flaws) {
        qInfo("  %s, %llu classes: %s: %s, but %s", flaw.unsound ? "UNSOUND" : "incomplete", static_cast<unsigned long long>(flaw.classes), flaw.evidence.c_str(), flaw.verdict.c_str(), flaw.says.c_str());
        for (const auto& step : flaw.steps) qInfo("      %s", step.c_str());
    }
    return report;
}

}  // namespace
Q_DECLARE_METATYPE(Checked)

class ExploreAdvisorTest : public QObject {
    Q_OBJECT

  private slots:
    // Guarantee: A missing record of an unreachable node is never treated as evidence.
    void treating_an_unreachable_node_as_down_is_caught() {
        using namespace indoubt::events;
        ClusterSetup setup;
        setup.protocol.name = "2pc-pa";
        setup.participants = 2;
        setup.crashes = setup.restarts = 0;
        QCOMPARE(check_advisor(setup, {}).unsound, std::uint64_t{0});
        const auto as_crash = [](Event& event) {
            if (event.topic() != NoteTopic::unreachable) return;
            auto note = std::make_shared<Note>();
            note->text = "no response";
            event.kind = EventKind::crash;
            event.payload = std::shared_ptr<const Note>(note);
        };
        const AdvisorReport report = check_advisor(setup, {}, {.distort = as_crash});
        for (const Verdict verdict : {Verdict::settled, Verdict::safe_once_fenced})
            QVERIFY(std::ranges::any_of(report.flaws, [&](const AdvisorFlaw& flaw) {
                return flaw.unsound && flaw.verdict == indoubt::commit::word(verdict) && !flaw.steps.empty();
            }));
    }

    void advice_is_safe_and_says_all_that_can_be_known_data() {
        QTest::addColumn<Checked>("one");
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc"}) {
            // Presumed commit: back with its collecting record, T is about to abort; until that is on disk it says nothing to rely on.
            const std::uint64_t about_to_abort = protocol == std::string_view("2pc-pc") ? 5 : 0;
            QTest::addRow("%s, one participant, a crash", protocol) << Checked{protocol, 1, 0, 1, 1, 4, about_to_abort};
            QTest::addRow("%s, two participants", protocol) << Checked{protocol, 2, 0, 0, 0};
        }
        for (const char* protocol : {"3pc", "3pc-quorum", "3pc-e3pc"}) QTest::addRow("%s, one participant, a crash", protocol) << Checked{protocol, 1, 0, 1, 1};
        // A quorum of two, without elections; with them, and a crash: explore_nightly_test.cpp.
        // Undetermined is right where an election would still decide.
        QTest::addRow("3pc-e3pc, two participants, no election") << Checked{"3pc-e3pc", 2, 0, 0, 0, 1, 8};
        // With one manager. Three are beyond a search of states as they are: tests/engine/commit/advisor_test.cpp holds their rules to examples.
        for (const char* protocol : {"paxos-commit", "paxos-commit-fast", "raft-2pc"}) QTest::addRow("%s, one participant, a crash", protocol) << Checked{protocol, 1, 0, 1, 1};
        // Here a crash never falls between the PRE-COMMITs of one step, so that one of them means COMMIT; live it may, and the advisor does not rely on it.
        QTest::addRow("3pc, two participants, a crash") << Checked{"3pc", 2, 0, 1, 1, 4, 20};
    }
    void advice_is_safe_and_says_all_that_can_be_known() {
        QFETCH(Checked, one);
        const AdvisorReport report = checked(one);
        QVERIFY2(report.computed, report.why_not.c_str());
        QVERIFY(report.verdicts[static_cast<std::size_t>(Verdict::safe_to_commit)] > 0 && report.verdicts[static_cast<std::size_t>(Verdict::safe_to_roll_back)] > 0);
        QVERIFY(report.verdicts[static_cast<std::size_t>(Verdict::undetermined)] > 0);
        QCOMPARE(report.unsound, std::uint64_t{0});
        QCOMPARE(report.incomplete, one.incomplete);
    }
    void advice_that_is_not_safe_is_caught() {
        // A branch that is prepared may not commit because another one is prepared too.
        const AdvisorReport hasty = checked({"2pc-pa", 2}, [](const auto& readings, const auto& quorum) {
            auto advice = indoubt::commit::advise(readings, quorum);
            const auto prepared = std::count_if(readings.begin(), readings.end(), [](const auto& r) { return r.fact == indoubt::commit::Fact::prepared; });
            if (advice.verdict == Verdict::undetermined && prepared == 2) advice.verdict = Verdict::safe_to_commit;
            return advice;
        });
        QVERIFY(hasty.computed && hasty.unsound > 0);
        QVERIFY(!hasty.flaws.empty() && !hasty.flaws.front().steps.empty());
    }
    // It may have voted READ-ONLY before a crash, which leaves no record, and the payment may have committed on that.
    void what_a_branch_refuses_that_only_reads_proves_nothing() {
        ClusterSetup setup;
        setup.protocol.name = "2pc-pa";
        setup.participants = 2;
        setup.crashes = setup.restarts = 1;
        setup.read_only_votes = true;
        const AdvisorReport report = check_advisor(setup, {}, {}, indoubt::commit::advise);
        QVERIFY2(report.computed, report.why_not.c_str());
        QCOMPARE(report.unsound, std::uint64_t{0});
        // Where its refusal is taken for a proof, it is caught.
        const AdvisorReport rash = check_advisor(setup, {}, {}, [](auto readings, const auto& quorum) {
            for (auto& reading : readings)
                if (reading.fact == indoubt::commit::Fact::read_only) reading = {reading.node, false, true, reading.reached, indoubt::commit::Fact::refused};
            return indoubt::commit::advise(readings, quorum);
        });
        QVERIFY(rash.computed && rash.unsound > 0);
    }
    void advice_that_says_too_little_is_caught() {
        const AdvisorReport timid = checked({"2pc-pa", 1}, [](const auto& readings, const auto& quorum) {
            auto advice = indoubt::commit::advise(readings, quorum);
            if (advice.ground == Ground::branch_outcome || advice.ground == Ground::decision_record) advice.verdict = Verdict::undetermined;
            return advice;
        });
        QVERIFY(timid.computed && timid.unsound == 0 && timid.incomplete > 0);
    }
};
INDOUBT_TEST(ExploreAdvisorTest);
#include "explore_advisor_test.moc"
