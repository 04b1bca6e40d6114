// SPDX-License-Identifier: GPL-3.0-or-later
// The filter language as users type or paste it. Each text either equals its plain form or is rejected with the cause.
#include "base/prng.h"
#include "support/test_main.h"
#include "view/filter/filter.h"

using namespace indoubt;
using view::Filter;
using view::FilterError;

class FilterTypedTest : public QObject {
    Q_OBJECT
  private slots:
    void it_means_its_plain_form_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("plain");
        const auto row = [](const char* typed, const char* plain) {
            QTest::newRow(typed) << QString::fromUtf8(typed) << QString::fromUtf8(plain);
        };
        // Units after a space, as a prefix, or as a symbol
        row("amount>1000 EUR", "amount>1000EUR");
        row("amount > 1000 EUR", "amount>1000EUR");
        row("amount>1000 eur is:open", "amount>1000EUR is:open");
        row("amount>EUR 1000", "amount>1000EUR");
        row("amount>\u20ac1000", "amount>1000EUR");
        row("amount>1000 \u20ac", "amount>1000EUR");
        row("amount>1000 INV-2042", "amount>1000 INV-2042");
        row("held>=10\u00a0000 JPY", "held>=10000JPY");
        row("age>30 s", "age>30s");
        row("age > 1 min 35 s", "age>95s");
        row("age>1h 30m", "age>5400s");
        row("age>2 hours", "age>7200s");
        row("took>49.9 ms", "took>49900000ns");
        row("took:1 s .. 30 s", "took:1s..30s");
        row("took:1-30s", "took:1s..30s");
        row("since:15 min", "since:900s");
        row("due<1 d 2 h", "due<93600s");
        // Thousands, decimals
        row("amount>1,000", "amount>1000");
        row("amount:1,000", "amount:1000");
        row("amount>1,250.50 EUR", "amount>1250.50EUR");
        row("amount:1,250.50", "amount:1250.50");
        row("amount:1.250,50", "amount:1250.50");
        row("amount>1.000,50", "amount>1000.50");
        row("amount>12,50", "amount>12.50");
        row("amount>1'250", "amount>1250");
        row("amount>1 250 000 JPY", "amount>1250000JPY");
        row("amount:1,000..2,000 EUR", "amount:1000..2000EUR");
        row("amount:100,200", "amount:\"100\",\"200\",\"100200\"");  // two amounts, or one: all are found
        row("amount:100, 200", "amount:\"100\",\"200\"");
        row("amount:100 - 200 EUR", "amount:100..200EUR");
        row("amount:100\u2013200", "amount:100..200");
        row("amount:100 to 200", "amount:100..200");
        row("waiting>1,000", "waiting>1000");
        row("waiting:0,1", "waiting:0,1");
        // Operators from other languages and programs
        row("state=blocked", "state:blocked");
        row("state == blocked", "state:blocked");
        row("state!=blocked", "not state:blocked");
        row("!state:blocked", "not state:blocked");
        row("age:>30s", "age>30s");
        row("amount:>=100", "amount>=100");
        row("amount=>100", "amount>=100");
        row("amount\u2265100", "amount>=100");
        row("is:open && node:B", "is:open node:B");
        row("is:open || node:B", "is:open or node:B");
        row("state: blocked, in-doubt", "state:blocked,in-doubt");
        row("state:in doubt", "state:in-doubt");
        row("state:blocked,in doubt is:open", "state:blocked,in-doubt is:open");
        row("vote:read only", "vote:read-only");
        row("B.vote: no", "B.vote:no");
        row("Status:Blocked", "state:blocked");
        row("iban:DE37 9000 0001 0000 4711 08", "account:\"DE37 9000 0001 0000 4711 08\"");
        row("reason:'insufficient funds'", "reason:\"insufficient funds\"");
        row("party:\u201cVelo Atelier\u201d", "party:\"Velo Atelier\"");
        row("party:'t", "party:'t");
        row("currency:eur", "currency:EUR");
        row("currency: EUR, USD", "currency:EUR,USD");
        // Chinese
        row("amount\uff1e1000 EUR", "amount>1000EUR");
        row("state\uff1ablocked\uff0cin-doubt", "state:blocked,in-doubt");
        row("state\uff1ablocked\u3001in-doubt", "state:blocked,in-doubt");
        row("\uff08INV-1 or INV-2\uff09\u3000is:open", "(INV-1 or INV-2) is:open");
        row("party:\u4e0a\u6d77\uff08\u96c6\u56e2\uff09", "party:\u4e0a\u6d77\uff08\u96c6\u56e2\uff09");
        row("\u91d1\u989d\uff1e\uff11\uff10\uff10\uff10 \u6b27\u5143", "amount>1000EUR");
        row("age>5 \u5206\u949f", "age>300s");
        // Times
        row("at:9:15", "at:9:15");
        row("at:09:00 - 18:00", "at:09:00..18:00");
        row("at:09:00\u201309:15", "at:09:00..09:15");
        row("at:09:00-18:00", "at:09:00..18:00");
        row("at:09:00, 10:00", "at:09:00,10:00");
    }
    void it_means_its_plain_form() {
        QFETCH(QString, typed);
        QFETCH(QString, plain);
        const auto filter = Filter::parse(typed.toStdString()), wanted = Filter::parse(plain.toStdString());
        QVERIFY2(wanted.ok(), wanted.ok() ? "" : wanted.error().message.c_str());
        QVERIFY2(filter.ok(), filter.ok() ? "" : filter.error().message.c_str());
        QCOMPARE(QString::fromStdString(filter->to_text()), QString::fromStdString(wanted->to_text()));
    }

    void an_error_states_its_cause_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<int>("character");  // 1-based
        QTest::addColumn<QString>("says");
        const auto row = [](const char* typed, int character, const char* says) {
            QTest::newRow(typed) << QString::fromUtf8(typed) << character << QString::fromUtf8(says);
        };
        row("currency:", 10, "a value is missing after currency:");
        row("currency:XYZ", 10, "unknown currency \"XYZ\"");
        row("currency>EUR", 10, "currency supports only ':'");
        row("amount:1.000 EUR", 8, "is ambiguous: write 1000 or 1.00");
        row("amount>1.000", 8, "is ambiguous: write 1000 or 1.00");
        row("amount>-5", 8, "an amount cannot be negative");
        row("amount:100..", 8, "needs both ends of a range");
        row("amount:200..100", 8, "the smaller amount first");
        row("amount>\u00a5100", 8, "JPY or CNY");
        row("amount>1000 EUR..2000", 8, "takes a range after ':'");
        row("age>30", 5, "a number with a unit");
        row("name:Mara", 1, "did you mean party?");
        row("\u59d3\u540d\uff1aMara", 1, "unknown field");
        row("\u4e0a\u6d77 state:gone", 10, "is not a valid value for state");  // characters, not bytes
        row("colour=red", 1, "unknown field \"colour\"");
        row("09:15", 1, "a time needs a field: at:09:15");
        row("at:09:00-10:00", 4, "write 09:00..10:00 or \"09:00 -10:00\"");
        row("state:(blocked or in-doubt)", 7, "separate multiple values with commas");
        row("state: ref:INV-1", 7, "a value is missing after state:");
        row("party:\u201cVelo", 7, "missing closing quote");
        row("> 1000", 1, "a field is missing before");
    }
    void an_error_states_its_cause() {
        QFETCH(QString, typed);
        QFETCH(int, character);
        QFETCH(QString, says);
        const auto result = Filter::parse(typed.toStdString());
        QVERIFY2(!result.ok(), result.ok() ? result->to_text().c_str() : "");
        const QString message = QString::fromStdString(result.error().message);
        QVERIFY2(message.contains(says), qPrintable(message));
        QVERIFY2(message.startsWith(QStringLiteral("filter, character %1: ").arg(character)), qPrintable(message));
    }

    // No keyboard input breaks the parser, and an accepted filter is printed in a form with the same meaning.
    void any_typing_is_understood_or_refused() {
        const std::vector<std::string> pieces = {"state",  "amount", "age",    "at",      "currency", "iban",   "waiting", "is",   ":",
                                                 "=",      ">",      "<",      "!=",      " ",        "  ",     ",",       ".",    "..",
                                                 "-",      "\uff1a", "\uff0c", "\uff08",  "\uff09",   "\u201c", "\u201d",  "'",    "\u2019",
                                                 "\u3000", "\u2013", "1",      "250",     "000",      "12",     "50",      "EUR",  "\u20ac",
                                                 "s",      "min",    "to",     "blocked", "in",       "doubt",  "09:15",   "DE37", "\u4e0a",
                                                 "\"",     "\\",     "(",      ")",       "or",       "&&",     "20 Dec"};
        base::Prng prng(15);
        std::size_t good = 0;
        for (int i = 0; i < 40000; ++i) {
            std::string text;
            for (std::uint64_t n = prng.below(10); n-- > 0;) text += pieces[prng.below(pieces.size())];
            Filter filter;
            FilterError error;
            for (const auto& chip : view::filter_chips(text)) QVERIFY2(chip.from <= chip.to && chip.to <= text.size(), text.c_str());
            const auto completion = view::complete_filter(text, prng.below(text.size() + 1), nullptr);
            QVERIFY2(completion.from <= completion.to && completion.to <= text.size(), text.c_str());
            if (!Filter::parse(text, filter, error)) {
                QVERIFY2(error.at <= text.size() && !error.message.empty(), text.c_str());
                continue;
            }
            ++good;
            const std::string written = filter.to_text();
            const auto again = Filter::parse(written);
            QVERIFY2(again.ok(), (text + " -> " + written).c_str());
            QVERIFY2(again->to_text() == written, (text + " -> " + written + " -> " + again->to_text()).c_str());
        }
        QVERIFY(good > 2000);
    }
};

INDOUBT_TEST(FilterTypedTest);
#include "filter_typed_test.moc"
