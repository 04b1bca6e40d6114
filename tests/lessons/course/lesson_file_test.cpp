// SPDX-License-Identifier: GPL-3.0-or-later
#include <QFile>
#include <QStringEncoder>
#include <QTemporaryDir>

#include "lessons/course/lesson_check.h"
#include "lessons/course/sample_lessons.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class LessonFileTest : public QObject {
    Q_OBJECT

    static QString first_problem(const std::string& text) {
        const auto lesson = lessons::parse_lesson(text, "x");
        if (!lesson) return error_text(lesson);
        const auto check = lessons::check_lesson(*lesson);
        return !check || check->failures.empty() ? error_text(check) : QString::fromStdString(check->failures.front().english());
    }
    static void row(const char* name, const std::string& text, const char* start) {
        QTest::newRow(name) << QByteArray::fromStdString(text) << QString(start);
    }
    static std::string chinese() {
        return R"(title: "一笔支付"
pages { id: "start" say: "玛拉付款。" }
pages { id: "crash" say: "T 崩溃了。" question { ask: "A 能做什么？" answers { text: "中止" why: "T 可能已提交。" } answers { text: "等待" } } }
pages { id: "remark" say: "一切静止。" }
pages { id: "recovery" say: "双方提交。" }
)";
    }
    static std::string replaced(std::string text, const std::string& from, const std::string& to) {
        return text.replace(text.find(from), from.size(), to);
    }

  private slots:
    void a_mistake_is_reported_with_its_position_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("start");
        const std::string head = lesson_head(), page = "pages { id: \"a\" say: \"s\" ";
        row("correct", crash_lesson(), "no error");
        row("empty", "", "x:1:1: \"title\" is missing");
        row("syntax", head + "pages { id: a }", "x:8:13: Expected string");
        row("typographic quotes", head + "pages { id: “a” }", "x:8:13: this character is only allowed inside a text");
        row("columns count characters", head + "\tpages { say: \"你好\" id: 5 }", "x:8:24: Expected string");
        row("no pages", head, "x:1:1: a lesson needs at least one page");
        row("no id", head + "\npages { say: \"s\" }", "x:9:1: \"id\" is missing");
        row("no caption", head + "pages { id: \"a\" }", "x:8:1: \"say\" is missing");
        row("escape", head + "pages { id: \"a\" say: \"\\xff\" }", "x:8:17: \"say\" contains an escape sequence");
        row("duplicate id", head + page + "}\n" + page + "}", "x:9:9: the page id \"a\" is used twice");
        row("protocol", head + "compare_with: \"4pc\"", "x:8:1: unknown protocol \"4pc\"");
        row("node in the scenario", lesson_head("steps { crash: \"Z\" }") + page + "}", "x:6:3: step 1: unknown node \"Z\"");
        row("move in the scenario", lesson_head("moves { sync: \"A\" }") + page + "}", "x:6:3: in a lesson, \"moves\" belongs to a page");
        row("node in a move", head + page + "moves { heal: true } moves { restart: \"Z\" } }", "x:8:47: unknown node \"Z\"");
        row("filter", head + page + "until: \"knid:crash\" }", "x:8:26: invalid filter: ");
        row("one answer", head + page + "question { ask: \"q\" answers { text: \"1\" } } }", "x:8:26: a question needs 2 to 9 answers");
        row("no correct answer", head + page + "question { ask: \"q\" answers { text: \"1\" } answers { text: \"2\" } } }",
            "x:8:26: the question has no correct answer");
        row("unknown payment", head + page + "expect { reference: \"P2\" } }", "x:8:26: no payment has the reference \"P2\"");
        const auto expecting = [&](const std::string& fields) { return head + page + "expect { " + fields + " } }"; };
        row("state without a node", expecting("reference: 'P1' state: 'aborted'"),
            "x:8:26: \"state\" is only checked together with \"node\"");
        row("outcome at a node", expecting("reference: 'P1' node: 'A' outcome: 'aborted'"),
            "x:8:26: \"outcome\" describes the whole payment");
        row("account without an amount", expecting("node: 'A' account: 'mara'"), "x:8:26: \"account\" needs");
        row("amount without an account", expecting("reference: 'P1' balance: '1.00'"), "x:8:26: \"balance\" is only checked together with");
        row("state without a payment", expecting("node: 'A' account: 'mara' balance: '200.00' state: 'aborted'"),
            "x:8:26: \"state\" is only checked together with \"reference\"");
        row("only a payment", expecting("reference: 'P1'"), "x:8:26: the expectation checks nothing");
        row("impossible move", head + page + "moves { restart: \"T\" } }", "x:8:26: impossible move: ");
        row("unreached page", head + page + "until: \"kind:crash\" }", "x:8:26: page \"a\" is never reached: the run ends");
        row("event of an earlier page", head + page + "until: \"end\" }\npages { id: \"b\" until: \"kind:decide\" }",
            "x:9:17: page \"b\" is never reached");
        row("blocked for ever",
            head + page + "until: \"node:A kind:send\" }\npages { id: \"b\" moves { crash { node: \"T\" } } until: \"kind:apply\" }",
            "x:9:47: page \"b\" is never reached");
        row("unfired fault", lesson_head("steps { fault: \"drop ABORT\" }") + page + "until: \"end\" }",
            "x:6:3: the fault \"drop ABORT\" never fired");
        row("failed expectation", head + page + "until: \"end\"\n expect { reference: \"P1\" outcome: \"aborted\" } }",
            "x:9:2: failed expectation: P1 ends aborted; found: committed");
        row("expected violation is absent", head + page + "until: \"end\"\n expect { violates: \"TCConsistent\" } }",
            "x:9:2: failed expectation: ");
        row("scenario syntax", "participants { node: \"A\" }\nsteps { at_ms: x }", "x:2:16: Expected integer");
        row("scenario move", "participants { node: \"A\" }\n\nmoves { restart: \"A\" }", "x:3:1: impossible move: ");
        row("too large", std::string(lessons::lesson_bytes_max + 1, ' '), "x:1:1: the file is larger than 4 MiB");
        std::string pages = head;
        for (std::size_t i = 0; i <= lessons::lesson_moves_max; ++i) pages += "pages { id: \"" + std::to_string(i) + "\" say: \"s\" }\n";
        row("too many pages", pages, "x:2008:1: a lesson can have at most 2000 pages");
    }
    void a_mistake_is_reported_with_its_position() {
        QFETCH(QByteArray, text);
        QFETCH(QString, start);
        const QString problem = first_problem(text.toStdString());
        QVERIFY2(problem.startsWith(start), qPrintable(problem));
    }

    void a_violation_passes_only_if_it_is_expected() {
        const std::string text =
            lesson_head(R"(protocol: "x-majority-2pc" participants { node: "C" accounts { account: "fees" currency: "EUR" } })");
        const std::string overdrawn =
            replaced(replaced(text, "200.00", "5.00"), "\"shop\" amount: \"120.00\" }",
                     R"("shop" amount: "119.00" } legs { kind: "fee" node: "C" account: "fees" amount: "1.00" })") +
            "pages { id: \"a\" say: \"s\" }\npages { id: \"b\" until: \"end\" ";
        QVERIFY2(first_problem(overdrawn + "}").startsWith("x:9:1: unexpected violation of "), qPrintable(first_problem(overdrawn + "}")));
        std::string expectations;
        const auto check = required(lessons::check_lesson(lesson_of(overdrawn + "}")));
        for (const std::string& name : check.violated) expectations += "expect { violates: \"" + name + "\" } ";
        QVERIFY(expectations.find("TCConsistent") != std::string::npos);
        QCOMPARE(first_problem(overdrawn + expectations + "}"), "no error");
    }

    void the_trace_does_not_depend_on_the_name_of_the_file() {
        const auto renamed = required(lessons::parse_lesson(crash_lesson(), "Copy.TEXTPROTO"));
        QCOMPARE(required(lessons::check_lesson(renamed)).trace_hash,
                 required(lessons::check_lesson(lesson_of(crash_lesson()))).trace_hash);
    }

    void encodings_and_line_ends_do_not_matter() {
        const QString text = "# Comment\n" + QString::fromStdString(crash_lesson()).replace("Mara pays.", "玛拉付款。");
        for (const char* line_end : {"\n", "\r\n", "\r"})
            for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE}) {
                const auto saved = [&](QString written) {
                    QStringEncoder encode(encoding, QStringConverter::Flag::WriteBom);
                    return QByteArray(encode(written.replace("\n", line_end))).toStdString();
                };
                QCOMPARE(lesson_of(saved(text)).pages.at(0).say, "玛拉付款。");
                QVERIFY(first_problem(saved(text + "pages { id: a }")).startsWith("x:15:13: "));
            }
    }

    void a_translation_beside_the_file_replaces_the_texts() {
        const QTemporaryDir folder;
        for (const auto& [name, text] : {std::pair{"pay.lesson.textproto", crash_lesson()}, {"pay.zh_CN.lesson.textproto", chinese()}}) {
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text.c_str()) > 0);
        }
        const std::string path = folder.filePath("pay.lesson.textproto").toStdString();
        const auto lesson = required(lessons::open_lesson(path, "zh_CN"));
        QCOMPARE(lesson.name, "pay");
        QCOMPARE(lesson.language, "zh_CN");
        QCOMPARE(lesson.pages[1].question->answers[1].text, "等待");
        QVERIFY(lesson.pages[1].question->answers[1].correct);
        QCOMPARE(lesson.pages[1].until, "node:T kind:crash");
        QCOMPARE(required(lessons::open_lesson(path)).title, "A payment");
    }

    void a_translation_must_fit_its_lesson_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("start");
        row("unknown page", replaced(chinese(), "remark", "note"), "zh:4:9: the lesson has no page \"note\"");
        row("page twice", replaced(chinese(), "remark", "start"), "zh:4:9: the page id \"start\" is used twice");
        row("missing page", replaced(chinese(), "pages { id: \"remark\"", "#"), "zh:5:1: the translation of page \"remark\" is missing");
        row("missing text", replaced(chinese(), " why: \"T 可能已提交。\"", ""), "zh:3:61: \"why\" is missing");
        row("missing answer", replaced(chinese(), "answers { text: \"等待\" }", ""),
            "zh:3:35: page \"crash\" needs a question with 2 answers");
        row("not a text", replaced(chinese(), "\"start\"", "\"start\" until: \"end\""), "zh:2:21: a translation contains only texts");
    }
    void a_translation_must_fit_its_lesson() {
        QFETCH(QByteArray, text);
        QFETCH(QString, start);
        const QString problem = error_text(lessons::translated(lesson_of(crash_lesson()), text.toStdString(), "zh", "zh_CN"));
        QVERIFY2(problem.startsWith(start), qPrintable(problem));
    }
};

INDOUBT_TEST(LessonFileTest);
#include "lesson_file_test.moc"
