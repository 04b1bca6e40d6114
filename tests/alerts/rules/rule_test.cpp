// SPDX-License-Identifier: GPL-3.0-or-later
// Parsing and formatting of alert rules, the errors for invalid ones, and the rules file.
#include "alerts/rules/book.h"
#include "alerts/rules/notified_channels.h"
#include "base/utf8.h"
#include "support/test_main.h"
#include "view/filter/filter.h"

using namespace indoubt;

class RuleTest : public QObject {
    Q_OBJECT
    static rules::Rule any(std::string when, std::string filter = {}) {
        return {"many refusals", std::move(filter), std::move(when), 300, {}};
    }

  private slots:
    void a_stored_rule_on_rejected_payments_keeps_its_meaning() {
        const auto book = rules::read_book(R"({"format": 1, "rules": [{"name": "r", "filter": "is:rejected node:B", "when": "count>3"}]})");
        QVERIFY2(book.ok(), book ? "" : book.error().message.c_str());
        QCOMPARE(book->rules.at(0).filter, std::string("is:refused node:B"));
    }

    void an_equals_sign_keeps_the_meaning_that_it_had_when_it_was_stored() {
        const std::string rules = R"(, "rules": [{"name": "r", "filter": "ref=INV party!=Velo node=B", "when": "count>3"}]})";
        const auto older = rules::read_book(R"({"format": 1)" + rules), newer = rules::read_book(R"({"format": 2)" + rules);
        QVERIFY(older.ok() && newer.ok());
        const auto meaning = [](const std::string& filter) { return view::Filter::parse(filter).value().to_text(); };
        QCOMPARE(meaning(older->rules.at(0).filter), std::string("ref:INV not party:Velo node:B"));
        QCOMPARE(meaning(newer->rules.at(0).filter), std::string("ref=INV not party=Velo node:B"));
        QCOMPARE(rules::read_book(rules::written(*older)).value().rules.at(0).filter, older->rules.at(0).filter);
    }

