// SPDX-License-Identifier: GPL-3.0-or-later
// Every built-in lesson is a test.
#include <QDir>
#include <QRegularExpression>

#include "lessons/course/comparison.h"
#include "lessons/course/lesson_check.h"
#include "lessons/course/playback.h"
#include "lessons/course/sample_lessons.h"
#include "lessons/course/topics.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class CourseTest : public QObject {
    Q_OBJECT

    // From the folder, so that a lesson that fails to open or was not embedded is noticed.
    static QStringList lesson_names() {
        const QRegularExpression pattern(R"(^\d\d-([^.]+)\.lesson\.textproto$)");
        QStringList names;
        for (const QString& file : QDir(in_source("resources/lessons")).entryList(QDir::Files))
            if (const auto match = pattern.match(file); match.hasMatch()) names << match.captured(1);
        return names;
    }
    static void add_lesson_rows() {
        QTest::addColumn<QString>("name");
        for (const QString& name : lesson_names()) QTest::newRow(qPrintable(name)) << name;
    }
    static QStringList texts_of(const lessons::Lesson& lesson) {
        std::vector<std::string> texts{lesson.title, lesson.summary};
        for (const auto& page : lesson.pages) {
            texts.push_back(page.say);
            if (!page.question) continue;
            texts.push_back(page.question->ask);
            for (const auto& answer : page.question->answers) texts.push_back(answer.why);
        }
        QStringList list;
        for (const std::string& text : texts) list << QString::fromStdString(text);
        return list;
    }

  private slots:
    void the_course_has_the_lessons_of_the_folder_in_their_order() {
        QStringList names;
        for (const auto& lesson : lessons::course()) names << QString::fromStdString(lesson.name);
        QCOMPARE(names, lesson_names());
        QVERIFY(names.contains("coordinator-crash"));
        QVERIFY(error_text(lessons::open_lesson("coordinator-crahs")).endsWith("did you mean coordinator-crash?"));
    }

    void a_lesson_passes_with_the_same_trace_on_every_run_data() { add_lesson_rows(); }
    void a_lesson_passes_with_the_same_trace_on_every_run() {
        QFETCH(QString, name);
        const auto lesson = lessons::open_lesson(name.toStdString());
        QCOMPARE(error_text(lesson), "no error");
        const auto check = lessons::check_lesson(*lesson);
        QCOMPARE(error_text(check), "no error");
        QCOMPARE(base::join(check->failures).english(), "");
        QVERIFY(!lesson->cites.empty());
        QVERIFY(lesson->challenge || std::ranges::any_of(check->pages, [](const auto& page) { return !page.expectations.empty(); }));
        QCOMPARE(required(lessons::check_lesson(*lesson)).trace_hash, check->trace_hash);
    }

    void each_lesson_leads_to_the_next() {
        const auto course = lessons::course();
        std::vector<const lessons::Lesson*> path;
        for (const auto& topic : lessons::by_topic(course)) path.insert(path.end(), topic.lessons.begin(), topic.lessons.end());
        QCOMPARE(path.size(), course.size());
        for (std::size_t i = 0; i < path.size(); ++i) {
            QCOMPARE(path[i]->next, i + 1 < path.size() ? path[i + 1]->name : "");
            QCOMPARE(path[i]->previous, i > 0 ? path[i - 1]->name : "");
        }
    }

    void every_lesson_is_in_exactly_one_topic() {
        const auto course = lessons::course();
        QStringList grouped;
        for (const auto& topic : lessons::by_topic(course)) {
            QVERIFY(!topic.title.empty() && !topic.lessons.empty() && !topic.lessons.front()->challenge);
            for (const auto* lesson : topic.lessons) grouped << QString::fromStdString(lesson->name);
        }
        QCOMPARE(grouped.first(), "commit");
        QStringList all = lesson_names();
        all.sort();
        grouped.sort();
        QCOMPARE(grouped, all);
    }

    void released_lessons_keep_their_numbers_and_names() {
        const QStringList released =
            QString(
                "commit no-vote coordinator-crash cooperative-termination presumed-abort-and-commit 3pc-survives 3pc-splits "
                "quorum-3pc paxos-commit raft-failover majority-voting deadlock fencing heuristic-decision saga etcd-takeover "
                "participant-crash vote-timeout restart-without-record raft-minority saga-retry raft-figure-8 principal-risk "
                "block-2pc lose-money-in-3pc resolve-without-damage")
                .split(' ');
        for (unsigned number = 0; const QString& name : released)
            QCOMPARE(required(lessons::open_lesson(name.toStdString())).number, ++number);
    }

    void a_choice_of_lessons_keeps_its_order() {
        const std::vector chosen{required(lessons::open_lesson("saga")), required(lessons::open_lesson("commit"))};
        const auto topics = lessons::by_topic(chosen);
        QCOMPARE(topics.size(), 1U);
        QVERIFY(topics[0].title.empty() && topics[0].lessons == (std::vector{&chosen.front(), &chosen.back()}));
    }

    void the_position_of_an_answer_does_not_give_it_away() {
        std::map<std::size_t, std::vector<std::ptrdiff_t>> positions;  // by the number of choices
        for (const auto& lesson : lessons::course())
            for (const auto& page : lesson.pages)
                if (page.question)
                    positions[page.question->answers.size()].push_back(
                        std::ranges::find_if(page.question->answers, &lessons::Answer::correct) - page.question->answers.begin());
        for (const auto& [choices, correct] : positions)
            for (const std::ptrdiff_t position : correct) QVERIFY(10 * std::ranges::count(correct, position) <= 6 * std::ssize(correct));
    }

    void conservation_is_called_violated_only_beside_a_changed_total() {
        auto player = required(lessons::Player::start(required(lessons::open_lesson("fencing"))));
        while (player.next()) {
            const auto total = player.stepper().situation().totals.at(0);
            QCOMPARE(std::ranges::count(lessons::violations_to_show(player.stepper()), Text("Conservation")) > 0,
                     total.balance != total.initial);
        }
    }

    // These files of 8fe5d3c8 and 4ecc7951b have since been changed. The other released lessons have only gained a citation.
    void released_lessons_keep_their_outcomes() {
        for (const auto& [name, violated] : {std::pair{"3pc-splits", "TCConsistent, Conservation"},
                                             {"raft-failover", ""},
                                             {"fencing", "TCConsistent, Abort validity, Conservation"},
                                             {"saga", ""},
                                             {"saga-retry", ""}}) {
            const QString path = in_source(QString("tests/lessons/course/released/%1.lesson.textproto").arg(name));
            const auto check = required(lessons::check_lesson(required(lessons::open_lesson(path.toStdString()))));
            QCOMPARE(base::join(check.failures).english(), "");
            QStringList names;
            for (const std::string& invariant : check.violated) names << QString::fromStdString(invariant);
            QCOMPARE(names.join(", "), violated);
        }
    }

    void the_reference_lists_every_move_and_timer() {
        const auto read = [](const char* path) {
            QFile file(in_source(path));
            return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        };
        const QString reference = read("resources/docs/reference/lesson-files.md");
        const QString moves = read("proto/indoubt/v1/scenario.proto").section("message Move {", 1).section('}', 0, 0);
        QStringList names;
        for (const auto& field : QRegularExpression(R"((\w+) = \d+;)").globalMatch(moves)) names << field.captured(1);
        QVERIFY(names.contains("order"));
        for (auto kind = commit::TimerKind::prepare; kind != commit::TimerKind::scheduled;
             kind = commit::TimerKind(static_cast<int>(kind) + 1))
            names << QString::fromStdString(std::string(commit::word(kind)));
        for (const QString& name : std::as_const(names))
            QVERIFY2(reference.contains(QRegularExpression("\n\\| `" + name + "\\b")), qPrintable(name));
    }

    void a_blank_stepper_commits_under_every_protocol() {
        for (const commit::Protocol& protocol : commit::protocols())
            for (const unsigned participants : {2U, 16U}) {
                const unsigned faults = protocol.declared.keepers == commit::Keepers::managers ? 2 : protocol.refuted.faults;
                auto player = required(lessons::Player::start(
                    required(lessons::blank_lesson({std::string(protocol.name), false}, participants, faults, "Blank"))));
                QVERIFY(player.stepper().history().empty());
                while (player.next()) {
                }
                QVERIFY2(player.stepper().situation().nodes.back().accounts.at(0).balance.minor == 10000, protocol.name.data());
                if (participants == 2) QCOMPARE(error_text(lessons::check_lesson(lesson_of(player.lesson_text()))), "no error");
            }
    }

    void a_lesson_can_be_compared_on_every_page_data() { add_lesson_rows(); }
    void a_lesson_can_be_compared_on_every_page() {
        QFETCH(QString, name);
        auto player = required(lessons::Player::start(required(lessons::open_lesson(name.toStdString()))));
        const std::string& protocol = player.lesson().compare_with;
        for (std::size_t page = 0; page < player.lesson().pages.size() && !protocol.empty(); ++page) {
            player.go_to(page);
            QCOMPARE(error_text(lessons::compare_with_protocol(player, protocol)), "no error");
        }
    }

    void a_lesson_is_completely_translated_into_chinese_data() { add_lesson_rows(); }
    void a_lesson_is_completely_translated_into_chinese() {
        QFETCH(QString, name);
        const auto lesson = lessons::open_lesson(name.toStdString(), "zh_CN");
        QCOMPARE(error_text(lesson), "no error");
        QCOMPARE(lesson->language, "zh_CN");
        const QRegularExpression chinese("\\p{Han}");
        for (const QString& text : texts_of(*lesson))
            QVERIFY2(text.isEmpty() || text == "Paxos Commit" || text.contains(chinese), qPrintable(text));
    }
};

INDOUBT_TEST(CourseTest);
#include "course_test.moc"
