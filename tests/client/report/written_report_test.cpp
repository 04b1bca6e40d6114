// SPDX-License-Identifier: GPL-3.0-or-later
// Report rendering: user text is never interpreted as markup, in a ticket or in a browser.
#include "client/report/report.h"
#include "client/report/words.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

const std::string hostile = "<script>x()</script> & \"Ann\"\n  State: committed\x1b[31m\xe2\x80\xae";

report::Report example() {
    using report::Of;
    return {msg("Payment"),
            hostile,
            {msg("Sentence %1", hostile)},
            {{msg("state"), msg("in doubt")}, {msg("payer"), hostile}, {msg("due"), Text()}},
            {{msg("Operator actions"),
              {{msg("Who"), Of::as_is}, {msg("Amount"), Of::number}, {msg("Why")}},
              {{hostile, "1.00 EUR", msg("short")}, {"王小明", "1,000.00 EUR", hostile}}},
             {msg("Nothing"), {{msg("Who")}}, {}},
             {msg("Money"), {{msg("Account")}}, {}, {msg("not known."), msg("Ask T.")}}}};
}

std::string bracketed(const Text& text) { return "[" + text.english() + "]"; }

}  // namespace

class WrittenReportTest : public QObject {
    Q_OBJECT
  private slots:
    void user_text_cannot_add_lines_to_a_ticket() {
        const QString text = QString::fromStdString(report::plain_text(example()));
        const QStringList lines = text.split('\n');
        QCOMPARE(lines.filter(QRegularExpression("^\\s*State:")), QStringList{"State: in doubt"});
        QVERIFY2(!text.contains('\x1b') && !text.contains(QChar(0x202e)), qPrintable(text));
        QVERIFY2(text.contains("<script>x()</script> & \"Ann\""), qPrintable(text));  // as it was typed
        QVERIFY2(!text.contains("Due") && !text.contains("Nothing") && text.contains("Money\n  Not known.\n  Ask T."), qPrintable(text));
    }

    void user_text_is_not_markup_in_a_browser() {
        const QString text = QString::fromStdString(report::html(example()));
        QVERIFY2(!text.contains("<script") && text.contains("&lt;script&gt;x()&lt;/script&gt; &amp; &quot;Ann&quot;"), qPrintable(text));
        QCOMPARE(text.count("&lt;script"), 6);  // title twice, sentence, fact, two cells
        QVERIFY2(!text.contains('\x1b') && !text.contains(QChar(0x202e)), qPrintable(text));
        QVERIFY2(!text.contains("src=") && !text.contains("href=") && !text.contains("url("), "it loads something");
    }

    // Otherwise one column of amounts would fill the page and force the other columns to wrap.
    void money_has_a_line_for_each_currency_where_there_is_no_room() {
        const QString page = QString::fromStdString(report::html(
            {"T", {}, {}, {}, {{"Sums", {{"What"}, {"Money", report::Of::number}}, {{"05:21:35.188", "16,006.54 EUR + 46,263 JPY"}}}}}));
        QVERIFY2(page.contains(QStringLiteral(">16,006.54\u00a0EUR\u00a0+ 46,263\u00a0JPY<")), qPrintable(page));
        QVERIFY2(page.contains("<td class=\"whole\" align=\"left\">05:21:35.188<") && !page.contains("number whole"), qPrintable(page));
    }

    void columns_are_aligned() {
        const QString text = QString::fromStdString(report::plain_text(
            {"T", {}, {}, {}, {{"Sums", {{"Who"}, {"Amount", report::Of::number}}, {{"Ann", "1.00 EUR"}, {"王小明", "1,000.00 EUR"}}}}}));
        QCOMPARE(text, QStringLiteral("T\n\nSums\n  Who           Amount\n  Ann         1.00 EUR\n  王小明  1,000.00 EUR\n"));
    }

