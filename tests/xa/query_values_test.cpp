// SPDX-License-Identifier: GPL-3.0-or-later
// The query of a waiting session is shown without its values, however they are quoted and wherever the server truncated it.
#include "xa/databases/query_values.h"

#include "support/test_main.h"

using namespace indoubt;

class QueryValuesTest : public QObject {
    Q_OBJECT

  private slots:
    void no_value_is_shown_data() {
        QTest::addColumn<bool>("mariadb");
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QByteArray>("shown");
        const auto row = [](const char* name, bool mariadb, const char* query, const char* shown) {
            QTest::newRow(name) << mariadb << QByteArray(query) << QByteArray(shown);
        };
        row("a password", false, "ALTER USER ana PASSWORD 'hush'", "ALTER USER ana PASSWORD '?'");
        row("numbers", false, "SET pan = 4111111111111111 WHERE id = 17", "SET pan = ? WHERE id = 17");
        row("a doubled quote", false, "SET a = 'o''hush', b = 2", "SET a = '?', b = 2");
        row("a plain backslash", false, R"(SET a = 'c:\', b = 'hush')", "SET a = '?', b = '?'");
        row("an escape", false, R"(SET a = E'o\'hush', b = 2)", "SET a = E'?', b = 2");
        row("dollars", false, "SET a = $x$o'hush$$hush$x$, b = $1, c = $$hush$$", "SET a = '?', b = $1, c = '?'");
        row("a name", false, R"(SET "it's" = 'hush')", R"(SET "it's" = '?')");
        row("comments", false, "/* it's */ SET a = 'hush' -- it's\n, b = 'hush'", "/* it's */ SET a = '?' -- it's\n, b = '?'");
        row("MariaDB's quotes", true, R"(SET `it's` = "hush", b = 'o\'hush')", "SET `it's` = '?', b = '?'");
        row("MariaDB's comment", true, "# it's\nSET a = 1--1, b = 'hush'", "# it's\nSET a = 1--1, b = '?'");
    }
    void no_value_is_shown() {
        QFETCH(bool, mariadb);
        QFETCH(QByteArray, query);
        QFETCH(QByteArray, shown);
        const auto engine = mariadb ? databases::Engine::mariadb : databases::Engine::postgresql;
        QCOMPARE(QByteArray::fromStdString(databases::without_values(query.toStdString(), engine)), shown);
        for (qsizetype size = 0; size < query.size(); ++size)
            QVERIFY2(databases::without_values(query.left(size).toStdString(), engine).find("hu") == std::string::npos, query.left(size));
    }
};

INDOUBT_TEST(QueryValuesTest);
#include "query_values_test.moc"
