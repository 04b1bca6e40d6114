// SPDX-License-Identifier: GPL-3.0-or-later
// Each challenge with solutions that pass and fail, graded from their files.
#include "lessons/course/challenge.h"

#include <QTemporaryDir>

#include "lessons/course/lesson_check.h"
#include "lessons/course/sample_lessons.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class ChallengeTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;

    std::string written(const char* name, const std::string& text) const {
        QFile file(m_folder.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(text.c_str()) < 0) qFatal("cannot write %s", name);
        return file.fileName().toStdString();
    }
    QString verdict(const std::string& text) const {
        const auto lesson = lessons::open_lesson(written("mine.solution.textproto", text));
        const auto check = lesson ? lessons::check_lesson(*lesson) : lesson.error();
        if (!check) return error_text(check);
        if (!check->graded) return "not graded";
        return check->failures.empty() ? "solved" : QString::fromStdString(base::join(check->failures).english());
    }
    static QString delivery(const char* message, const char* from, const char* to) {
        return QString("moves { deliver { message: '%1' from: '%2' to: '%3' } }\n").arg(message, from, to);
    }
    static QString vote(const char* bank) {
        return delivery("PREPARE", "T", bank) + QString("moves { vote { node: '%1' } } moves { sync: '%1' }\n").arg(bank);
    }
    static QString crash(const char* node) { return QString("moves { crash { node: '%1' } }\n").arg(node); }
    static QString force(const char* payment, const char* action) {
        const QString move("moves { order { node: '%1' action: '%2' } reference: '%3' }\n");
        return move.arg("A", action, payment) + move.arg("B", action, payment);
    }

  private slots:
    void a_solution_is_graded_data() {
        QTest::addColumn<QString>("challenge");
        QTest::addColumn<QString>("moves");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* challenge, const char* name, const QString& moves, const char* expected) {
            QTest::addRow("%s: %s", challenge, name) << challenge << moves << expected;
        };
        const QString both = vote("A") + vote("B");
        row("block-2pc", "T crashes after the votes", both + crash("T"), "solved");
        row("block-2pc", "T crashes at once", crash("T"), "The failure comes too early");
        row("block-2pc", "T crashes before B votes", vote("A") + crash("T") + vote("B"), "The failure comes too early");
        row("block-2pc", "T has sent COMMIT",
            both + delivery("YES", "A", "T") + delivery("YES", "B", "T") + "moves { sync: 'T' }" + crash("T"), "The goal is not reached");
        row("block-2pc", "another payment", "moves { pay: true }", "does not allow this move");
        row("block-2pc", "no moves", "", "The goal is not reached");
        row("block-2pc", "B crashes", both + crash("B"), "The goal is not reached");
        row("block-2pc", "two crashes", both + crash("T") + crash("B"), "allows no further move of this kind: Participant B crashes");
        row("block-2pc", "a partition", both + "moves { partition { side: 'A' } }", "does not allow this move");
        row("block-2pc", "a wrong report", "moves { report { node: 'A' down: 'T' } }", "does not allow this move");
        row("block-2pc", "a NO", delivery("PREPARE", "T", "B") + "moves { vote { node: 'B' vote: 'NO' } }", "does not allow this move");
        row("block-2pc", "a lying disk", both + "moves { crash { node: 'T' lost: 1 } }", "does not allow this move");
        row("block-2pc", "an impossible move", both + crash("T") + crash("T"), "mine.solution.textproto:7:1: impossible move");

        const QString pre_commit = both + delivery("YES", "A", "T") + delivery("YES", "B", "T") + "moves { sync: 'T' }" +
                                   delivery("PRE-COMMIT", "T", "A") + "moves { sync: 'A' }" + crash("T");
        row("lose-money-in-3pc", "T crashes and B is cut off", pre_commit + "moves { partition { side: 'B' } }", "solved");
        row("lose-money-in-3pc", "a crash alone", pre_commit, "The goal is not reached");

        row("resolve-without-damage", "as T has logged", force("LAMP", "commit") + force("BIKE", "rollback"), "solved");
        row("resolve-without-damage", "a wrong guess", force("LAMP", "commit") + force("BIKE", "commit"), "A reports heuristic damage");
        row("resolve-without-damage", "one payment is left", force("LAMP", "commit"), "The goal is not reached");
        row("resolve-without-damage", "a restart", "moves { restart: 'T' }", "does not allow this move");
    }
    void a_solution_is_graded() {
        QFETCH(QString, challenge);
        QFETCH(QString, moves);
        QFETCH(QString, expected);
        const QString found = verdict(QString("solution { challenge: '%1'\n%2 }").arg(challenge, moves).toStdString());
        QVERIFY2(found.contains(expected), qPrintable(found));
    }

    void no_challenge_is_solved_by_one_move() {
        for (const lessons::Lesson& lesson : lessons::course()) {
            if (!lesson.challenge) continue;
            auto player = required(lessons::Player::start(lesson));
            for (const simulation::OfferedMove& offered : player.stepper().offered())
                QVERIFY2(player.apply(offered.move).ok() && !lessons::grade(player).empty() && player.undo(),
                         offered.description.english().c_str());
        }
    }

    void a_saved_solution_is_graded_like_the_run() {
        auto player = required(lessons::Player::start(required(lessons::open_lesson("resolve-without-damage"))));
        QVERIFY(!player.undo());
        player.seek(0);
        QCOMPARE(error_text(player.apply(move_at(simulation::PlannedMove::Kind::crash, "A"))),
                 "the moves that set up the challenge cannot be changed");
        player.seek(player.run().size());
        for (const simulation::OfferedMove& offered : player.stepper().offered()) {
            const bool right = (offered.move.reference == "LAMP") == (offered.move.order == commit::OrderKind::force_commit);
            if (offered.move.kind != simulation::PlannedMove::Kind::order || !right) continue;
            QVERIFY(!lessons::grade(player).empty() && verdict(player.lesson_text()) != "solved");
            QVERIFY(player.apply(offered.move).ok());
        }
        QVERIFY(lessons::grade(player).empty());
        player.seek(0);
        QCOMPARE(verdict(player.lesson_text()), "solved");

        auto reopened =
            required(lessons::Player::start(required(lessons::open_lesson(written("mine.solution.textproto", player.lesson_text())))));
        reopened.edit_solution();
        reopened.seek(reopened.run().size());
        QVERIFY(lessons::grade(reopened).empty() && reopened.undo());
        QVERIFY(verdict(reopened.lesson_text()).contains("The goal is not reached"));
    }

    void a_solution_cannot_bring_its_own_rules() {
        QVERIFY(verdict("solution { challenge: 'block-2pc' } challenge { allow { move: 'crash' } }").endsWith("can have no other field"));
        QVERIFY(verdict("solution { challenge: 'commit' }").endsWith("is not a challenge"));
        QVERIFY(verdict("solution { challenge: '../block-2pc' }").contains("no built-in challenge"));
        const std::string own_rules =
            lesson_head() + "pages { id: 'a' say: 'a' } challenge { expect { reference: 'P1' outcome: 'committed' } }";
        for (const std::string& text : {own_rules, std::string("solution { challenge: 'easy' }")})
            QVERIFY(error_text(lessons::open_solution(written("handed-in.textproto", text), "block-2pc")).contains("is not a solution of"));
        const std::string beside = written("block-2pc.lesson.textproto", own_rules);
        QVERIFY(verdict("solution { challenge: 'block-2pc' }").contains("names both"));
        const auto by_option = lessons::open_solution(m_folder.filePath("mine.solution.textproto").toStdString(), "block-2pc");
        QVERIFY(!required(lessons::check_lesson(required(by_option))).failures.empty());
        QVERIFY(QFile::remove(QString::fromStdString(beside)));
        QVERIFY(verdict(own_rules).endsWith("but it contains none"));
        written("loop.lesson.textproto", "solution { challenge: 'loop' }");
        QVERIFY(verdict("solution { challenge: 'loop' }").endsWith("is not a challenge"));
    }

    void a_trainers_challenge_lies_beside_the_solution() {
        const std::string lesson = lesson_head() + "pages { id: 'task' say: 'Abort it.' }\n";
        written("own.lesson.textproto", lesson + "challenge { allow { move: 'drop' } expect { reference: 'P1' outcome: 'aborted' } }");
        QCOMPARE(verdict("solution { challenge: 'own' moves { drop { message: 'PREPARE' from: 'T' to: 'A' } } }"), "solved");
        written("own.lesson.textproto", lesson + "challenge { allow { move: 'fire' } expect { reference: 'P1' outcome: 'aborted' } }");
        QVERIFY(verdict("solution { challenge: 'own' }").contains("own.lesson.textproto:9:13: the move must be"));
    }
};

INDOUBT_TEST(ChallengeTest);
#include "challenge_test.moc"