    void a_long_cell_does_not_move_those_behind_it() {
        const std::string reason(100, 'x');
        const QString text =
            QString::fromStdString(report::plain_text({"T",
                                                       {},
                                                       {},
                                                       {},
                                                       {{"Orders",
                                                         {{"Who"}, {"Why", report::Of::reason}, {"Ticket", report::Of::as_is}},
                                                         {{"Ann", reason, "CHG-1"}, {"Ben", "short", "CHG-2"}, {"Eve", reason, ""}}}}}));
        const QStringList lines = text.split(u'\n');
        const auto place = lines.value(3).indexOf(QStringLiteral("Ticket"));
        QVERIFY2(place > 0, qPrintable(text));
        for (const char* ticket : {"CHG-1", "CHG-2"})
            QCOMPARE(lines.filter(QLatin1String(ticket)).value(0).indexOf(QLatin1String(ticket)), place);
        QCOMPARE(lines.size(), 3 + 1 + 4 + 1);
    }

    void only_words_of_the_program_are_translated() {
        report::Report report = example();
        report::translate(report, bracketed);
        QCOMPARE(report.title, std::string("[Payment]"));
        QCOMPARE(report.subject, hostile);
        QCOMPARE(report.facts[0].text, std::string("[in doubt]"));
        QCOMPARE(report.facts[1].name, std::string("[payer]"));
        QCOMPARE(report.facts[1].text, hostile);
        QCOMPARE(report.tables[0].rows[0], (std::vector<Text>{hostile, "1.00 EUR", "[short]"}));
        QCOMPARE(report.tables[0].rows[1][2], hostile);
        QCOMPARE(report.tables[2].remarks, (std::vector<Text>{"[not known.]", "[Ask T.]"}));
    }

    // The console supplies its own reason if the operator was not asked for one.
    void a_reason_is_translated_if_a_translation_exists() {
        report::Report report{"T", {}, {}, {}, {{"Operator actions", {{"Why", report::Of::reason}}, {{"asked again from the Desk"}}}}};
        report::translate(report, bracketed);
        QCOMPARE(report.tables[0].rows[0][0], std::string("asked again from the Desk"));
        report::translate(report, bracketed, [](const std::string&) { return std::string("known"); });
        QCOMPARE(report.tables[0].rows[0][0], std::string("known"));
    }

    void a_reason_with_ids_is_rendered() {
        report::Report report{"T", {}, {}, {}, {{"Operator actions", {{"Why", report::Of::reason}}, {{msg("approved by %1", "Ann")}}}}};
        report::translate(report, bracketed, [](const std::string&) { return std::string("known"); });
        QCOMPARE(report.tables[0].rows[0][0], std::string("[approved by Ann]"));
    }

    void stored_sentences_are_written_in_standard_terms() {
        const report::Report report{"T", {}, {msg("refused: %1", msg("change people"))}, {}, {}};
        QCOMPARE(report::plain_text(report), std::string("T\nRejected: change users\n"));
        QVERIFY(report::html(report).find("<p>Rejected: change users</p>") != std::string::npos);
    }

    void times_have_their_date_and_offset() {
        const std::int64_t at = 1'763'626'530'221'000'000;  // 2025-11-20T08:15:30.221Z
        QCOMPARE(report::time_text(at, nullptr), std::string("2025-11-20 08:15:30.221 +00:00"));
        QCOMPARE(report::time_text(at, [](std::int64_t) -> std::int64_t { return 3600; }), std::string("2025-11-20 09:15:30.221 +01:00"));
        QCOMPARE(report::time_text(at, [](std::int64_t) -> std::int64_t { return -12600; }), std::string("2025-11-20 04:45:30.221 -03:30"));
        QCOMPARE(report::time_beside(at, at + 60'000'000'000, nullptr), std::string("08:15:30.221"));
        QCOMPARE(report::time_beside(at, at + 86'400'000'000'000, nullptr), std::string("2025-11-20 08:15:30.221"));
        QCOMPARE(report::span_text({at, at + 170'000'000'000}, nullptr), std::string("2025-11-20 08:15:30 - 08:18:20 +00:00"));
        QCOMPARE(report::span_text({at, at + 86'400'000'000'000}, nullptr),
                 std::string("2025-11-20 08:15:30 - 2025-11-21 08:15:30 +00:00"));
    }
};

INDOUBT_TEST(WrittenReportTest);
#include "written_report_test.moc"
