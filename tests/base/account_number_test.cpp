// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/account_number.h"

#include "support/test_main.h"

using namespace indoubt::base;

class AccountNumberTest : public QObject {
    Q_OBJECT
  private slots:
    void an_iban_is_one_account_however_it_was_written_data() {
        QTest::addColumn<QString>("written");
        const char* alternatives[] = {"LU479990000000990002",
                                      "LU47 9990 0000 0099 0002",
                                      "lu47 9990 0000 0099 0002",
                                      " LU479990000000990002\t",
                                      "LU47-9990-0000-0099-0002",
                                      "LU47.9990.0000.0099.0002",
                                      "'LU479990000000990002",
                                      "\u2019LU479990000000990002",
                                      "'LU479990000000990002'",
                                      "=\"LU479990000000990002\"",
                                      "= \"LU47 9990 0000 0099 0002\"",
                                      "\"LU479990000000990002\"",
                                      "IBAN LU47 9990 0000 0099 0002",
                                      "iban: LU479990000000990002",
                                      "IBANLU479990000000990002",
                                      "LU47\u00a09990\u00a00000\u00a00099\u00a00002",
                                      "LU47\u202f9990\u202f0000\u202f0099\u202f0002",
                                      "LU47\u20079990\u20030000\u30000099\u20090002",
                                      "LU47\u20119990\u20110000\u20130099\u22120002",
                                      "\ufeffLU47\u200b9990\u200b0000\u00ad0099\u200e0002",
                                      "\uff2c\uff35\uff14\uff179990000000990002"};
        for (const char* way : alternatives) QTest::newRow(way) << QString::fromUtf8(way);
    }
    void an_iban_is_one_account_however_it_was_written() {
        QFETCH(QString, written);
        QCOMPARE(account_number(written.toStdString()), std::string("LU479990000000990002"));
        QVERIFY(is_iban(account_number(written.toStdString())));
    }

    void any_other_number_stays_as_it_was_written() {
        for (const char* number :
             {"0001234567", "12-3456-7890123-00", "ACC 17 b", "A-000001", "acc-1", "pay.me@somewhere", "0001234567@CHASUS33", "x", ""})
            QCOMPARE(account_number(number), std::string(number));
        QCOMPARE(account_number("  ACC  17 b "), std::string("ACC 17 b"));
        QCOMPARE(account_number("'0001234567"), std::string("0001234567"));
        QCOMPARE(account_number("=\"0001234567\""), std::string("0001234567"));
        QCOMPARE(account_number("\u00a00001234567"), std::string("0001234567"));
        QCOMPARE(account_number("12\u201134"), std::string("12-34"));
        QCOMPARE(account_number("\xff\xfe"), std::string("\xff\xfe"));  // invalid UTF-8 is unchanged
    }

    void check_digits_and_length_detect_typing_errors() {
        // Examples from the IBAN registry, including the shortest and the longest.
        for (const char* right :
             {"NO9386011117947", "DE89370400440532013000", "GB29NWBK60161331926819", "BE68539007547034", "FR1420041010050500013M02606",
              "LC55HEMM000100010012001200023015", "RU0304452522540817810538091310419", "MT84MALT011000012345MTLCAST001S"})
            QVERIFY2(is_iban(right), right);
        const std::string iban = "DE24900000010000990001";
        QVERIFY(is_iban(iban));
        for (std::size_t i = 2; i < iban.size(); ++i) {
            std::string typo = iban;
            typo[i] = typo[i] == '9' ? '0' : static_cast<char>(typo[i] + 1);
            QCOMPARE(number_fault(typo), std::string("its check digits are wrong"));
            if (i + 1 < iban.size() && iban[i] != iban[i + 1]) {
                std::string swapped = iban;
                std::swap(swapped[i], swapped[i + 1]);
                QVERIFY2(!is_iban(swapped), swapped.c_str());
            }
        }
        QCOMPARE(number_fault(iban.substr(0, 21)), std::string("it has 21 characters, but an IBAN of DE has 22"));
        QVERIFY(!number_fault("NO938601111794").empty());
    }

