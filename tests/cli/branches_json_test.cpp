// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON for prepared transactions contains everything that the text output shows.
#include "cli/process.h"
#include "support/test_main.h"
#include "xa/drill/stuck.h"

using namespace indoubt;
using namespace indoubt::tests;

class BranchesJsonTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::unique_ptr<drill::Stuck> m_stuck;
    std::unique_ptr<Daemon> m_beside;  // for its directories

    QJsonArray listed(const QStringList& further = {}) const {
        const Answer answer = m_beside->json(QStringList{"branches", "list"} + further);
        if (answer.code != 0) qWarning("%s", answer.text().constData());
        return answer.json().value("transactions").toArray();
    }

  private slots:
    void initTestCase() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath("databases.json").toUtf8());
        auto stuck = drill::Stuck::start();
        QVERIFY2(stuck, stuck ? "" : stuck.error().message.c_str());
        m_stuck = std::move(*stuck);
        QVERIFY(m_stuck->list());
        m_beside = std::make_unique<Daemon>(QStringList{"--participants", "1"});
    }
    void cleanupTestCase() { m_beside.reset(); }

    void a_transaction_shows_its_costs_its_locks_and_how_to_resolve_it() {
        const QJsonArray all = listed();
        QCOMPARE(all.size(), 6);
        for (const auto& one : all) {
            const QJsonObject row = one.toObject();
            const Answer answer = m_beside->json({"branches", "show", row.value("id").toString()});
            QVERIFY2(answer.code == 0, answer.text());
            const QJsonObject shown = answer.json(), decision = shown.value("decision").toObject();
            for (const char* key : {"kept", "absent_means", "settles_itself"}) QVERIFY2(decision.contains(key), answer.text());
            const bool alone = shown.value("sure").toString() == "leave alone";
            for (const auto& at : shown.value("branches").toArray()) {
                const QJsonObject branch = at.toObject(), held = branch.value("held").toObject();
                QVERIFY2(branch.contains("transactions_since"), answer.text());
                QCOMPARE(branch.value("commands").toObject().value("commit").toString().contains("COMMIT"), !alone);
                QCOMPARE(branch.value("commands").toObject().value("rollback").toString().contains("ROLLBACK"),
                         !alone && shown.value("sure").toString() != "certain");
                for (const char* key : {"tables", "waiters", "connected", "missing"}) QVERIFY2(held.value(key).isArray(), answer.text());
                if (branch.value("engine").toString() == "PostgreSQL")
                    QCOMPARE(held.value("tables").toArray().at(0).toObject().value("name").toString(), QString("orders"));
            }
        }
    }

    void the_filter_language_selects_transactions_data() {
        QTest::addColumn<QString>("filter");
        QTest::addColumn<int>("count");
        const auto row = [](const char* filter, int count) { QTest::newRow(filter) << QString(filter) << count; };
        row("manager:narayana", 2);
        row("manager:payroll", 2);  // the manager's own name
        row("manager:sqlalchemy", 1);
        row("server:drill-my", 4);
        row("-server:drill-my", 2);
        row("database:postgres owner:drill", 6);
        row("not database:postgres", 0);
        row("owner:ana", 0);
        row("ref:shop-1* or \"database:\"", 1);
        row("age>1h", 0);
        row("state:in-doubt", 6);
    }
    void the_filter_language_selects_transactions() {
        QFETCH(QString, filter);
        QFETCH(int, count);
        QCOMPARE(listed({"--filter", filter}).size(), count);
    }
    void a_filter_that_cannot_be_read_is_refused() {
        const Answer answer = m_beside->ctl({"branches", "list", "--filter", "colour:red"});
        QVERIFY2(answer.code == 2 && answer.err.contains("unknown field"), answer.text());
    }
};

INDOUBT_TEST(BranchesJsonTest);
#include "branches_json_test.moc"