    void a_threshold_survives_a_round_trip_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("kept");
        for (const auto& [typed, kept] : {std::pair("refused>20%", "refused>20%"),
                                          {" refused > 2.5 %", "refused>2.5%"},
                                          {"took>1500ms", "took>1500ms"},
                                          {"took>2s", "took>2s"},
                                          {"age>10 min", "age>10m"},
                                          {"age>90m", "age>90m"},
                                          {"amount>100,000 EUR", "amount>100000.00 EUR"},
                                          {"amount>5000JPY", "amount>5000 JPY"},
                                          {"count>1000", "count>1000"}})
            QTest::addRow("%s", typed) << typed << kept;
    }
    void a_threshold_survives_a_round_trip() {
        QFETCH(QString, typed);
        QFETCH(QString, kept);
        const auto limit = rules::read_limit(typed.toStdString());
        QVERIFY2(limit.ok(), limit.ok() ? "" : limit.error().message.c_str());
        QCOMPARE(QString::fromStdString(limit->text()), kept);
        QCOMPARE(rules::read_limit(limit->text()).value(), *limit);
    }

    void invalid_rules_are_rejected_data() {
        QTest::addColumn<QString>("when");
        QTest::addColumn<QString>("filter");
        QTest::addColumn<QString>("says");
        for (const auto& [when, filter, says] : {std::tuple("refused", "", "examples: refused>20%"),
                                                 {"refused>20", "", "requires a percentage"},
                                                 {"refused>100%", "", "below 100,"},
                                                 {"took>2", "", "with a unit"},
                                                 {"amount>100", "", "needs a currency"},
                                                 {"count>many", "", "requires an integer"},
                                                 {"count>1", "stat:open", "did you mean state"},
                                                 {"count>1", "is:stuck", "\"is:stuck\" depends on the current time"},
                                                 {"count>1", "party:mara or age>2s", "\"age\" depends on the current time"},
                                                 {"count>1", "claimed:me", "current time or user"},
                                                 {"count>1", "kind:vote", "event terms are not allowed"}})
            QTest::addRow("%s %s", when, filter) << when << filter << says;
    }
    void invalid_rules_are_rejected() {
        QFETCH(QString, when);
        QFETCH(QString, filter);
        QFETCH(QString, says);
        const auto rule = rules::valid(any(when.toStdString(), filter.toStdString()));
        QVERIFY(!rule.ok());
        QVERIFY2(QString::fromStdString(rule.error().message).contains(says), rule.error().message.c_str());
    }

    void addresses_cannot_inject_commands() {
        for (const char* address : {"ops", "-oQ/tmp@example.org", "a@b\nBcc: c@d", "a b@c", "a@b,c@d", "a@"})
            QVERIFY2(!rules::valid(rules::ChannelSettings{"", {address}}).ok(), address);
        for (const char* address : {"file:///etc/passwd", "ftp://a/b", "http://a b", "example.org"})
            QVERIFY2(!rules::valid(rules::ChannelSettings{address, {}}).ok(), address);
        QVERIFY(rules::valid(rules::ChannelSettings{"https://example.org/hook?x=1", {"ops+night@example.org"}}).ok());
    }

    void the_file_is_read_as_it_was_written() {
        rules::Book book;
        QVERIFY(rules::set(book, rules::valid(any("refused>20%", "party:\"Zoë & Söhne\"")).value()).ok());
        rules::Rule old = any("age>10m");
        old.name = "alt";
        old.notify_via = {rules::ChannelKind::mail, rules::ChannelKind::window, rules::ChannelKind::desktop};
        QVERIFY(rules::set(book, rules::valid(old).value()).ok());
        book.channels = {"https://example.org/hook", {"ops@example.org"}};
        const auto read = rules::read_book(rules::written(book));
        QVERIFY2(read.ok(), read.ok() ? "" : read.error().message.c_str());
        QCOMPARE(*read, book);
        QCOMPARE(read->rules.front().name, std::string("alt"));
        QCOMPARE(read->rules.front().notify_via, (std::vector{rules::ChannelKind::desktop, rules::ChannelKind::mail}));
    }

    void a_copy_differs_only_in_having_its_channels_disabled() {
        rules::Book book;
        QVERIFY(rules::set(book, rules::valid(any("refused>20%")).value()).ok());
        book.channels = {"https://example.org/hook", {"ops@example.org"}};
        auto copy = rules::read_book(rules::with_channels_off(rules::written(book))).value();
        QVERIFY(copy.channels.off && copy != book);
        QCOMPARE(rules::read_book(rules::written(copy)).value(), copy);
        copy.channels.off = false;
        QCOMPARE(copy, book);
        QCOMPARE(rules::with_channels_off("{\"format\": 1"), std::string("{\"format\": 1"));
        QVERIFY(rules::with_channels_off(R"({"format": 99, "new": 1})").find("\"new\": 1") != std::string::npos);
    }

    void notified_channels_are_read_as_they_were_written() {
        rules::NotifiedChannels notified;
        notified.heard("one", 5, rules::ChannelKind::mail);
        notified.heard("one", 5, rules::ChannelKind::webhook);
        notified.heard("two", 6, rules::ChannelKind::mail);
        notified.heard("two", 7, rules::ChannelKind::desktop);  // another alert
        notified.heard("three", 8, rules::ChannelKind::mail);
        notified.heard_end("three", rules::ChannelKind::mail);
        const auto read = rules::NotifiedChannels::read(notified.written());
        QCOMPARE(read.channels("one", 5), (std::vector{rules::ChannelKind::mail, rules::ChannelKind::webhook}));
        QVERIFY(read.channels("one", 6).empty() && read.channels("two", 6).empty() && read.channels("three", 8).empty());
        QCOMPARE(read.channels("two", 7), std::vector{rules::ChannelKind::desktop});
        QVERIFY(rules::NotifiedChannels::read("{").channels("one", 5).empty());
    }

    void a_damaged_file_says_what_is_wrong() {
        const std::string whole = rules::written({{rules::valid(any("refused>20%")).value()}, {}});
        for (std::size_t size = 0; size + 2 < whole.size(); size += 7)
            QCOMPARE(rules::read_book(whole.substr(0, size)).error().code, base::ErrorCode::data_loss);
        const auto replaced = [&](const char* from, const char* to) {
            return QString::fromStdString(whole).replace(from, to).toStdString();
        };
        QVERIFY(rules::read_book(replaced("refused>20%", "refused>200%")).error().message.find("rule \"many refusals\": when:") !=
                std::string::npos);
        QCOMPARE(rules::read_book(replaced("\"within_s\": 300", "\"within_s\": \"x\"")).error().code, base::ErrorCode::data_loss);
        const auto newer = rules::read_book(replaced("\"format\": 2", "\"format\": 3"));
        QVERIFY(newer.error().code == base::ErrorCode::failed_precondition &&
                newer.error().message.find("newer version") != std::string::npos);
    }

    void an_error_is_valid_utf8_whatever_the_file_contains() {
        const std::string whole = rules::written({{rules::valid(any("refused>20%")).value()}, {}});
        for (std::size_t at = 0; at < whole.size(); ++at)
            for (const char* replacement : {"\xa0", "\xe4", "“"}) {
                const auto book = rules::read_book(std::string(whole).replace(at, 1, replacement));
                QVERIFY2(book.ok() || base::valid_utf8(book.error().message.english()), qPrintable(QString::number(at)));
            }
    }
};

INDOUBT_TEST(RuleTest);
#include "rule_test.moc"
