// SPDX-License-Identifier: GPL-3.0-or-later
// Only payments/files splits a table and interprets its numbers, and only base/csv_writer.h writes CSV.
#include <QRegularExpression>
#include <QtTest>

#include "architecture/source_tree.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt::tests::architecture;

namespace {

QStringList second_readers_and_writers(const QVector<SourceFile>& tree) {
    const QRegularExpression reads("\\b(CsvRows|decimal_readings|read_amount)\\b|workbook::Workbook|\",;\\\\t\\|\"");
    // A header with three or more names, and the quoting of a protected cell.
    const QRegularExpression writes("\"[a-z_]+(,[a-z_0-9]+){2,}(\\\\n)?\"|[=?:] \"=\\\\\"\" \\+");
    QStringList wrong;
    for (const SourceFile& file : tree) {
        if (file.path.startsWith("tests/") || file.path.startsWith("backend/payments/files/") || file.path.startsWith("backend/base/"))
            continue;
        for (int i = 0; i < file.lines.size(); ++i)
            if (const QString code = file.lines[i].section("//", 0, 0); code.contains(reads) || code.contains(writes))
                wrong << QString("%1:%2").arg(file.path).arg(i + 1);
    }
    return wrong;
}

}  // namespace

class OneTableTest : public QObject {
    Q_OBJECT
  private slots:
    void no_other_code_reads_or_writes_a_table() {
        QCOMPARE(second_readers_and_writers(read_tree(indoubt::tests::in_source({}))).join(' '), QString());
    }

    void the_rule_can_fail() {
        const auto rejects = [](const char* line) { return !second_readers_and_writers({{"backend/client/x.cpp", {line}}}).isEmpty(); };
        for (const char* line : {"for (CsvRows rows(text, ','); !rows.done();)", "text.find_first_of(\",;\\t|\")",
                                 "base::decimal_readings(cell)", "std::string text = \"day,time,amount\\n\";", "cell = \"=\\\"\" + text;"})
            QVERIFY2(rejects(line), line);
        for (const char* line : {"read_plain_table(file, format, take)", "style.header({\"day\", \"time\", \"amount\"})"})
            QVERIFY2(!rejects(line), line);
    }
};

INDOUBT_TEST(OneTableTest);
#include "one_table_test.moc"
