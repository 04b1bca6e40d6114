// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench
#include <QElapsedTimer>

#include "lessons/course/player.h"
#include "lessons/figure/figure.h"
#include "support/test_main.h"

namespace figure_bench_test {

using namespace indoubt;

class FigureBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void drawing_a_long_run() {
        auto stepper = simulation::Stepper::start(lessons::open_lesson("raft-failover").value().scenario).value();
        for (const std::size_t moves : {125U, 250U, 500U}) {
            while (stepper.history().size() < moves) QVERIFY(stepper.apply(stepper.offered().front().move).ok());
            lessons::FigureOptions options;
            options.current_from = moves - 1;
            QElapsedTimer timer;
            timer.start();
            QVERIFY(!lessons::draw_figure(stepper, options).shapes.empty());
            qInfo("figure at %zu moves: %.2f ms", moves, static_cast<double>(timer.nsecsElapsed()) / 1e6);
        }
    }
};

}  // namespace figure_bench_test

using figure_bench_test::FigureBenchTest;
INDOUBT_TEST(FigureBenchTest);
#include "figure_bench_test.moc"
