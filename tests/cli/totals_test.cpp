// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Every count and sum that indoubtctl prints is exact, or is marked as a lower bound.
#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>
#include <QStringList>
#include <memory>

#include "cli/process.h"
#include "client/api/operator_client.h"
#include "support/submit_many.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class TotalsTest : public QObject {
    Q_OBJECT

    Answer list(const QStringList& options) const { return m_daemon->json(QStringList{"tx", "list"} + options); }

    static QJsonObject francs_in(const QJsonValue& sums) {
        for (const auto& sum : sums.toArray())
            if (sum.toObject().value("currency").toString() == "CHF") return sum.toObject();
        return {};
    }
    // Together they hold 1.2e19 minor units, which is more than 2^63.
    static bool open_large_accounts(const Daemon& daemon) {
        for (const char* name : {"BIG-1", "BIG-2", "BIG-3"})
            if (daemon.ctl({"account", "open", name, "--node", "A", "--currency", "CHF", "--balance", large}).code != 0) return false;
        return true;
    }
    static constexpr const char* large = "40000000000000000.00";

  private slots:
    void initTestCase() {
        m_daemon = std::make_unique<Daemon>(QStringList{"--memory-payments", "10", "--prepare-timeout-ms", "600000"});
        for (const char* prefix : {"EARLY", "LATE"}) {
            QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
            const auto client = indoubt::client::connect({{m_daemon->address().toStdString(), m_daemon->token_file().toStdString()}});
            QVERIFY(client.ok());
            m_submitted += submit_many(**client, prefix, 700);
            QTRY_COMPARE_WITH_TIMEOUT(list({"--filter", "is:open"}).json().value("matched").toInt(-1), 0, 60'000);
            if (m_submitted.size() > 700) break;
            m_daemon->stop();
            m_daemon->start();
        }
        QCOMPARE(m_submitted.size(), 1400);
        QTRY_VERIFY_WITH_TIMEOUT(list({"--limit", "5000"}).json().value("complete").toBool(), 60'000);
    }
    void cleanupTestCase() { m_daemon.reset(); }

    void a_list_and_an_export_hold_every_payment_once() {
        const QJsonObject all = list({"--limit", "5000"}).json();
        QCOMPARE(all.value("matched").toInt(), 1400);
        QCOMPARE(all.value("transactions").toArray().size(), 1400);
        const Answer csv = m_daemon->ctl({"tx", "list", "--csv"});
        QStringList rows = csv.out.trimmed().split('\n'), exported;
        const auto column = rows.takeFirst().split(',').indexOf("reference");
        for (const QString& row : rows) exported << row.section(',', column, column);
        QCOMPARE(sorted_texts(exported), sorted_texts(m_submitted));
    }

    void a_short_list_has_the_exact_total() {
        for (const int limit : {10, 1200}) {
            const QJsonObject some = list({"--limit", QString::number(limit)}).json();
            QCOMPARE(some.value("transactions").toArray().size(), limit);
            QCOMPARE(some.value("matched").toInt(), 1400);
            QCOMPARE(some.value("complete"), QJsonValue(true));
            QVERIFY(some.value("complete_until").toObject().value("reason").isNull());
        }
        const Answer text = m_daemon->ctl({"tx", "list", "--limit", "10"});
        QVERIFY2(text.out.contains("10 of 1,400;") && text.err.isEmpty(), text.text());
        QCOMPARE(list({"--limit", "5000000"}).json().value("transactions").toArray().size(), 1400);
    }

    void an_export_says_when_the_limit_cuts_it_short() {
        const Answer cut = m_daemon->ctl({"tx", "list", "--csv", "--limit", "1399"});
        QCOMPARE(cut.out.count('\n'), 1 + 1399);
        QVERIFY2(cut.err.contains("more payments match"), qPrintable(cut.err));
        QCOMPARE(m_daemon->ctl({"tx", "list", "--csv", "--limit", "1400"}).err, QString());
    }

    void a_bulk_action_counts_every_finished_payment() {
        const QJsonObject summary = m_daemon->json({"tx", "deliver", "--filter", "party:Lindholm"}).json().value("summary").toObject();
        QCOMPARE(summary.value("over_before").toInt(), 1400);
        QCOMPARE(summary.value("complete"), QJsonValue(true));
    }

    void a_report_counts_every_payment_and_operator_action() {
        const Answer noted = m_daemon->ctl({"tx", "note", "--filter", "party:Lindholm", "checked", "--yes"});
        QVERIFY2(noted.code == 0, qPrintable(noted.out.right(300) + noted.err));
        QTRY_COMPARE_WITH_TIMEOUT(list({"--filter", "is:mine"}).json().value("matched").toInt(), 1400, 30'000);
        const auto audited = [&] { return m_daemon->ctl({"audit", "--csv"}).out.count(",checked,"); };
        QVERIFY2(QTest::qWaitFor([&] { return audited() == 1400; }, indoubt::tests::wait_limit_ms), QByteArray::number(audited()));
        const Answer report = m_daemon->ctl({"report", "shift"});
        QVERIFY2(report.out.contains(QRegularExpression("committed +1,400 +280.00 EUR")), report.text());
        QVERIFY2(report.out.contains("note, for 1,400 payments"), report.text());
    }

    void answers_stay_exact_while_the_coordinator_is_down() {
        QCOMPARE(m_daemon->ctl({"node", "crash", "T"}).code, 0);
        QCOMPARE(m_daemon->ctl({"tx", "list", "--filter", "ref:UNKNOWN"}).out, QString("No payment matches.\n"));
        QCOMPARE(list({"--filter", "ref:EARLY"}).json().value("matched").toInt(), 700);
        const Answer report = m_daemon->ctl({"report", "shift"});
        QVERIFY2(report.out.contains(QRegularExpression("committed +1,400 +280.00 EUR")), report.text());
    }

    void the_sum_of_very_large_balances_is_exact() {
        Daemon daemon;
        QVERIFY2(daemon.up() && open_large_accounts(daemon), qPrintable(daemon.problem()));
        daemon.stop();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer accounts = daemon.ctl({"account", "list"});
        QVERIFY2(accounts.out.contains("Total 120,000,000,000,000,000.00 CHF: matches the opening balances"), accounts.text());
        const Answer verified = daemon.ctl({"log", "verify"});
        QVERIFY2(verified.code == 0 && verified.out.contains("120,000,000,000,000,000.00 CHF in the built-in ledger: balanced"),
                 verified.text());
        for (const QStringList& command : {QStringList{"account", "list"}, QStringList{"log", "verify"}}) {
            const QJsonObject sum = francs_in(daemon.json(command).json().value("sums"));
            QVERIFY(sum.value("posted_minor").isNull() && sum.value("agrees").toBool());
        }
    }

    void a_total_of_very_large_payments_is_shown_as_a_lower_bound() {
        const Daemon daemon;
        QVERIFY2(daemon.up() && open_large_accounts(daemon), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"account", "open", "EMPTY", "--node", "A", "--currency", "CHF"}).code, 0);
        QString to = "EMPTY";
        for (const char* from : {"BIG-1", "BIG-2", "BIG-3"}) {
            const Answer paid =
                daemon.ctl({"submit", "--from", from, "--to", to, "--amount", large, "--currency", "CHF", "--wait", "applied"});
            QVERIFY2(paid.code == 0, paid.text());
            to = from;
        }
        const QString bound = QStringLiteral("≥ 92,233,720,368,547,758.07 CHF");
        const Answer noted = daemon.json({"tx", "note", "--filter", "currency:CHF", "large", "--yes"});
        QVERIFY2(francs_in(noted.json().value("summary").toObject().value("amounts")).value("amount_minor").isNull(), noted.text());
        const Answer preview = daemon.ctl({"tx", "note", "--filter", "currency:CHF", "large"});
        QVERIFY2(preview.out.contains(bound), preview.text());
        const Answer report = daemon.ctl({"report", "shift"});
        QVERIFY2(report.out.contains("120,000,000,000,000,000.00 CHF"), report.text());  // the sums of a report are exact
        QTRY_VERIFY_WITH_TIMEOUT(daemon.ctl({"audit"}).out.contains(QStringLiteral("3 payments, ≥ 92,233,720")), 30'000);
    }

  private:
    std::unique_ptr<Daemon> m_daemon;
    QStringList m_submitted;
};

INDOUBT_TEST(TotalsTest);
#include "totals_test.moc"
