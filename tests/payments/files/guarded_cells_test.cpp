// SPDX-License-Identifier: GPL-3.0-or-later
// A leading apostrophe keeps a spreadsheet from evaluating typed text. The reader removes it again.
#include "payments/files/csv_reading.h"
#include "payments/files/letters.h"
#include "support/test_main.h"

using namespace indoubt;

class GuardedCellsTest : public QObject {
    Q_OBJECT
  private slots:
    void the_guard_apostrophe_is_removed_and_others_stay() {
        for (const auto& [written, typed] : std::initializer_list<std::pair<const char*, const char*>>{{"'=1+1", "=1+1"},
                                                                                                       {"'@ana", "@ana"},
                                                                                                       {"''-x", "'-x"},
                                                                                                       {"'\xef\xbc\x9d"
                                                                                                        "1",
                                                                                                        "\xef\xbc\x9d"
                                                                                                        "1"},
                                                                                                       {"=1+1", "=1+1"},
                                                                                                       {"'t Hoen", "'t Hoen"},
                                                                                                       {"'", "'"},
                                                                                                       {"", ""}})
            QCOMPARE(std::string(workload::typed_in_cell(written)), std::string(typed));
    }

    void names_and_references_of_an_exported_table_read_back_as_typed() {
        const std::string head = "debtor_account,creditor_account,amount,currency,creditor_name,reference\n" + tests::from_iban + "," +
                                 tests::to_iban + ",12.00,EUR,";
        QCOMPARE(tests::said(head + "\"'=HYPERLINK(\"\"x\"\",\"\"y\"\")\",'+1 for Ana\n"),
                 tests::from_iban + " > " + tests::to_iban + " 12.00 EUR =HYPERLINK(\"x\",\"y\"): +1 for Ana");
    }
};

INDOUBT_TEST(GuardedCellsTest);
#include "guarded_cells_test.moc"
