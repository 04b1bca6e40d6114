// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_dates.h"

#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::from_iban;
using tests::said;
using tests::to_iban;
using workload::read_date;
using workload::Readings;

namespace {

std::string dated(const std::vector<std::string>& days, const std::string& name = "execution_date") {
    std::string text = "debtor_account;creditor_account;amount;currency;" + name + "\n";
    for (const std::string& day : days) text += from_iban + ";" + to_iban + ";1.00;EUR;" + day + "\n";
    return text;
}

std::string days_of(const std::string& text, const Readings& readings = {}, workload::FileRefusal* refusal = nullptr) {
    const auto file = workload::read_csv(text, "dates.csv", refusal, readings);
    if (!file) return file.error().message;
    std::string days;
    for (const auto& order : file->orders) days += (days.empty() ? "" : " ") + order.execution_date;
    return days;
}

}  // namespace

class CsvDatesTest : public QObject {
    Q_OBJECT
  private slots:
    void usual_spellings_are_one_day() {
        for (const char* written : {"2026-12-18",
                                    "2026/12/18",
                                    "2026.12.18",
                                    "18.12.2026",
                                    "18. 12. 2026",
                                    "18/12/2026",
                                    "12/18/2026",
                                    "18-12-2026",
                                    "18.12.26",
                                    "18/12/26",
                                    "18-12-26",
                                    "26-12-18",
                                    "18 Dec 2026",
                                    "18-Dec-26",
                                    "Dec 18, 2026",
                                    "December 18th, 2026",
                                    "Friday, 18 December 2026",
                                    "18. Dezember 2026",
                                    "Fr., 18. Dez. 2026",
                                    "18 décembre 2026",
                                    "18 déc. 2026",
                                    "18 de diciembre de 2026",
                                    "18-dic-2026",
                                    "18 dicembre 2026",
                                    "18 december 2026",
                                    "18 de dezembro de 2026",
                                    "mar 18 dic 2026",
                                    "2026年12月18日",
                                    "2026年12月18日 星期五",
                                    "26年12月18日",
                                    "20261218",
                                    "18122026",
                                    "12182026",
                                    "261218",
                                    "181226",
                                    "46374",
                                    "46374.5",
                                    "2026-12-18 00:00:00",
                                    "2026-12-18T10:30:00Z",
                                    "18.12.2026 00:00",
                                    "12/18/2026 12:00:00 AM",
                                    "2026-12-18+01:00",
                                    "１８．１２．２０２６",
                                    "'18.12.2026",
                                    "=\"18.12.2026\"",
                                    " 18.12.2026 "}) {
            const auto read = read_date(written);
            QVERIFY2(!read.is_open() && read.either() == "2026-12-18",
                     (std::string(written) + " is " + read.day_first + " or " + read.month_first).c_str());
        }
    }

    void months_have_names_in_seven_languages() {
        const char* names[] = {"Jan January Januar janvier janv. enero ene gennaio gen januari janeiro",
                               "Feb February Februar février févr. febrero febbraio februari fevereiro fev",
                               "Mar March März Mrz Maerz mars marzo maart mrt março",
                               "Apr April avril avr. abril abr aprile",
                               "May Mai mayo maggio mag mei maio",
                               "Jun June Juni juin junio giugno giu junho",
                               "Jul July Juli juillet juil. julio luglio lug julho",
                               "Aug August août agosto ago augustus",
                               "Sep September septembre sept. septiembre settembre set setembro",
                               "Oct October Oktober Okt octobre octubre ottobre ott outubro out",
                               "Nov November novembre noviembre novembro",
                               "Dec December Dezember Dez décembre diciembre dic dicembre dezembro"};
        for (int month = 1; month <= 12; ++month) {
            const std::string expected = "2026-" + std::string(month < 10 ? "0" : "") + std::to_string(month) + "-05";
            for (const QString& name : QString::fromUtf8(names[month - 1]).split(' ')) {
                const std::string written = "5 " + name.toStdString() + " 2026";
                QVERIFY2(read_date(written).either() == expected, written.c_str());
            }
        }
    }

    void invalid_dates_are_rejected() {
        for (const char* written : {"", "soon", "31.02.2026", "2026-13-01", "18.12.", "18 jui 2026", "Q4 2026", "12", "4637", "99999",
                                    "2026-11-25x", "about 18.12.2026", "0000-00-00", "1.234,56", "31.02.26", "26-02-30"})
            QVERIFY2(read_date(written).either().empty(), written);
    }

    void other_rows_decide_between_two_readings() {
        QCOMPARE(days_of(dated({"03/04/2026", "18/12/2026"})), std::string("2026-04-03 2026-12-18"));
        QCOMPARE(days_of(dated({"03/04/2026", "12/18/2026"})), std::string("2026-03-04 2026-12-18"));
        QCOMPARE(days_of(dated({"03/04/2026"}, "Date (MM/DD/YYYY)")), std::string("2026-03-04"));
        QCOMPARE(days_of(dated({"03/04/2026"}, "Datum (TT/MM/JJJJ)")), std::string("2026-04-03"));
        QCOMPARE(days_of(dated({"05/05/2026", ""})), std::string("2026-05-05 "));
    }