    void a_number_that_only_resembles_an_iban_is_not_one() {
        for (const char* other : {"US64SVBKUS6S33009588", "CN12345678901234567", "DE12", "LU34", "0001234567", "AC01234567890123456",
                                  "DE8937040044O5320130-0"}) {
            QVERIFY2(!looks_like_iban(other), other);
            QVERIFY2(number_fault(other).empty(), other);
        }
        QVERIFY(looks_like_iban("DE12345678901234567890"));
        QVERIFY(means_iban("DE12345678901234567890", "") && means_iban("DE12345678901234567890", "HAFBDEH0XXX") &&
                means_iban("DE12345678901234567890", "GBDSC200000"));
        QVERIFY(!means_iban("DE12345678901234567890", "CHASUS33") && !means_iban("DE12345678901234567890", "USABA990000013"));
    }

    void an_identifier_is_not_taken_for_a_mistyped_iban() {
        for (const char* name : {"de12f3a4-5b6c-4d7e-8f90-a1b2c3d4e5f6", "DE12F3A45B6C4D7E8F90A1B2C3D4E5F6",
                                 "de123456-1234-4123-8123-123456789012", "be12f3a45b6c4d7e8f90a1b2", "no12-savings-account"}) {
            QCOMPARE(account_number(name), std::string(name));
            QVERIFY2(number_fault(name).empty(), name);
        }
        for (const char* mistyped : {"de89 3704 0044 0532 0130 0b", "DE8937O4OO44O532O13OOO", "DE89370400440532013000EUR",
                                     "DE89XXXXXXXXXXXXXX3000", "MT84MALT011000012345MTLCAST002S"})
            QVERIFY2(!number_fault(account_number(mistyped)).empty(), mistyped);
        QVERIFY(is_iban(make_iban("AD", "00012030ABCDEFABCDEF")));
        // Earlier versions opened accounts under this spelling.
        QCOMPARE(readings_of("no12-savings-account").back().number, std::string("NO12SAVINGSACCOUNT"));
    }

    void a_number_shortened_by_a_spreadsheet_is_invalid() {
        for (const char* number : {"6.22202E+18", "6,22202E+18", "6.2E+15", "6.22202e+18"})
            QVERIFY2(number_fault(number).find("spreadsheet") != std::string::npos, number);
        for (const char* number : {"6222020200112233445", "1E5", "12E4", "6.22202", "A.2E+1"})
            QCOMPARE(number_fault(number), std::string());
    }

    void generated_ibans_are_valid() {
        QCOMPARE(make_iban("DE", "370400440532013000"), std::string("DE89370400440532013000"));
        QCOMPARE(make_iban("GB", "WEST12345698765432"), std::string("GB82WEST12345698765432"));
        for (const char* bic : {"KSTLNLA0XXX", "CLIGITG0XXX", "SHANIED0XXX", "FJRDNOO0XXX", "WISLPLP0XXX"})
            QVERIFY2(is_iban(made_up_iban(bic, 471'500)), bic);
        for (int i = 0; i < 200; ++i) QVERIFY(is_iban(make_iban("NO", std::to_string(86011117900 + i))));
    }

    void banks_ignore_spelling_and_account_names_can_be_split_again() {
        QCOMPARE(bank_code("hafbdeh0xxx"), std::string("HAFBDEH0"));
        QCOMPARE(bank_code("HAFB DE H0"), std::string("HAFBDEH0"));
        QCOMPARE(bank_code("HAFBDEH0123"), std::string("HAFBDEH0123"));
        for (const char* bank : {"HAFBDEH0", "hafbdeh0xxx", "USABA021000021", "021000021", "20-00-00", "INFSCHDFC0000001", "CHIPS0008"})
            QVERIFY2(looks_like_bank(bank), bank);
        for (const char* none : {"", "SHORT", "a bank", "HAFBDEH0X", "12"}) QVERIFY2(!looks_like_bank(none), none);
        QCOMPARE(bank_code("GBDSC20-00-00"), std::string("GBDSC200000"));
        QCOMPARE(parts_of("0001234567@CHASUS33").number, std::string("0001234567"));
        QCOMPARE(parts_of("0001234567@CHASUS33").bank, std::string("CHASUS33"));
        for (const char* whole : {"0001234567", "pay.me@somewhere", "@CHASUS33", "x@"}) {
            QCOMPARE(parts_of(whole).number, std::string(whole));
            QVERIFY(parts_of(whole).bank.empty());
        }
    }
};

INDOUBT_TEST(AccountNumberTest);
#include "account_number_test.moc"
