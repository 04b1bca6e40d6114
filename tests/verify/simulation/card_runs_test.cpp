// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=300
// Clerks capture, release and refund while nodes crash and messages are lost. Together they never exceed the original amount.
#include "support/test_main.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/seed_cards.h"

using namespace indoubt;
using namespace indoubt::simulation;

class CardRunsTest : public QObject {
    Q_OBJECT
    static std::uint64_t exercised(const SeedReport& report) {
        for (const auto& check : report.checks)
            if (check.name == "Follow-ups") return check.checked;
        return 0;
    }

  private slots:
    void follow_ups_never_exceed_the_original_payment_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"2pc-pa", "paxos-commit", "raft-2pc"}) QTest::newRow(protocol) << protocol;
    }
    void follow_ups_never_exceed_the_original_payment() {
        QFETCH(QString, protocol);
        std::uint64_t lives = 0, judged = 0;
        for (std::uint64_t seed = 1; lives < 20; ++seed) {
            if (!has_cards(seed)) continue;
            SeedOptions options;
            options.protocol = protocol.toStdString();
            const SeedReport report = run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
            judged += exercised(report);
            ++lives;
        }
        QVERIFY2(judged > 40, QByteArray::number(static_cast<qulonglong>(judged)));
    }

    // Without the sequence numbers in their keys, two concurrent clerks both get an amount that only one of them may have.
    void clerks_who_ignore_the_numbers_are_caught() {
        int caught = 0;
        for (std::uint64_t seed = 1; seed <= 40 && caught == 0; ++seed) {
            SeedOptions options;
            options.faults = false;
            options.clerks_ignore_numbers = true;
            for (const auto& check : run_seed(seed, options).checks)
                if (check.name == "Follow-ups" && !check.holds) ++caught;
        }
        QVERIFY(caught > 0);
    }
};

INDOUBT_TEST(CardRunsTest);
#include "card_runs_test.moc"