    // Guarantee: An ambiguous date or amount is never guessed.
    void an_ambiguous_file_is_rejected_with_both_readings_and_the_user_can_choose() {
        workload::FileRefusal refusal;
        const std::string why = days_of(dated({"05/05/2026", "03/04/2026"}), {}, &refusal);
        QCOMPARE(why, std::string("line 3: execution_date: \"03/04/2026\" is ambiguous (2026-04-03 or 2026-03-04); specify --dates "
                                  "day-first or --dates month-first"));
        QVERIFY(refusal.question && refusal.question->about == workload::Question::About::dates && refusal.code == "DT01");
        QCOMPARE(
            refusal.question->column + " " + refusal.question->written + " " + refusal.question->first + " " + refusal.question->second,
            std::string("execution_date 03/04/2026 2026-04-03 2026-03-04"));
        QCOMPARE(days_of(dated({"03/04/2026"}), {"", Readings::Dates::day_first, {}}), std::string("2026-04-03"));
        QCOMPARE(days_of(dated({"03/04/2026"}), {"", Readings::Dates::month_first, {}}), std::string("2026-03-04"));
        QVERIFY(days_of(dated({"03/04/2026", "18/12/2026", "12/18/2026"})).starts_with("line 2"));  // mixed date formats
    }

    // Both 27-12-26 and 26-12-27 can be a date in this winter or in the next.
    void a_two_digit_year_is_last_if_that_gives_a_date_near_today() {
        const Readings here{"", {}, {}, "2026-12-20"};
        for (const char* written : {"27-12-26", "27.12.26", "27/12/26", "271226"})
            QCOMPARE(days_of(dated({written}), here), std::string("2026-12-27"));
        QCOMPARE(days_of(dated({"20.12.26", "30.11.26"}), here), std::string("2026-12-20 2026-11-30"));
        QVERIFY(days_of(dated({"27-07-26"}), here).contains("is ambiguous"));  // It may be next July.
        workload::FileRefusal refusal;
        QCOMPARE(days_of(dated({"26-12-28"}), here, &refusal),
                 std::string("line 2: execution_date: \"26-12-28\" is ambiguous (2028-12-26 or 2026-12-28); specify --dates day-first or "
                             "--dates year-first"));
        QVERIFY(refusal.question && refusal.question->second == "2026-12-28" &&
                refusal.question->second_dates == Readings::Dates::year_first);
        for (const char* written : {"26-12-27", "26.12.28", "261228", "26/12/25"})
            QVERIFY2(days_of(dated({written}), here).find("--dates year-first") != std::string::npos, written);
        // Last winter's list must not be read as one for next winter.
        QVERIFY(days_of(dated({"27-12-26"}), {"", {}, {}, "2027-08-01"}).find(" or 2027-12-26") != std::string::npos);
    }

    void other_rows_and_the_header_locate_a_two_digit_year() {
        const Readings here{"", {}, {}, "2026-12-20"};
        QCOMPARE(days_of(dated({"26-12-28", "26-12-18", "27-12-24"}), here), std::string("2026-12-28 2026-12-18 2027-12-24"));
        QCOMPARE(days_of(dated({"26-12-28", "15-12-26"}), here), std::string("2028-12-26 2026-12-15"));
        QCOMPARE(days_of(dated({"26-12-28"}, "Date (YY-MM-DD)"), here), std::string("2026-12-28"));
        QCOMPARE(days_of(dated({"26-12-28"}, "Datum (JJ-MM-TT)"), here), std::string("2026-12-28"));
        QCOMPARE(days_of(dated({"26-12-28"}, "Date (JJ-MM-AA)"), here), std::string("2028-12-26"));
        QCOMPARE(days_of(dated({"26-12-28"}), {"", Readings::Dates::year_first, {}, here.today}), std::string("2026-12-28"));
        QCOMPARE(days_of(dated({"26年12月28日"}), here), std::string("2026-12-28"));
    }

    void a_day_that_its_month_does_not_have_is_refused_with_the_reason() {
        for (const char* written : {"31.02.2027", "2027-02-31", "02/31/2027", "31 Feb 2027", "31.02.27", "20270231", "31022027"})
            QCOMPARE(days_of(dated({written})),
                     "line 2: execution_date: \"" + std::string(written) + "\" is not a valid date: February 2027 has 28 days");
        QCOMPARE(days_of(dated({"31.04.2027"})),
                 std::string("line 2: execution_date: \"31.04.2027\" is not a valid date: April 2027 has 30 days"));
        QCOMPARE(days_of(dated({"45.04.2027"})),
                 std::string("line 2: execution_date: \"45.04.2027\" is not a valid date (example: 2026-11-25)"));
    }
};

INDOUBT_TEST(CsvDatesTest);
#include "csv_dates_test.moc"
