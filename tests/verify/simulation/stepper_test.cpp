// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=300
// The stepper on the situations that the lessons are made of, and on random moves.
#include "verify/simulation/stepper.h"

#include <QDir>
#include <QFile>
#include <algorithm>
#include <cstdio>

#include "base/prng.h"
#include "support/test_main.h"
#include "verify/simulation/explore/run.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/stepper_runs.h"

namespace indoubt::tests::stepping {

using simulation::OfferedMove;
using simulation::PlannedMove;
using simulation::Stepper;

class StepperTest : public QObject {
    Q_OBJECT

    static QString state(const Stepper& stepper) { return state_of(stepper.situation()); }
    static QString participants(const Stepper& stepper) { return state(stepper).mid(state(stepper).indexOf("A ")); }
    static QString last_words(const Stepper& stepper) {
        return QString::fromStdString(stepper.history().back().offered.description.english());
    }
    static std::ptrdiff_t count(const Stepper& stepper, events::EventKind kind) {
        return std::ranges::count(stepper.trace(), kind, &events::Event::kind);
    }
    static std::int64_t surplus(const simulation::Situation& situation) {
        return situation.totals.at(0).balance.minor - situation.totals.at(0).initial.minor;
    }
    static void add_correct_protocols() {
        QTest::addColumn<QString>("protocol");
        for (const commit::Protocol& protocol : commit::protocols())
            if (protocol.payments) QTest::newRow(std::string(protocol.name).c_str()) << QString::fromStdString(std::string(protocol.name));
    }
    // Written in the released format: two participants, of which A is pre-committed when the coordinator crashes, suspect each other.
    static std::string three_phase_split(const std::string& balance) {
        return "protocol: '3pc' participants { node: 'A' accounts { account: 'a' currency: 'EUR' balance: '" + balance + R"(' } }
            participants { node: 'B' accounts { account: 'b' currency: 'EUR' } }
            steps { pay { reference: 'P1' currency: 'EUR' legs { kind: 'debit' node: 'A' account: 'a' amount: '120.00' }
                          legs { kind: 'credit' node: 'B' account: 'b' amount: '120.00' } } }
            moves { deliver { message: 'PREPARE' from: 'T' to: 'A' } } moves { deliver { message: 'PREPARE' from: 'T' to: 'B' } }
            moves { vote { node: 'A' vote: 'YES' } } moves { vote { node: 'B' vote: 'YES' } } moves { sync: 'A' } moves { sync: 'B' }
            moves { deliver { message: 'YES' from: 'A' to: 'T' } } moves { deliver { message: 'YES' from: 'B' to: 'T' } } moves { sync: 'T' }
            moves { deliver { message: 'PRE-COMMIT' from: 'T' to: 'A' } } moves { sync: 'A' } moves { crash { node: 'T' } }
            moves { report { node: 'A' down: 'T' } } moves { report { node: 'A' down: 'B' } }
            moves { report { node: 'B' down: 'T' } } moves { report { node: 'B' down: 'A' } } moves { sync: 'A' } moves { sync: 'B' } )";
    }

  private slots:
    void default_moves_commit_a_payment_data() { add_correct_protocols(); }
    void default_moves_commit_a_payment() {
        QFETCH(QString, protocol);
        const std::string text = banks(protocol.toStdString()) + pay();
        Stepper stepper = opened(text);
        play(stepper);
        QCOMPARE(participants(stepper), "A committed 80.00, B committed 60.00, C committed 60.00");
        QVERIFY2(state(stepper).startsWith(protocol.startsWith("raft") ? "T leader committed" : "T committed"), qPrintable(state(stepper)));
        QCOMPARE(violated(stepper), "");
        QVERIFY(stepper.situation().longest_doubt_ns > 0 && stepper.situation().longest_doubt_ns < 100'000'000);
        // The same scenario in virtual time is the independent measure.
        const checks::Cost timed = must(simulation::run_scenario(text, "timed")).cost;
        if (protocol.startsWith("raft")) {  // the stepper also counts the group's own messages and records
            QVERIFY(stepper.situation().cost.messages > timed.messages && stepper.situation().cost.forced_writes >= timed.forced_writes);
            return;
        }
        // The cleanup in etcd adds a request and its reply, a checkpoint and a deletion.
        const std::uint32_t cleanup = protocol == "etcd-2pc" ? 2 : 0;
        QCOMPARE(stepper.situation().cost.messages, timed.messages + cleanup);
        QCOMPARE(stepper.situation().cost.forced_writes, timed.forced_writes + cleanup);
    }

