// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=300
// A crash at every point of a settlement: either all banks are settled or none is.
#include <QFile>
#include <algorithm>

#include "events/clearing_leg.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "verify/simulation/scenario.h"
#include "view/fold/view.h"

using namespace indoubt;

class SettlementCrashTest : public QObject {
    Q_OBJECT
    static constexpr base::Currency eur = base::Currency::of("EUR");

    static std::map<std::string, std::int64_t> balances(std::vector<events::Event> trace) {
        std::stable_sort(trace.begin(), trace.end(),
                         [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
        view::View view;
        for (const auto& event : trace) view.fold(event);
        std::map<std::string, std::int64_t> all;
        for (const auto& row : view.accounts()) all[row.account] = row.posted_minor;
        return all;
    }

  private slots:
    void all_banks_are_settled_or_none_data() {
        QTest::addColumn<QString>("node");
        QTest::addColumn<QString>("point");
        const auto row = [](const char* node, const QString& point) { QTest::newRow(qPrintable(point + " at " + node)) << node << point; };
        for (const char* when : {"before", "after"}) row("T", QString("%1 force COMMIT").arg(when));
        for (const char* message : {"PREPARE", "COMMIT"})
            for (int i = 1; i <= 4; ++i) row("T", QString("after send %1 %2 of 4").arg(message).arg(i));
        for (const char* node : {"A", "B", "C", "D"}) {
            for (const char* when : {"before", "after"})
                for (const char* record : {"PREPARED", "COMMIT"}) row(node, QString("%1 force %2").arg(when, record));
            row(node, "after send YES");
            row(node, "after send ACK");
        }
    }
    void all_banks_are_settled_or_none() {
        QFETCH(QString, node);
        QFETCH(QString, point);
        QFile file(tests::in_source("resources/scenarios/netting.scenario.textproto"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QString scenario = file.readAll();
        scenario.truncate(scenario.indexOf("expect {"));
        scenario += QString(
                        "steps { at_ms: 490 fault: \"crash %1 at %2\" }\nsteps { at_ms: 1500 restart: \"%2\" }\nexpect { reference: "
                        "\"A-B\" outcome: \"committed\" }\n")
                        .arg(point, node);
        const auto result = simulation::run_scenario(scenario.toStdString(), "settlement");
        QVERIFY2(result.ok(), result ? "" : result.error().message.c_str());
        for (const auto& check : result->invariants)
            QVERIFY2(check.holds, qPrintable(QString::fromStdString(check.name + ": " + check.why)));
        QVERIFY(std::any_of(result->trace.begin(), result->trace.end(),
                            [](const events::Event& event) { return event.kind == events::EventKind::crash; }));
        auto now = balances(result->trace);
        const bool settled = now["A/clearing"] == 0;
        const std::map<std::string, std::int64_t> wanted{{"A/clearing", settled ? 0 : 30'000},     {"B/clearing", settled ? 0 : 10'000},
                                                         {"C/clearing", settled ? 0 : -40'000},    {"D/due-C", settled ? 0 : -40'000},
                                                         {"D/for-C", settled ? 140'000 : 100'000}, {"A/at-D", settled ? 30'000 : 0}};
        for (const auto& [account, minor] : wanted)
            QVERIFY2(now[account] == minor, qPrintable(QString::fromStdString(account + " has " + std::to_string(now[account]))));
    }
};
INDOUBT_TEST(SettlementCrashTest);
#include "settlement_crash_test.moc"
