// SPDX-License-Identifier: GPL-3.0-or-later
// An operator action that is repeated with its key returns its original result, even if the cluster was killed in between. An action that
// reached only some branches reports that in its exit code.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::Answer;

class RepeatedOrdersTest : public QObject {
    Q_OBJECT

    std::unique_ptr<tests::Daemon> m_daemon;
    QString state(const QString& node) const {
        for (const auto& one : m_daemon->json({"node", "list"}).json().value("nodes").toArray())
            if (one.toObject().value("node").toString() == node) return one.toObject().value("state").toString();
        return {};
    }
    QJsonObject payment() const { return m_daemon->json({"tx", "show", "INV-2042"}).json(); }
    bool undecided() const {
        return QTest::qWaitFor(
            [&] {
                return (QStringList{"in-doubt", "blocked"}.contains(payment().value("state").toString()));
            },
            tests::wait_limit_ms);
    }
    // The decision is on disk but has not been delivered.
    void decide_and_crash() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "after", "force", "COMMIT", "at", "T"}).code, 0);
        QCOMPARE(m_daemon->ctl({"submit", "--demo"}).code, 1);
        QTRY_COMPARE_WITH_TIMEOUT(state("T"), QString("down"), 10'000);
        QVERIFY(undecided());
    }
    void kill_and_start() {
        m_daemon->kill();
        m_daemon->start();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
    }

  private slots:
    void init() {
        m_daemon = std::make_unique<tests::Daemon>(QStringList{"--prepare-timeout-ms", "60000"});
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
    }

    void every_repeated_action_returns_its_original_result_after_a_kill() {
        decide_and_crash();
        const QList<QStringList> orders = {
            {"tx", "note", "INV-2042", "she called", "--key", "k-note"},
            {"tx", "resolve", "INV-2042", "--rollback", "--branch", "A", "--reason", "T is lost", "--key", "k-resolve"},
            {"tx", "deliver", "INV-2042", "--key", "k-deliver"},
            {"tx", "compensate", "INV-2042", "--reason", "T had decided COMMIT", "--key", "k-mend"},
        };
        QList<Answer> first;
        for (const QStringList& order : orders) {
            if (order.at(1) == "compensate") {
                QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
                QTRY_VERIFY_WITH_TIMEOUT(payment().value("damage").toBool(), 20'000);
            }
            first << m_daemon->ctl(order);
            QVERIFY2(first.last().code == 0 && first.last().out.contains("done: "), first.last().text());
        }
        const auto orders_in_logs = [&] {
            qsizetype count = 0;
            for (const char* node : {"T", "A", "B", "C"})
                for (const auto& event : m_daemon->json({"events", "--since", "1", "--node", node, "--filter", "record:order"})
                                             .json()
                                             .value("events")
                                             .toArray())
                    count += event.toObject().value("xid").toString().isEmpty() ? 0 : 1;  // An alert may resolve at any time.
            return count;
        };
        kill_and_start();
        QTRY_COMPARE_WITH_TIMEOUT(payment().value("state").toString(), QString("committed"), 20'000);
        const qint64 total = m_daemon->total("EUR");
        const auto known = orders_in_logs();
        QVERIFY(known >= orders.size());
        for (int i = 0; i < orders.size(); ++i) {
            const Answer again = m_daemon->ctl(orders.at(i));
            QVERIFY2(again.code == 0, again.text());
            QCOMPARE(again.out, first.at(i).out.section("\n", 0, 0) + "\n" + again.out.section("\n", 1));
        }
        QCOMPARE(orders_in_logs(), known);  // nothing was done again
        QCOMPARE(m_daemon->total("EUR"), total);
        const Answer other = m_daemon->ctl({"tx", "note", "INV-2042", "something else", "--key", "k-note"});
        QVERIFY2(other.code == 2 && other.err.contains("already used for another"), other.text());
    }

    // The action for the old payment must not be applied to a new payment with the same name.
    void a_repeated_action_applies_to_its_original_payment() {
        std::vector<std::unique_ptr<QProcess>> submits;
        const auto hold_back = [&] {
            QCOMPARE(m_daemon->ctl({"fault", "add", "hold YES from C to T"}).code, 0);
            submits.push_back(m_daemon->begin({"submit", "--demo", "--json"}));
            QVERIFY(undecided());
        };
        hold_back();
        const Answer aborted = m_daemon->json({"tx", "abort", "INV-2042", "--reason", "the customer called", "--key", "k-abort"});
        QVERIFY2(aborted.code == 0, aborted.text());
        kill_and_start();
        hold_back();
        const Answer again = m_daemon->json({"tx", "abort", "INV-2042", "--reason", "the customer called", "--key", "k-abort"});
        QVERIFY2(again.code == 0, again.text());
        QCOMPARE(again.json().value("xid"), aborted.json().value("xid"));
        QCOMPARE(again.json().value("text"), aborted.json().value("text"));
        QVERIFY(undecided());
        for (const auto& submit : submits) submit->kill(), submit->waitForFinished();
    }

    void an_action_that_reached_only_some_branches_does_not_exit_with_0() {
        decide_and_crash();
        QCOMPARE(m_daemon->ctl({"node", "stop", "B"}).code, 0);
        const Answer part = m_daemon->json({"tx", "deliver", "INV-2042", "--key", "k-part"});
        QVERIFY2(part.code == 1 && part.json().value("text").toString().startsWith("done: "), part.text());
        QCOMPARE(part.json().value("missed").toArray(), QJsonArray{"B"});
        // The key identifies the original action. Reaching the missed branches requires a new key.
        const Answer reported = m_daemon->ctl({"tx", "deliver", "INV-2042", "--key", "k-part"});
        QVERIFY2(reported.code == 1 && reported.err.contains("with a new --key"), reported.text());
        kill_and_start();
        const Answer again = m_daemon->json({"tx", "deliver", "INV-2042", "--key", "k-part"});
        QCOMPARE(again.json().value("text"), part.json().value("text"));
    }
};

INDOUBT_TEST(RepeatedOrdersTest);
#include "repeated_orders_test.moc"
