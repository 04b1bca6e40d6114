// SPDX-License-Identifier: GPL-3.0-or-later
#include <QDir>
#include <QFile>

#include "verify/simulation/scenario.h"
#include "verify/simulation/transcript.h"
#include "support/test_main.h"
#include "support/paths.h"

using namespace indoubt::simulation;

class ScenariosTest : public QObject {
    Q_OBJECT
    static QString error_of(const char* text) {
        const auto result = run_scenario(text, "test");
        return result ? "no error" : QString::fromStdString(result.error().message);
    }

  private slots:
    void every_scenario_that_we_ship_comes_out_as_it_says_data() {
        QTest::addColumn<QString>("path");
        const QDir folder(indoubt::tests::in_source("resources/scenarios"));
        for (const QString& name : folder.entryList({"*.scenario.textproto"})) QTest::newRow(qPrintable(name)) << folder.filePath(name);
        QVERIFY(folder.entryList({"*.scenario.textproto"}).size() >= 10);
    }
    void every_scenario_that_we_ship_comes_out_as_it_says() {
        QFETCH(QString, path);
        const auto result = run_scenario_file(path.toStdString());
        QVERIFY2(result.ok(), result ? "" : result.error().message.c_str());
        QVERIFY(!result->expectations.empty());
        for (const auto& expectation : result->expectations)
            QVERIFY2(expectation.holds, qPrintable(QString::fromStdString(expectation.text + "; found " + expectation.found + "\n" + transcript(result->trace))));
        for (const auto& check : result->invariants) QVERIFY2(check.holds, qPrintable(QString::fromStdString(check.name + ": " + check.why)));
    }
    // Two banks of three are enough for this counter-example: they book, and the third has refused and never will.
    void money_that_one_bank_never_books_is_missed() {
        ScenarioOptions majority;
        majority.protocol = "x-majority-2pc";
        const auto result = run_scenario_file(indoubt::tests::in_source("resources/scenarios/no_vote.scenario.textproto").toStdString(), majority);
        QVERIFY(result.ok());
        for (const auto& check : result->invariants)
            if (check.name == "Conservation") QVERIFY(!check.holds && check.event);
    }
    // What was forced is an operator's doing and breaks no rule of the protocol, but nobody may read that the sum is right.
    void money_that_was_forced_wrong_is_named_beside_the_sum() {
        const auto of = [](const char* name) {
            const auto result = run_scenario_file(indoubt::tests::in_source("resources/scenarios").toStdString() + "/" + name + ".scenario.textproto");
            for (const auto& check : result->invariants)
                if (check.name == "Conservation") return QString::fromStdString(check.why);
            return QString("not checked");
        };
        const QString damage = of("heuristic_damage");
        QVERIFY2(damage.contains("120.00 EUR"), qPrintable(damage));
        QCOMPARE(of("heuristic_compensated"), QString());
        QCOMPARE(of("first_payment"), QString());
    }
    // T went down before it decided: what was forced may turn out right.
    void money_that_was_forced_is_no_damage_before_anybody_knows() {
        QFile file(indoubt::tests::in_source("resources/scenarios/heuristic_damage.scenario.textproto"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QByteArray text = file.readAll();
        text.truncate(text.indexOf("expect {"));
        text.replace("crash after force COMMIT", "crash before force COMMIT").replace("action: \"rollback\"", "action: \"commit\"").replace("steps { at_ms: 4000 restart: \"T\" }", "");
        const auto result = run_scenario(text.toStdString(), "undecided");
        QVERIFY2(result.ok(), result ? "" : result.error().message.c_str());
        QCOMPARE(result->transactions.front().nodes[1].heuristic, std::string("commit"));
        for (const auto& check : result->invariants)
            if (check.name == "Conservation") QVERIFY2(check.holds && check.why.empty(), check.why.c_str());
    }
    void an_expectation_that_fails_says_what_it_found() {
        const auto result = run_scenario(R"(participants { node: "A" accounts { account: "a" currency: "EUR" balance: "1.00" } accounts { account: "b" currency: "EUR" } }
            steps { pay { reference: "P" currency: "EUR" legs { kind: "debit" node: "A" account: "a" amount: "0.40" } legs { kind: "credit" node: "A" account: "b" amount: "0.40" } } }
            expect { reference: "P" outcome: "aborted" }
            expect { node: "A" account: "b" balance: "0.40" })", "test");
        QVERIFY2(result.ok(), result ? "" : result.error().message.c_str());
        QVERIFY(!result->good());
        QCOMPARE(result->expectations.size(), std::size_t{2});
        QCOMPARE(result->expectations[0].text, std::string("P ends aborted"));
        QCOMPARE(result->expectations[0].found, std::string("committed"));
        QVERIFY(result->expectations[1].holds);
    }
    void the_same_seed_gives_the_same_trace_and_another_seed_another() {
        const std::string text = R"(network { jitter_us: 500 } participants { node: "A" accounts { account: "a" currency: "EUR" balance: "1.00" } }
            participants { node: "B" accounts { account: "b" currency: "EUR" } }
            steps { pay { reference: "P" currency: "EUR" legs { kind: "debit" node: "A" account: "a" amount: "0.40" } legs { kind: "credit" node: "B" account: "b" amount: "0.40" } } })";
        ScenarioOptions seven;
        seven.seed = 7;
        const auto first = run_scenario(text, "test", seven), second = run_scenario(text, "test", seven), other = run_scenario(text, "test");
        QVERIFY(first.ok() && second.ok() && other.ok());
        QCOMPARE(first->trace_hash, second->trace_hash);
        QVERIFY(first->trace_hash != other->trace_hash);
    }
    void text_that_makes_no_sense_is_refused_with_its_place_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("why");
        QTest::newRow("no proto") << "participants { nod: \"A\" }" << "line 1, column 19";
        QTest::newRow("nobody") << "name: \"x\"" << "participants: a scenario needs at least one";
        QTest::newRow("twice") << "participants { node: \"A\" } participants { node: \"A\" }" << "\"A\" is listed twice";
        QTest::newRow("bad node") << "participants { node: \"a b\" }" << "letters, digits";
        QTest::newRow("bad money") << "participants { node: \"A\" accounts { account: \"a\" currency: \"JPY\" balance: \"1.5\" } }" << "more decimals than JPY";
        QTest::newRow("bad currency") << "participants { node: \"A\" accounts { account: \"a\" currency: \"XX\" } }" << "not an ISO 4217";
        QTest::newRow("empty step") << "participants { node: \"A\" } steps { at_ms: 3 }" << "step 1: is empty";
        QTest::newRow("unknown node") << "participants { node: \"A\" } steps { crash: \"Z\" }" << "step 1: unknown node \"Z\"";
        QTest::newRow("bad fault") << "participants { node: \"A\" } steps { fault: \"explode\" }" << "step 1";
        QTest::newRow("bad protocol") << "protocol: \"9pc\" participants { node: \"A\" }" << "unknown protocol \"9pc\"";
        QTest::newRow("unbalanced") << "participants { node: \"A\" } steps { pay { reference: \"P\" currency: \"EUR\" legs { kind: \"debit\" node: \"A\" account: \"a\" amount: \"1\" } } }" << "are not balanced";
        QTest::newRow("bad leg") << "participants { node: \"A\" } steps { pay { reference: \"P\" currency: \"EUR\" legs { kind: \"gift\" node: \"A\" account: \"a\" amount: \"1\" } } }" << "not \"gift\"";
        QTest::newRow("bad order") << "participants { node: \"A\" } steps { order { reference: \"P\" action: \"win\" } }" << "not \"win\"";
        QTest::newRow("stranger") << "participants { node: \"A\" } expect { reference: \"P\" }" << "no payment has the reference";
        QTest::newRow("unknown fault node") << "participants { node: \"A\" } steps { fault: \"cut A to Z\" }" << "step 1: fault: unknown node \"Z\"";
        QTest::newRow("bad word") << "participants { node: \"A\" } expect { outcome: \"done\" }" << "outcome must be one of: committed aborted";
        QTest::newRow("account twice") << "participants { node: \"A\" accounts { account: \"a\" currency: \"EUR\" } accounts { account: \"a\" currency: \"EUR\" } }" << "account a is listed twice";
        QTest::newRow("no account name") << "participants { node: \"A\" accounts { currency: \"EUR\" } }" << "an account name must have 1 to 140 bytes";
        QTest::newRow("endless") << "participants { node: \"A\" } stop_at_ms: 999999999999" << "stop_at_ms";
    }
    void text_that_makes_no_sense_is_refused_with_its_place() {
        QFETCH(QString, text);
        QFETCH(QString, why);
        const QString said = error_of(text.toUtf8().constData());
        QVERIFY2(said.contains(why), qPrintable(said));
    }
    void a_file_that_is_not_there_is_named() {
        const auto result = run_scenario_file("/nowhere/x.scenario.textproto");
        QVERIFY(!result.ok());
        QVERIFY(result.error().message.find("/nowhere/x.scenario.textproto") != std::string::npos);
    }
};
INDOUBT_TEST(ScenariosTest);
#include "scenarios_test.moc"
