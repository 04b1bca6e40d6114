// SPDX-License-Identifier: GPL-3.0-or-later
// The text file of payment types, as editors, Windows and spreadsheets save it. Errors are reported with line and cause.
#include "payments/types/file.h"
#include "support/test_main.h"

using namespace indoubt;

class TypesFileTest : public QObject {
    Q_OBJECT

  private slots:
    void the_built_in_types_read_as_they_are_written() {
        const types::Book& book = types::built_in();
        QCOMPARE(book.types.size(), std::size_t(13));
        std::string again;
        for (const auto& type : book.types) again += types::written(type) + "\n";
        QCOMPARE(types::read_types(again)->types, book.types);
        QVERIFY(book.find("card-capture")->after == std::vector<std::string>{"card-authorise"});
    }

    void a_file_means_the_same_however_it_was_saved_data() {
        QTest::addColumn<QByteArray>("text");
        const QByteArray plain =
            "# ours\nwages  debit payer amount; fee payer.bank/fees 0.25EUR; credit payee rest\n"
            "wages-back after wages: debit payee amount; credit payer amount  # by hand\n";
        QTest::addRow("as typed") << plain;
        QTest::addRow("Windows") << QByteArray("\xef\xbb\xbf" + QByteArray(plain).replace("\n", "\r\n"));
        QTest::addRow("old Mac") << QByteArray(plain).replace("\n", "\r");
        QTest::addRow("tabs") << QByteArray(plain).replace("  ", "\t");
        QTest::addRow("no last line end") << plain.trimmed();
        QTest::addRow("capitals") << QByteArray(plain).replace("debit payer", "Debit PAYER").replace("wages-back", "Wages-Back");
        QTest::addRow("a word processor") << QByteArray(plain).replace("wages-back", "wages\u2011back").replace("0.25EUR", "0.25\u00a0EUR");
        QTest::addRow("comma") << QByteArray(plain).replace("0.25EUR", "0,25 eur");
        QTest::addRow("a Chinese keyboard") << QByteArray(plain).replace("; ", "\uff1b").replace(": ", "\uff1a");
        QTest::addRow("colons everywhere") << QByteArray(plain).replace("wages  debit", "wages: debit").replace("rest\n", "rest;\n");
    }
    void a_file_means_the_same_however_it_was_saved() {
        QFETCH(QByteArray, text);
        const auto book = types::read_types(text.toStdString());
        QVERIFY2(book.ok(), book.ok() ? "" : book.error().message.c_str());
        QCOMPARE(book->types.size(), std::size_t(2));
        QCOMPARE(types::written(book->types[0]), std::string("wages debit payer amount; fee payer.bank/fees 0.25EUR; credit payee rest"));
        QCOMPARE(types::written(book->types[1]), std::string("wages-back after wages: debit payee amount; credit payer amount"));
    }

    void errors_are_reported_with_line_and_cause_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("says");
        for (const auto& [line, says] :
             {std::pair("wages debt payer amount; credit payee amount", "\"debt\" is not a kind of leg (did you mean debit?)"),
              {"wages debit payer", "is incomplete"},
              {"wages debit owner amount; credit payee amount", "\"owner\" is not an account"},
              {"wages debit payer/fees amount; credit payee amount", "payer.bank/fees"},
              {"wages debit payer half; credit payee amount", "\"half\" is not an amount"},
              {"wages debit payer amount; fee C/fees 120%; credit payee rest", "between 0 and 100"},
              {"wages debit payer amount; fee C/fees 0.25XXL; credit payee rest", "XXL"},
              {"wages debit payer amount; fee C/fees 1%; credit payee amount", "do not sum to zero"},
              {"wages debit payer amount; fee C/fees rest; credit payee rest", "only one leg"},
              {"wages debit payer left; credit payee left", "only valid in a follow-up type"},
              {"wages after card-autorise: debit payer left; credit payee left", "did you mean card-authorise"},
              {"wages after card-authorise debit payer left; credit payee left", "expected a colon"},
              {"wages credit payee amount", "needs a debit"},
              {"wages debit payer amount", "needs a credit or a fee"},
              {"wages! debit payer amount; credit payee amount", "is not a valid type name"},
              {"transfer debit payer amount; credit payee amount", "is already defined"}})
            QTest::addRow("%s", line) << line << says;
    }
    void errors_are_reported_with_line_and_cause() {
        QFETCH(QString, line);
        QFETCH(QString, says);
        const std::string text = "# ours\r\n\r\ntransfer debit payer amount; credit payee amount\r\n" + line.toStdString() + "\r\n";
        const auto book = types::read_types(text, types::built_in());
        QVERIFY(!book.ok());
        QVERIFY2(book.error().message.starts_with("line 4: "), book.error().message.c_str());
        QVERIFY2(QString::fromStdString(book.error().message).contains(says), book.error().message.c_str());
    }

    void a_type_may_have_a_name_in_any_script() {
        const auto book = types::read_types("\u5de5\u8d44 debit payer amount; credit payee amount");
        QVERIFY2(book.ok(), book.ok() ? "" : book.error().message.c_str());
        QVERIFY(book->find("\u5de5\u8d44"));
        QVERIFY(types::built_in().find("Card\u2013Capture"));
    }

    void a_loaded_type_takes_the_place_of_the_built_in_one() {
        const auto loaded = types::read_types(
            "wages debit payer amount; credit payee amount\ncash debit payer amount; fee payer.bank/fees 2EUR; credit payer.bank/outside "
            "rest");
        QVERIFY(loaded.ok());
        const types::Book all = types::with_built_in(*loaded);
        QCOMPARE(all.types.size(), types::built_in().types.size() + 1);
        QCOMPARE(all.find("cash")->legs.size(), std::size_t(3));
        QCOMPARE(all.types.back().name, std::string("wages"));
    }
};

INDOUBT_TEST(TypesFileTest);
#include "types_file_test.moc"
