// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=300 serial
// Prints how long the lesson window takes for a step and for an undo after 500 moves, from the key press until it has painted.
#include <QApplication>
#include <QElapsedTimer>
#include <algorithm>
#include <ctime>
#include <memory>

#include "places/lessons/lesson_window.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;
using namespace indoubt::console;

class LessonWindowBenchTest : public QObject {
    Q_OBJECT
    static constexpr std::size_t moves = 500;

    // Enough payments under Paxos Commit on six nodes, one after the other.
    static std::string longLesson() {
        std::string text = R"(title: "Long" pages { id: "start" say: "Start." } scenario { protocol: "paxos-commit" faults: 1
            participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "200.00" } }
            participants { node: "B" accounts { account: "shop" currency: "EUR" } }
            participants { node: "C" accounts { account: "fees" currency: "EUR" } })";
        for (int i = 0; i < 40; ++i)
            text += "steps { at_ms: " + std::to_string(100 * i) + " pay { reference: 'P" + std::to_string(i) + R"(' currency: "EUR"
                legs { kind: "debit" node: "A" account: "mara" amount: "2.00" }
                legs { kind: "credit" node: "B" account: "shop" amount: "1.00" }
                legs { kind: "credit" node: "C" account: "fees" amount: "1.00" } } })";
        return text + "}";
    }

  private slots:
    void step_and_undo_after_500_moves() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        auto player = lessons::Player::start(lessons::parse_lesson(longLesson(), "long.lesson.textproto").value()).value();
        while (player.stepper().history().size() < moves) QVERIFY(player.step());
        const auto window = std::make_unique<teaching::LessonWindow>(std::move(player));
        window->resize(1280, 720);
        window->show();
        QVERIFY(QTest::qWaitForWindowActive(window.get()));
        const auto measure = [&](const char* name, Qt::Key key) {
            std::vector<double> milliseconds;
            const std::clock_t start = std::clock();
            for (int i = 0; i < 21; ++i) {
                QElapsedTimer timer;
                timer.start();
                QTest::keyClick(window.get(), key);
                QCoreApplication::processEvents();
                window->repaint();
                milliseconds.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6);
                QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            }
            std::ranges::sort(milliseconds);
            const double processor = 1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC / 21;
            qInfo("%s: median %.1f ms, longest %.1f ms, processor time %.1f ms (target: 50 ms)", name, milliseconds[10],
                  milliseconds.back(), processor);
        };
        measure("step", Qt::Key_S);
        QCOMPARE(window->player().stepper().history().size(), moves + 21);
        measure("undo", Qt::Key_U);
        QCOMPARE(window->player().stepper().history().size(), moves);
    }
};

INDOUBT_TEST(LessonWindowBenchTest);
#include "lesson_window_bench_test.moc"
