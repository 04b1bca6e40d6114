// SPDX-License-Identifier: GPL-3.0-or-later
// A refusal names the limit that was exceeded, and quotes no value that the user did not give.
#include "cli/process.h"
#include "support/test_main.h"

class LimitMessagesTest : public QObject {
    Q_OBJECT
    std::optional<indoubt::tests::Daemon> m_daemon;

  private slots:
    void initTestCase() { QVERIFY(m_daemon.emplace().up()); }
    void cleanupTestCase() { m_daemon.reset(); }

    void a_refusal_names_its_cause_data() {
        QTest::addColumn<QStringList>("command");
        QTest::addColumn<QString>("cause");
        const std::string table = "debtor_account,creditor_account,amount,currency\nX,Y,1.00,EUR\n";
        const QString wide = m_daemon->write("wide.csv", QString("c,").repeated(497).toStdString() + table);
        const QString late = m_daemon->write("late.csv", QString("Title\n").repeated(50).toStdString() + table);
        QTest::newRow("columns") << QStringList{"import", "--dry-run", wide} << "at most 500 columns";
        QTest::newRow("mapped columns") << QStringList{"import", "--dry-run", wide, "--map", "amount=amount"} << "at most 500 columns";
        QTest::newRow("header") << QStringList{"import", "--dry-run", late} << "in the first 50 lines";
        QTest::newRow("types") << QStringList{"type", "load", m_daemon->write("types", std::string(65'537, '#')), "--reason", "a test"}
                               << "has 65537 bytes";
        QTest::newRow("URL") << QStringList{"channel", "set", "--webhook", ("http://127.0.0.1:0/" + QString(2001, 'a')).left(2001)}
                             << "longer than 2000 bytes";
        QTest::newRow("window") << QStringList{"alert-rule", "add", "w", "--when", "count>1", "--within", "0s"} << "and 24 hours\n";
        QTest::newRow("late day") << QStringList{"report", "day", "--day", "9999-01-01"} << "9999-01-01 has not begun";
        QTest::newRow("early day") << QStringList{"report", "day", "--day", "0026-01-01"} << "0026-01-01 is before";
    }
    void a_refusal_names_its_cause() {
        QFETCH(QStringList, command);
        QFETCH(QString, cause);
        const auto answer = m_daemon->ctl(command);
        QVERIFY2(answer.code != 0 && answer.err.contains(cause), answer.text());
    }
};

INDOUBT_TEST(LimitMessagesTest);
#include "limit_messages_test.moc"