    void a_coordinator_crash_blocks_until_the_restart() {
        Stepper stepper = opened(banks("2pc-pa") + fault("crash before send COMMIT at T") + fault("drop NO") + pay());
        play(stepper, "crashes");
        QCOMPARE(last_words(stepper), "Coordinator T writes COMMIT to disk. Then coordinator T crashes.");
        play(stepper);
        QCOMPARE(state(stepper), "T down committed, A prepared blocked 200.00, B prepared blocked 0.00, C prepared blocked 0.00");
        QCOMPARE(stepper.situation().totals.at(0).on_hold.minor, 12000);
        QCOMPARE(stepper.unfired_faults(), std::vector<std::string>{"drop NO"});
        QVERIFY(stepper.situation().longest_doubt_ns > 1'000'000'000 && stepper.history().size() < 35);
        QVERIFY(make(stepper, "restart: 'T'").ok());
        play(stepper);
        QCOMPARE(state(stepper), "T committed, A committed 80.00, B committed 60.00, C committed 60.00");
    }

    void other_protocols_survive_the_crash_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"3pc", "3pc-quorum", "3pc-e3pc", "paxos-commit", "raft-2pc", "etcd-2pc"})
            QTest::newRow(protocol) << protocol;
    }
    void other_protocols_survive_the_crash() {
        QFETCH(QString, protocol);
        Stepper stepper = opened(banks(protocol.toStdString()) + fault("crash before send COMMIT at T") + pay());
        play(stepper);
        QVERIFY(state(stepper).startsWith("T down"));
        QCOMPARE(participants(stepper), "A committed 80.00, B committed 60.00, C committed 60.00");
        QCOMPARE(violated(stepper), "");
    }

    void a_crash_loses_what_is_not_on_disk() {
        Stepper stepper = opened(banks("2pc-pa") + pay());
        play(stepper, "Participant A can post its part and starts to log PREPARED.");
        QVERIFY(make(stepper, "crash { node: 'A' }").ok());
        QVERIFY2(participants(stepper).startsWith("A down idle 200.00"), qPrintable(state(stepper)));
        QCOMPARE(stepper.situation().totals.at(0).on_hold.minor, 0);
    }

    void messages_are_dropped_duplicated_and_held() {
        Stepper stepper = opened(banks("2pc-pa") + fault("hold YES from C") + pay());
        const int sent = stepper.offered().front().sent;
        QVERIFY(make(stepper, "duplicate { message: 'PREPARE' from: 'T' to: 'A' }").ok());
        QCOMPARE(stepper.situation().in_flight.back(), sent);
        QVERIFY(make(stepper, "deliver { message: 'PREPARE' from: 'T' to: 'A' }").ok());
        QCOMPARE(last_words(stepper), "Participant A receives PREPARE from coordinator T again.");
        const std::size_t events_before = stepper.trace().size();
        QVERIFY(make(stepper, "deliver { message: 'PREPARE' from: 'T' to: 'A' }").error().code == base::ErrorCode::failed_precondition);
        QCOMPARE(stepper.trace().size(), events_before);
        play(stepper, "holds back YES");
        QVERIFY(make(stepper, "heal: true").ok());
        play(stepper, "writes COMMIT");
        QVERIFY(make(stepper, "drop { message: 'COMMIT' from: 'T' to: 'B' }").ok());
        QCOMPARE(count(stepper, events::EventKind::drop), 1);
        play(stepper);
        QVERIFY(count(stepper, events::EventKind::timer) > 0);
        QCOMPARE(participants(stepper), "A committed 80.00, B committed 60.00, C committed 60.00");
    }

    void a_partition_splits_only_classic_three_phase_commit() {
        for (const std::string protocol : {"3pc", "3pc-quorum"}) {
            Stepper stepper = opened(banks(protocol) + pay());
            play(stepper, "Participant A receives PRE-COMMIT");
            QVERIFY(make(stepper, "partition { side: 'T' side: 'A' }").ok());
            QVERIFY(!make(stepper, "deliver { message: 'PRE-COMMIT' from: 'T' to: 'B' }").ok());
            QCOMPARE(stepper.situation().nodes.at(0).unreachable.size(), std::size_t{2});
            for (const OfferedMove& offered : stepper.offered())
                if (offered.mistaken) QVERIFY(stepper.apply(offered.move).ok());
            QCOMPARE(std::ranges::count_if(stepper.history(), [](const auto& record) { return record.offered.mistaken; }), 8);
            play(stepper);
            QCOMPARE(participants(stepper), protocol == "3pc" ? "A committed 80.00, B aborted 0.00, C aborted 0.00"
                                                              : "A pre-committed blocked 200.00, B aborted 0.00, C aborted 0.00");
            QCOMPARE(violated(stepper).contains("TCConsistent"), protocol == "3pc");
        }
    }

    // Classic three-phase commit promises nothing in a partition, so the label of a node that is cut off alone is not judged.
    void cutting_off_one_participant_violates_nothing_yet() {
        Stepper stepper = opened(banks("3pc") + pay());
        play(stepper, "Participant C writes PREPARED");
        QVERIFY(make(stepper, "partition { side: 'A' }").ok());
        QCOMPARE(violated(stepper), "");
    }

    void a_crashed_pre_committed_coordinator_is_not_aborted() {
        const auto result = must(simulation::run_scenario(three_phase_split("200.00"), "split"));
        QCOMPARE(result.failed_move, std::string());
        QCOMPARE(result.transactions.at(0).nodes.at(0).state, std::string("pre-committed"));
        QCOMPARE(state_of(result.situation), "T down pre-committed, A committed 80.00, B aborted 0.00");
        QVERIFY(!result.good());
    }

    void an_expected_violation_is_good_and_a_missing_one_is_not() {
        const auto found = must(simulation::run_scenario(three_phase_split("200.00"), "split"));
        std::string expected;
        for (const auto& check : found.invariants)
            if (!check.holds) expected += "expect { violates: '" + check.name + "' }";
        QVERIFY(must(simulation::run_scenario(three_phase_split("200.00") + expected, "split")).good());
        QVERIFY(!must(simulation::run_scenario(banks("3pc") + pay() + "expect { violates: 'TCConsistent' }", "whole")).good());
    }

    void a_manual_yes_does_not_overdraw() {
        const auto result = must(simulation::run_scenario(three_phase_split("5.00"), "poor"));
        QCOMPARE(state_of(result.situation), "T down active, A aborted 5.00, B aborted 0.00");
        Stepper stepper = opened(banks("2pc-pa") + pay());
        play(stepper, "Participant A receives PREPARE");
        QVERIFY(!make(stepper, "vote { node: 'A' vote: 'READ-ONLY' }").ok());
        QVERIFY(make(stepper, "vote { node: 'A' vote: 'NO' }").ok());
        play(stepper);
        QCOMPARE(state(stepper), "T aborted, A aborted 200.00, B aborted 0.00, C aborted 0.00");
    }

    void two_payments_deadlock_until_a_lock_timeout() {
        std::string text =
            "participants { node: 'A' accounts { account: 'x' currency: 'EUR' balance: '100.00' alone: true } }"
            "participants { node: 'B' accounts { account: 'x' currency: 'EUR' balance: '100.00' alone: true } }"
            "participants { node: 'C' accounts { account: 'x' currency: 'EUR' } }" +
            fault("delay 50ms PREPARE from T to B times 1");
        for (const std::string number : {"1", "2"})
            text += "steps { at_ms: " + number + " pay { reference: 'P" + number + "' currency: 'EUR'" +
                    " legs { kind: 'debit' node: 'A' account: 'x' amount: '10.00' } legs { kind: 'debit' node: 'B' account: 'x' amount: "
                    "'10.00' }"
                    " legs { kind: 'credit' node: 'C' account: 'x' amount: '20.00' } } }";
        Stepper stepper = opened(text);
        play(stepper, "Payment P1: Participant B cannot vote yet");
        const auto& nodes = stepper.situation().nodes;
        QVERIFY(nodes.at(1).payments.at(0).progress == simulation::Progress::prepared);
        QVERIFY(nodes.at(1).payments.at(1).progress == simulation::Progress::waiting_for_lock);
        QVERIFY(nodes.at(2).payments.at(0).progress == simulation::Progress::waiting_for_lock);
        QVERIFY(nodes.at(2).payments.at(1).progress == simulation::Progress::prepared);
        play(stepper);
        QCOMPARE(state(stepper), "T aborted, A aborted 90.00, B aborted 90.00, C aborted 20.00");
        QCOMPARE(violated(stepper), "");
    }

    // The bundled scenarios state what must come out in virtual time. Default moves must come to the same outcomes and balances.
    void bundled_scenarios_end_the_same_by_default_moves() {
        const QFileInfoList files = QDir(QFINDTESTDATA("../../../resources/scenarios")).entryInfoList({"*.scenario.textproto"});
        QVERIFY(files.size() > 10);
        for (const QFileInfo& info : files) {
            QFile file(info.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            Stepper stepper = opened(file.readAll().toStdString());
            if (stepper.plan().stop_at_ns > 0) continue;  // it is judged at a time, which means nothing here
            play(stepper);
            auto expectations = stepper.plan().expectations;
            for (auto& expectation : expectations) expectation.cost.reset();  // the number of retries depends on how long it runs
            for (const auto& result : stepper.judge(expectations))
                QTest::qVerify(result.holds, "holds", (info.fileName().toStdString() + ": " + result.text + ": " + result.found).c_str(),
                               __FILE__, __LINE__);
        }
    }

    void a_counterexample_plays_on_to_the_wrong_balance_data() {
        QTest::addColumn<QString>("protocol");
        for (const commit::Protocol& protocol : commit::protocols())
            if (!protocol.payments || protocol.name == "3pc")
                QTest::newRow(std::string(protocol.name).c_str()) << QString::fromStdString(std::string(protocol.name));
    }
    void a_counterexample_plays_on_to_the_wrong_balance() {
        QFETCH(QString, protocol);
        simulation::explore::ExploreOptions options;
        const commit::Refuted refuted = must(commit::find_protocol(protocol.toStdString()))->refuted;
        options.setup.protocol.name = protocol.toStdString();
        options.setup.participants = std::max(refuted.participants, 2U);
        options.setup.faults = refuted.faults;
        options.setup.crashes = options.setup.restarts = refuted.crashes;
        options.exact = true;
        const std::string scenario = must(simulation::explore::explore(options)).violations.at(0).scenario;
        Stepper stepper = opened(scenario);
        play(stepper);
        QVERIFY2(surplus(stepper.situation()) != 0, (stepper.scenario_text() + state(stepper).toStdString()).c_str());
        QCOMPARE(state_of(must(simulation::run_scenario(scenario, "found")).situation), state(stepper));
        QCOMPARE(must(simulation::run_scenario(stepper.scenario_text(), "saved")).trace_hash, simulation::trace_hash(stepper.trace()));
    }

    void an_error_names_its_element() {
        v1::Scenario scenario;
        QVERIFY(google::protobuf::TextFormat::ParseFromString(banks("2pc") + pay() + fault("partition A from B,X"), &scenario));
        simulation::ScenarioElement wrong;
        QVERIFY(!simulation::plan_of(scenario, "test", {}, &wrong).ok());
        QCOMPARE(wrong.field, std::string("steps"));
        QCOMPARE(wrong.index, 1);
        for (const std::string text :
             {"moves { vote { node: 'A' } reference: 'P9' }", "moves { partition {} }", "expect { violates: 'Beauty' }"})
            QVERIFY2(!simulation::parse_scenario(banks("2pc") + pay() + text, "test", {}).ok(), text.c_str());
    }

    void random_moves_keep_every_promise_data() { add_correct_protocols(); }
    void random_moves_keep_every_promise() {
        QFETCH(QString, protocol);
        const int seeds = std::max(qEnvironmentVariableIntValue("INDOUBT_STEPPER_SEEDS"), 20);
        for (int seed = 1; seed <= seeds; ++seed) {
            base::Prng prng(static_cast<std::uint64_t>(seed));
            Stepper stepper = opened(banks(protocol.toStdString()) + (seed % 3 == 0 ? "cooperative: true " : "") + pay() + pay("P2", 5));
            const auto good = [&](bool holds) {  // QtTest would cut off a message as long as a scenario
                if (!holds)
                    std::fprintf(stderr, "%s# seed %d: %s\n", stepper.scenario_text().c_str(), seed,
                                 qPrintable(violated(stepper) + state(stepper)));
                return holds;
            };
            for (int made = 0; made < 80; ++made) {
                const std::vector<OfferedMove> offers = stepper.offered();
                const auto usual = stepper.default_move();
                QVERIFY(good(!usual || std::ranges::count(offers, *usual, &OfferedMove::move) == 1));
                const OfferedMove& chosen = offers.at(prng.below(offers.size()));
                if (prng.chance(20))
                    QVERIFY(make(stepper, std::string("partition { side: '") + "TABC"[prng.below(4)] + "' }").ok());
                else if (usual && prng.chance(700))
                    QVERIFY(good(stepper.apply(*usual).ok()));
                else if ((!chosen.mistaken || protocol != "3pc") && chosen.move.kind != PlannedMove::Kind::order)  // these can lose money
                    QVERIFY(good(stepper.apply(chosen.move).ok()));
            }
            QVERIFY(good(violated(stepper).isEmpty()));

            const std::uint64_t hash = simulation::trace_hash(stepper.trace());
            const auto saved = must(simulation::run_scenario(stepper.scenario_text(), "saved"));
            QCOMPARE(saved.failed_move, std::string());
            QCOMPARE(saved.trace_hash, hash);
            QCOMPARE(state_of(saved.situation), state(stepper));
            const std::vector<simulation::MoveRecord> history = stepper.history();
            const std::size_t kept = prng.below(history.size());
            stepper.rewind(kept);
            QCOMPARE(stepper.trace().size(), history[kept].first_event);
            for (std::size_t i = kept; i < history.size(); ++i) QVERIFY(stepper.apply(history[i].offered.move).ok());
            QCOMPARE(simulation::trace_hash(stepper.trace()), hash);

            // Once everything is repaired, the default moves finish every payment.
            for (const OfferedMove& offered : stepper.offered())
                if (offered.move.kind == PlannedMove::Kind::restart || offered.move.kind == PlannedMove::Kind::heal)
                    QVERIFY(stepper.apply(offered.move).ok());
            play(stepper);
            QVERIFY(good(violated(stepper).isEmpty()));
            QVERIFY(good(surplus(stepper.situation()) == 0 && stepper.situation().totals.at(0).on_hold.minor == 0));
            QVERIFY(good(stepper.situation().nodes.end()[-3].accounts.at(0).balance.minor >= 0));
        }
    }
};

}  // namespace indoubt::tests::stepping

using indoubt::tests::stepping::StepperTest;
INDOUBT_TEST(StepperTest);
#include "stepper_test.moc"
