// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=120
// How long a step and an undo take after 500 moves, including the queries that a screen makes afterwards. The budget is 50 ms each.
#include <QElapsedTimer>

#include "support/test_main.h"
#include "verify/simulation/stepper_runs.h"

class StepperBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void step_and_undo_at_500_moves() {
        namespace stepping = indoubt::tests::stepping;
        for (const char* protocol : {"2pc-pa", "3pc", "paxos-commit", "raft-2pc"}) {
            std::string text = stepping::banks(protocol, "10000.00");
            for (int i = 0; i < 40; ++i) text += stepping::pay("P" + std::to_string(i), i);
            auto stepper = stepping::opened(text);
            while (stepper.history().size() < 500) stepping::must(stepper.apply(stepper.default_move().value()));
            const auto milliseconds = [&](const auto& action) {
                QElapsedTimer timer;
                timer.start();
                action();
                stepper.offered();
                stepper.situation();
                stepper.invariants();
                return static_cast<double>(timer.nsecsElapsed()) / 1e6;
            };
            const double step = milliseconds([&] { stepping::must(stepper.apply(stepper.default_move().value())); });
            const double undo = milliseconds([&] { stepper.rewind(500); });
            qInfo("%s: step %.1f ms, undo %.1f ms (%zu events)", protocol, step, undo, stepper.trace().size());
        }
    }
};
INDOUBT_TEST(StepperBenchTest);
#include "stepper_bench_test.moc"
