// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/account_words.h"
#include "support/test_main.h"

using namespace indoubt;

class AccountWordsTest : public QObject {
    Q_OBJECT
  private slots:
    void an_account_is_found_however_its_number_is_written_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<bool>("found");
        for (const char* typed : {"LU289990000000471200", "LU28 9990", "lu28 9990 0000 0047 1200", "IBAN LU28 9990", "LU28-9990",
                                  "LU28\u00a09990", "0047 1200", "1200", "velo", "atelier velo", "B eur", "b 1200", "Vélo"})
            QTest::newRow(typed) << QString::fromUtf8(typed) << true;
        for (const char* typed : {"LU28 9991", "DE37", "B jpy", "velo shop", "a 1200"})
            QTest::newRow(typed) << QString::fromUtf8(typed) << false;
    }
    void an_account_is_found_however_its_number_is_written() {
        QFETCH(QString, typed);
        QFETCH(bool, found);
        view::AccountRow row;
        row.node = base::NodeId::of("B");
        row.account = "LU289990000000471200";
        row.holder = "Velo Atelier";
        row.currency = base::Currency::of("EUR");
        QCOMPARE(view::AccountWords(typed.toStdString()).fit(row), found);
        row.account = "LU28 9990 0000 0047 1200";  // as an older version has stored it
        QCOMPARE(view::AccountWords(typed.toStdString()).fit(row), found);
    }

    void the_common_filter_terms_apply_to_accounts() {
        view::AccountRow row;
        row.node = base::NodeId::of("B");
        row.account = "LU289990000000471200";
        row.holder = "Velo Atelier";
        row.currency = base::Currency::of("EUR");
        row.posted_minor = 125'000;
        row.held_minor = 500;
        for (const char* typed :
             {"node:B", "not state:frozen node:B", "node:B (state:frozen or -kind:wallet)", "node:A or state:op", "amount>1,000 EUR",
              "held>0 state:open", "node:A or party:velo*", "account:1200 -currency:JPY", "iban:\"LU28 9990\" atelier"})
            QVERIFY2(view::AccountWords(typed).fit(row), typed);
        for (const char* typed : {"node:A", "not state:open", "a state:open", "amount>1250", "held>5", "node:B state:frozen",
                                  "party:atelier*", "not currency:EUR"})
            QVERIFY2(!view::AccountWords(typed).fit(row) && view::AccountWords(typed).problem().empty(), typed);
        for (const char* typed :
             {"is:stuck", "node:B vote:no", "amount>", "(node:B", "state:frozn", "-state:open,frozn", "node:B or kind:walet"})
            QVERIFY2(!view::AccountWords(typed).problem().empty(), typed);
    }

    void a_masked_account_is_not_found_by_its_hidden_part() {
        view::AccountRow row;
        row.account = "LU289990000000471200";
        const std::string shown = events::mask_account(row.account);
        QVERIFY(view::AccountWords("1200").fit(row, shown));
        QVERIFY(!view::AccountWords("99900000").fit(row, shown));
    }
};

INDOUBT_TEST(AccountWordsTest);
#include "account_words_test.moc"
